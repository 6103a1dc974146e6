import { stripPasteArtifacts, unicodeSpaces } from "../../text/clean-copied-text.ts";

/** Matches a bullet such as `•` at the start of a line. Word processors turn a list's `-` or `*` into these. */
const bullets = /^([^\S\n]*)[•·▪◦‣●–—](?=\s)/gm;

/** Matches the `%` that zsh prints after output that has no final newline. */
const zshEndOfLineMark = /(?<=[}\]])%(?=\s*$)/;

/**
 * Cleans up text that was copied and pasted. For example, Unicode spaces become the ASCII spaces that YAML needs. The
 * length does not change, so offsets stay valid.
 */
export function cleanText(text: string): string {
  return stripPasteArtifacts(text)
    .replace(bullets, "$1-")
    .replace(zshEndOfLineMark, " ")
    .replace(/[:,{[-]\s+/g, (spaces) => spaces.replace(unicodeSpaces, " "));
}
