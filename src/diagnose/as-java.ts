/** Characters that nobody sees, or takes for a blank: Java does not. */
export const invisibleCharacters = /[\p{Cf}\u00a0\u2000-\u200a\u3000]/u;

/**
 * A text as the server has it when it takes each byte for a character of Latin-1, as `Properties.load` does. So a
 * byte-order mark, which nobody sees, becomes three letters.
 */
export function decodeAsLatin1(text: string): string {
  return [...new TextEncoder().encode(text)].map((byte) => String.fromCharCode(byte)).join("");
}
