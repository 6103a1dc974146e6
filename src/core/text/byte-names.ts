/**
 * On Linux, a file name is any bytes, such as GBK after unpacking a zip from Windows. In a name that is not UTF-8, each
 * byte from 0x80 is kept as the lone surrogate U+DC00 plus that byte, much as in Python's PEP 383. No UTF-8 gives those.
 */

/** Each part of the path is converted on its own, so a folder has the same text in every path. */
export function pathFromBytes(bytes: Buffer): string {
  const text = bytes.toString();
  if (!text.includes("\ufffd")) return text;
  return bytes.toString("latin1").split("/").map(nameFromLatin1).join("/");
}

function nameFromLatin1(latin1: string): string {
  const bytes = Buffer.from(latin1, "latin1");
  const isUtf8 = Buffer.from(bytes.toString()).equals(bytes);
  if (isUtf8) return bytes.toString();
  return latin1.replace(/[\x80-\xff]/g, (byte) => String.fromCharCode(0xdc00 + byte.charCodeAt(0)));
}

export function pathToBytes(path: string): Buffer {
  const isKeptByte = (char: string) => /[\udc80-\udcff]/u.test(char);
  const toBytes = (char: string) => (isKeptByte(char) ? Buffer.of(char.charCodeAt(0) - 0xdc00) : Buffer.from(char));
  return Buffer.concat(Array.from(path, toBytes));
}

/** The path as node:fs needs it. */
export function toSystemPath(path: string): string | Buffer {
  return path.isWellFormed() ? path : pathToBytes(path);
}
