import { stripPasteArtifacts, unicodeSpaces } from "../../text/pasted-text.ts";

/** What editors make of a dash, or of a star, before an item. */
const bullets = /^([^\S\n]*)[•·▪◦‣●–—](?=\s)/gm;

/** What zsh prints behind an answer that ends without a new line. */
const promptSign = /(?<=[}\]])%(?=\s*$)/;

/**
 * The text without what came along when it was copied or saved, and with the blanks of YAML where a value begins. It is as
 * long as before, so that places in it stay what they are.
 */
export function cleanText(text: string): string {
  return stripPasteArtifacts(text)
    .replace(bullets, "$1-")
    .replace(promptSign, " ")
    .replace(/[:,{[-]\s+/g, (blanks) => blanks.replace(unicodeSpaces, " "));
}
