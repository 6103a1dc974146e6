import { stripPasteArtifacts, unicodeSpaces } from "../../text/clean-copied-text.ts";

/** Word processors turn a list's `-` or `*` into these. */
const bullets = /^([^\S\n]*)[•·▪◦‣●–—](?=\s)/gm;

/** zsh prints `%` after output that has no final newline. */
const zshEndOfLineMark = /(?<=[}\]])%(?=\s*$)/;

/** The length does not change, so offsets stay valid. */
export function cleanText(text: string): string {
  return stripPasteArtifacts(text)
    .replace(bullets, "$1-")
    .replace(zshEndOfLineMark, " ")
    .replace(/[:,{[-]\s+/g, (spaces) => spaces.replace(unicodeSpaces, " "));
}
