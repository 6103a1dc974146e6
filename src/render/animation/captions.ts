const maxLength = { words: 25, characters: 40 };

/** Splits only at punctuation, so a long sentence can exceed `maxLength`. */
export function splitIntoCaptions(note: string): string[] {
  const captions: string[] = [];
  for (const part of note.match(/.+?(?:[.;:?!](?=\s)\s*|[。；：？！]|$)/gsu) ?? []) {
    const longer = (captions.at(-1) ?? "") + part;
    if (captions.length > 0 && isShort(longer)) captions[captions.length - 1] = longer;
    else captions.push(part);
  }
  return captions.map((caption) => caption.trim());
}

function isShort(caption: string): boolean {
  const characters = caption.match(/\p{Script=Han}/gu)?.length ?? 0;
  return characters <= maxLength.characters && caption.trim().split(/\s+/).length <= maxLength.words;
}
