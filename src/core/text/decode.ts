/**
 * Turns bytes into text. A byte order mark and valid UTF-8 speak for themselves. jschardet guesses the encoding of any
 * other input, and is loaded only then, because its first answer takes 0.2 s.
 */

import * as jschardet from "jschardet";
import { concatBytes, withMinFirstChunk } from "./byte-chunks.ts";

const fileEncodings = ["gb18030", "big5", "windows-1252"];
/** A log has few Chinese words, so the detector would read it as Western text. */
const logEncodings = ["gb18030", "big5", "utf-8"];

/** In bytes. */
const sampleLength = 4096;
const newline = 10;

/**
 * Decodes a file or a pipe. Each chunk is consumed before the next is requested.
 *
 * @param onGuess called if the encoding is a guess
 */
export async function* decodeStream(
  chunks: AsyncIterable<Uint8Array>,
  onGuess?: (encoding: string) => void,
): AsyncGenerator<string> {
  const strict = new TextDecoder("utf-8", { fatal: true });
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let isFirst = true;
  /** The first bytes of a character that was cut in two at the end of the previous chunk. */
  let incompleteChar: Uint8Array = new Uint8Array(0);
  for await (const chunk of withMinFirstChunk(chunks, 2)) {
    const utf16 = isFirst ? findUtf16(chunk) : undefined;
    if (utf16) decoder = new TextDecoder(utf16);
    isFirst = false;
    if (decoder) {
      yield decoder.decode(chunk, { stream: true });
      continue;
    }
    const bytes = concatBytes(incompleteChar, chunk);
    try {
      const text = strict.decode(chunk, { stream: true });
      incompleteChar = bytes.subarray(incompleteCharOffset(bytes));
      yield text;
    } catch {
      const encoding = guessEncoding(bytes, fileEncodings);
      if (encoding !== "utf-8") onGuess?.(encoding);
      decoder = new TextDecoder(encoding);
      yield decoder.decode(bytes, { stream: true });
    }
  }
  const rest = decoder ? decoder.decode() : new TextDecoder().decode(incompleteChar);
  if (rest !== "") yield rest;
}

/** Decodes a part of a log, or the beginning of a file that may be one. The last character may be cut off. */
export function decodeLogText(bytes: Uint8Array): string {
  return new TextDecoder(findUtf16(bytes) ?? findLogEncoding(bytes)).decode(bytes);
}

/** For text that is not UTF-16. The last character may be cut off. */
export function findLogEncoding(bytes: Uint8Array): string {
  return isUtf8(bytes, { stream: true }) ? "utf-8" : guessEncoding(bytes, logEncodings);
}

/** Decodes the file names of an archive. One guess for all names is more reliable than one for each. */
export function decodeNames(names: readonly Uint8Array[]): string[] {
  const lines = names.filter((name) => !isUtf8(name)).flatMap((name) => [name, Uint8Array.of(newline)]);
  const encoding = lines.length === 0 ? "utf-8" : guessEncoding(Buffer.concat(lines), fileEncodings);
  return names.map((name) => new TextDecoder(isUtf8(name) ? "utf-8" : encoding).decode(name));
}

/** Returns the byte order, if the text is UTF-16. Only such text has zeros. */
export function findUtf16(head: Uint8Array): string | undefined {
  if (head[0] === 0xff && head[1] === 0xfe) return "utf-16le";
  if (head[0] === 0xfe && head[1] === 0xff) return "utf-16be";
  const sample = head.subarray(0, sampleLength);
  if (!sample.includes(0)) return undefined;
  const encoding = detect(sample, ["utf-16le", "utf-16be", "utf-8"]);
  return encoding === "utf-8" ? undefined : encoding;
}

function isUtf8(bytes: Uint8Array, options?: { stream: boolean }): boolean {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes, options);
    return true;
  } catch {
    return false;
  }
}

/** No byte of a Chinese character is below 0x40, apart from the two digits in GB18030's characters of four bytes. */
const wordBytes = /(?:[\x81-\xfe]\d[\x81-\xfe]\d|[\x40-\xff])+/g;

/**
 * The detector sees only the words that are not ASCII, and each word once. It would read a Chinese word as Western
 * text if much ASCII surrounded it, or if it were repeated.
 */
function guessEncoding(bytes: Uint8Array, candidates: readonly string[]): string {
  const firstOther = bytes.findIndex((byte) => byte >= 0x80);
  const start = Math.max(0, firstOther - sampleLength);
  const sample = Buffer.from(bytes.subarray(start, firstOther + sampleLength)).toString("latin1");
  const words = [...new Set(sample.match(wordBytes))].filter((word) => /[\x80-\xff]/.test(word));
  // The detector accepts half a character only at the very end.
  const end = /[\x80-\xff]$/.test(sample) ? "" : "\n";
  // It scores pairs of bytes, and guesses short tables best with these separators.
  return detect(Buffer.from(`,${words.join("\n,")}${end}`, "latin1"), candidates);
}

/** Returns the last candidate if none fits, and "utf-8" for binary data. Invalid bytes then become U+FFFD. */
function detect(sample: Uint8Array, candidates: readonly string[]): string {
  const options = { includeEncodings: candidates, noMatchEncoding: candidates.at(-1) ?? "utf-8" };
  const name = jschardet.chardet.detect(sample, options).encoding ?? "utf-8";
  // The library's "utf-16-le" is "utf-16le" for TextDecoder.
  return name.toLowerCase().replace("16-", "16");
}

/** Returns where a cut-off UTF-8 character at the end of `bytes` starts, or `bytes.length` if there is none. */
function incompleteCharOffset(bytes: Uint8Array): number {
  for (let at = bytes.length - 1; at >= Math.max(0, bytes.length - 3); at--) {
    const byte = bytes[at] as number;
    if (byte < 0x80) return bytes.length;
    if (byte >= 0xc0) return at + utf8Length(byte) > bytes.length ? at : bytes.length;
  }
  return bytes.length;
}

function utf8Length(leadByte: number): number {
  if (leadByte >= 0xf0) return 4;
  return leadByte >= 0xe0 ? 3 : 2;
}
