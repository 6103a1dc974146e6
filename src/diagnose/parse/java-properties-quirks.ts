/** Matches invisible characters and unusual spaces, which Java reads as part of a key or value in a properties file. */
export const invisibleCharacters = /[\p{Cf}\u00a0\u2000-\u200a\u3000]/u;

/** Decodes UTF-8 text as Latin-1, as Java's `Properties.load` does. For example, a byte order mark becomes `ï»¿`. */
export function decodeAsLatin1(text: string): string {
  return [...new TextEncoder().encode(text)].map((byte) => String.fromCharCode(byte)).join("");
}

/**
 * Matches a comment after a value, as in `10 # ticks`, `10 // ticks` or `2181#clients`. Java reads such a comment as
 * part of the value.
 */
const trailingComment = /(?:(?<!\s)\s+(?:#|\/\/|<-)|#(?<=(?:^|:)\d+#)).*$/s;

export function hasTrailingComment(value: string): boolean {
  return trailingComment.test(value);
}

export function stripTrailingComment(value: string): string {
  return value.replace(trailingComment, "");
}
