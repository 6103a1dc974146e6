/** What bytes mean as text, whatever the system that wrote them takes for text: for logs, descriptions, traces and configurations. */

/** Enough to tell an encoding by, in bytes. */
const headLength = 4096;

/**
 * The text of bytes that come in pieces, without a byte order mark. UTF-16 is told by its mark or, without one, by its zeros; what
 * is no UTF-8 is taken for GBK or Big5 where its bytes are common characters there. Anything else that is no UTF-8 becomes
 * U+FFFD; nothing is thrown.
 *
 * @param pieces each is used before the next is asked for
 */
export async function* decodeStream(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  const strict = new TextDecoder("utf-8", { fatal: true });
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let isFirst = true;
  /** The end of the last piece, which may be half a character. */
  let open: Uint8Array = new Uint8Array(0);
  for await (const piece of withMinFirstChunk(pieces, 2)) {
    const wide = isFirst ? detectUtf16(piece) : undefined;
    if (wide) decoder = new TextDecoder(wide);
    isFirst = false;
    if (!decoder) {
      try {
        const text = strict.decode(piece, { stream: true });
        const latest = joined(open, piece);
        open = latest.subarray(halfFrom(latest));
        yield text;
        continue;
      } catch {
        const bytes = joined(open, piece);
        decoder = new TextDecoder(detectChineseEncoding(bytes) ?? "utf-8");
        yield decoder.decode(bytes, { stream: true });
        continue;
      }
    }
    yield decoder.decode(piece, { stream: true });
  }
  const rest = decoder ? decoder.decode() : new TextDecoder().decode(open);
  if (rest !== "") yield rest;
}

/** The text of a part of a file, as `textOf` gives it. */
export function decodeBytes(bytes: Uint8Array): string {
  const text = new TextDecoder(detectUtf16(bytes) ?? "utf-8").decode(bytes);
  const narrow = text.includes("\ufffd") ? detectChineseEncoding(bytes) : undefined;
  return narrow ? new TextDecoder(narrow).decode(bytes) : text;
}

/** UTF-16 by its byte order mark, or by zeros in every other place; undefined for anything else. */
export function detectUtf16(bytes: Uint8Array): "utf-16le" | "utf-16be" | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
  const head = bytes.subarray(0, headLength - (headLength % 2));
  if (!head.includes(0)) return undefined;
  const zeros = [0, 0];
  for (const [at, byte] of head.entries()) if (byte === 0) zeros[at % 2] = (zeros[at % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  // Even a Chinese text has blanks, digits and line ends.
  const many = Math.max(1, head.length / 20);
  if (odd >= many && odd > 4 * even) return "utf-16le";
  return even >= many && even > 4 * odd ? "utf-16be" : undefined;
}

/** GBK or Big5, by which of them has common characters where bytes are no ASCII; undefined where neither has. */
export function detectChineseEncoding(bytes: Uint8Array): "gb18030" | "big5" | undefined {
  let [pairs, gbk, big5] = [0, 0, 0];
  for (let at = 0; at + 1 < bytes.length && pairs < headLength; at++) {
    const [lead = 0, trail = 0] = [bytes[at], bytes[at + 1]];
    if (lead < 0x81) continue;
    at++;
    pairs++;
    // GB 2312 has its punctuation from 0xa1, and its 3755 common characters from 0xb0 to 0xd7; Big5 its 5401 from 0xa4 to 0xc6.
    if (trail >= 0xa1 && ((lead >= 0xb0 && lead <= 0xd7) || (lead >= 0xa1 && lead <= 0xa3))) gbk++;
    if ((trail >= 0xa1 || (trail >= 0x40 && trail < 0x7f)) && lead >= 0xa1 && lead <= 0xc6) big5++;
  }
  if (Math.max(gbk, big5) * 3 < pairs * 2 || pairs === 0) return undefined;
  return gbk >= big5 ? "gb18030" : "big5";
}

/** Where a character of UTF-8 begins that goes on behind the end; the length where none does. */
function halfFrom(bytes: Uint8Array): number {
  for (let at = bytes.length - 1; at >= Math.max(0, bytes.length - 3); at--) {
    const byte = bytes[at] as number;
    if (byte < 0x80) return bytes.length;
    if (byte >= 0xc0) {
      const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
      return at + length > bytes.length ? at : bytes.length;
    }
  }
  return bytes.length;
}

/**
 * The same bytes, the first piece having at least so many of them unless there are not so many in all, or an empty piece says that
 * nothing more comes for now.
 */
export async function* withMinFirstChunk(chunks: AsyncIterable<Uint8Array>, count: number): AsyncGenerator<Uint8Array> {
  let head: Uint8Array | undefined = new Uint8Array(0);
  for await (const chunk of chunks) {
    if (!head) {
      yield chunk;
      continue;
    }
    const isPause: boolean = chunk.length === 0 && head.length > 0;
    const bytes: Uint8Array = head.length === 0 && chunk.length >= count ? chunk : joined(head, chunk);
    head = bytes.length < count && !isPause ? bytes : undefined;
    if (!head) yield bytes;
    if (isPause) yield chunk;
  }
  if (head && head.length > 0) yield head;
}

/** A copy, for a piece is good only until the next is asked for. */
function joined(a: Uint8Array, b: Uint8Array): Uint8Array {
  const both = new Uint8Array(a.length + b.length);
  both.set(a);
  both.set(b, a.length);
  return both;
}

/** Whether there are lines, and few bytes that no text has. */
export function looksLikeText(piece: Uint8Array): boolean {
  if (!piece.includes(10)) return false;
  const some = piece.subarray(-4096);
  const others = some.filter((byte) => byte < 32 && byte !== 27 && (byte < 9 || byte > 13));
  // UTF-16 has a zero in every other place.
  return others.length * 20 < some.length || others.every((byte) => byte === 0);
}
