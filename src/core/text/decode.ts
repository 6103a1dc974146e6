import { concatBytes, withMinFirstChunk } from "./byte-chunks.ts";

/** The sample size: bytes for UTF-16, and two-byte characters for GBK and Big5. */
const headLength = 4096;

/**
 * Decodes UTF-8 and UTF-16, and GBK or Big5 if invalid UTF-8 looks like Chinese text. Other invalid bytes become
 * U+FFFD, so it never throws. Each chunk is consumed before the next is requested.
 */
export async function* decodeStream(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  const strict = new TextDecoder("utf-8", { fatal: true });
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let isFirst = true;
  /** The first bytes of a character that was cut in two at the end of the previous chunk. */
  let incompleteChar: Uint8Array = new Uint8Array(0);
  for await (const chunk of withMinFirstChunk(chunks, 2)) {
    const utf16 = isFirst ? detectUtf16(chunk) : undefined;
    if (utf16) decoder = new TextDecoder(utf16);
    isFirst = false;
    if (!decoder) {
      try {
        const text = strict.decode(chunk, { stream: true });
        const latest = concatBytes(incompleteChar, chunk);
        incompleteChar = latest.subarray(incompleteCharOffset(latest));
        yield text;
        continue;
      } catch {
        const bytes = concatBytes(incompleteChar, chunk);
        decoder = new TextDecoder(detectChineseEncoding(bytes) ?? "utf-8");
        yield decoder.decode(bytes, { stream: true });
        continue;
      }
    }
    yield decoder.decode(chunk, { stream: true });
  }
  const rest = decoder ? decoder.decode() : new TextDecoder().decode(incompleteChar);
  if (rest !== "") yield rest;
}

export function decodeBytes(bytes: Uint8Array): string {
  const text = new TextDecoder(detectUtf16(bytes) ?? "utf-8").decode(bytes);
  const chineseEncoding = text.includes("\ufffd") ? detectChineseEncoding(bytes) : undefined;
  return chineseEncoding ? new TextDecoder(chineseEncoding).decode(bytes) : text;
}

/** By the byte order mark, or by alternating zero bytes. */
export function detectUtf16(bytes: Uint8Array): "utf-16le" | "utf-16be" | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
  const head = bytes.subarray(0, headLength - (headLength % 2));
  if (!head.includes(0)) return undefined;
  const zeros = [0, 0];
  for (const [at, byte] of head.entries()) if (byte === 0) zeros[at % 2] = (zeros[at % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  // ASCII text in UTF-16 has 50% zeros, but Chinese text has far fewer.
  const minZeros = Math.max(1, head.length / 20);
  if (odd >= minZeros && odd > 4 * even) return "utf-16le";
  return even >= minZeros && even > 4 * odd ? "utf-16be" : undefined;
}

export function detectChineseEncoding(bytes: Uint8Array): "gb18030" | "big5" | undefined {
  let pairs = 0;
  let gbk = 0;
  let big5 = 0;
  for (let at = 0; at + 1 < bytes.length && pairs < headLength; at++) {
    const lead = bytes[at] ?? 0;
    const trail = bytes[at + 1] ?? 0;
    if (lead < 0x81) continue;
    at++;
    pairs++;
    // Count the characters that are common in each encoding. In GBK, 0xa1 to 0xa3 begin punctuation.
    if (trail >= 0xa1 && ((lead >= 0xb0 && lead <= 0xd7) || (lead >= 0xa1 && lead <= 0xa3))) gbk++;
    if ((trail >= 0xa1 || (trail >= 0x40 && trail < 0x7f)) && lead >= 0xa1 && lead <= 0xc6) big5++;
  }
  if (Math.max(gbk, big5) * 3 < pairs * 2 || pairs === 0) return undefined;
  return gbk >= big5 ? "gb18030" : "big5";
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
