/** How Java reads the text of a properties file, where that differs from what the author meant. */
export const invisibleCharacters = /[\p{Cf}\u00a0\u2000-\u200a\u3000]/u;

/**
 * A text as the server has it when it takes each byte for a character of Latin-1, as `Properties.load` does. So a
 * byte-order mark, which nobody sees, becomes three letters.
 */
export function decodeAsLatin1(text: string): string {
  return [...new TextEncoder().encode(text)].map((byte) => String.fromCharCode(byte)).join("");
}

/** `10 # ticks`, `10 // ticks`, `10 <- ticks`, and `2181#clients`; a path may have a # of its own. */
const comment = /(?:(?<!\s)\s+(?:#|\/\/|<-)|#(?<=(?:^|:)\d+#)).*$/s;

export function hasTrailingComment(value: string): boolean {
  return comment.test(value);
}

/** The value as it is meant. */
export function stripTrailingComment(value: string): string {
  return value.replace(comment, "");
}
