import { maskSecrets } from "../../text/mask-secrets.ts";
import type { TextFragment } from "./sentences.ts";

/**
 * The parser reads a text in NFKC, where `，` is `,`. The returned function gives a part of that text as the user wrote
 * it, without the spaces around it.
 */
export function createQuoter(written: string): (part: TextFragment) => string {
  let offsets: readonly number[] | undefined;
  return ({ text, at }) => {
    // A secret is recognized only in the normal form.
    if (maskSecrets(text) !== text) return text.trim();
    offsets ??= listWrittenOffsets(written);
    const original = written.slice(offsets[at], offsets[at + text.length]);
    // The part may end inside a character, such as `…`, which has become three.
    return (original.normalize("NFKC") === text ? original : text).trim();
  };
}

/** For each offset in the normal form, the offset in `written`. */
function listWrittenOffsets(written: string): number[] {
  return [...written.matchAll(/\P{M}\p{M}*/gu)].flatMap(({ 0: character, index }) =>
    Array.from({ length: character.normalize("NFKC").length }, () => index),
  );
}
