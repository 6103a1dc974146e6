/** Java reads these as part of a key or value in a properties file. */
export const invisibleCharacters = /[\p{Cf}\u00a0\u2000-\u200a\u3000]/u;

/** As Java's `Properties.load` does. A byte order mark becomes `ï»¿`. */
export function decodeAsLatin1(text: string): string {
  return [...new TextEncoder().encode(text)].map((byte) => String.fromCharCode(byte)).join("");
}

/** As in `10 # ticks`, `10 // ticks` or `2181#clients`. Java reads it as part of the value. */
const trailingComment = /(?:(?<!\s)\s+(?:#|\/\/|<-)|#(?<=(?:^|:)\d+#)).*$/s;

export function hasTrailingComment(value: string): boolean {
  return trailingComment.test(value);
}

export function stripTrailingComment(value: string): string {
  return value.replace(trailingComment, "");
}
