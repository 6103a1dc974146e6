/** Matches invisible characters and unusual spaces, which Java reads as part of a key or value in a properties file. */
export const invisibleCharacters = /[\p{Cf}\u00a0\u2000-\u200a\u3000]/u;

/**
 * Decodes the UTF-8 bytes of a text as Latin-1, as `Properties.load` does. An invisible byte order mark becomes three
 * letters.
 */
export function decodeAsLatin1(text: string): string {
  return [...new TextEncoder().encode(text)].map((byte) => String.fromCharCode(byte)).join("");
}

/**
 * Matches `10 # ticks`, `10 // ticks`, `10 <- ticks` and `2181#clients`, but not a # inside a path. In a properties
 * file, such a comment is part of the value.
 */
const trailingComment = /(?:(?<!\s)\s+(?:#|\/\/|<-)|#(?<=(?:^|:)\d+#)).*$/s;

export function hasTrailingComment(value: string): boolean {
  return trailingComment.test(value);
}

/** Removes a trailing comment from the value of a setting. */
export function stripTrailingComment(value: string): string {
  return value.replace(trailingComment, "");
}
