import { withMinFirstChunk } from "../../../core/text/byte-chunks.ts";
import { findUtf16 } from "../../../core/text/decode.ts";

/** Matches the UTF-8 bytes of Unicode spaces from web pages, word processors and Chinese input methods. */
const unicodeSpaceBytes = /\xc2\xa0|\xe2\x80[\x80-\x8a\xaf]|\xe3\x80\x80/g;
const firstBytes = [0xc2, 0xe2, 0xe3];
/** Matches the first bytes of a multi-byte Unicode space that is cut off at the end of a chunk. */
const partialSpace = /\xc2$|\xe2\x80?$|\xe3\x80?$/;

/**
 * Converts UTF-16 to UTF-8, and Unicode spaces to ASCII. GBK and Big5 are compatible with ASCII, and stay as they are.
 */
export async function* toSearchableUtf8(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let isFirst = true;
  let incompleteSpace = "";
  const encoder = new TextEncoder();
  for await (const bytes of withMinFirstChunk(splitLarge(chunks), 2)) {
    const utf16Encoding = isFirst ? findUtf16(bytes) : undefined;
    if (utf16Encoding) decoder = new TextDecoder(utf16Encoding);
    isFirst = false;
    const utf8Bytes = decoder ? encoder.encode(decoder.decode(bytes, { stream: true })) : bytes;
    const chunk = Buffer.from(utf8Bytes.buffer, utf8Bytes.byteOffset, utf8Bytes.length);
    const last = chunk.at(-1) ?? 0;
    if (incompleteSpace === "" && last < 0x80 && !hasUnicodeSpace(chunk)) {
      yield chunk;
      continue;
    }
    const text = incompleteSpace + chunk.toString("latin1");
    incompleteSpace = partialSpace.exec(text)?.[0] ?? "";
    yield Buffer.from(text.slice(0, text.length - incompleteSpace.length).replace(unicodeSpaceBytes, " "), "latin1");
  }
  if (incompleteSpace !== "") yield Buffer.from(incompleteSpace, "latin1");
}

/** An archive may deliver a whole file as one chunk, which would make detecting the format slow. */
const maxChunkBytes = 1 << 20;

async function* splitLarge(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    // Pass on empty chunks too. They signal that a live log has no new data.
    for (let at = 0; at === 0 || at < chunk.length; at += maxChunkBytes) yield chunk.subarray(at, at + maxChunkBytes);
  }
}

/** A quick check, so that most chunks skip the slow replacement. */
function hasUnicodeSpace(chunk: Buffer): boolean {
  if (!firstBytes.some((byte) => chunk.includes(byte))) return false;
  return chunk.includes("\u00a0") || chunk.includes("\u3000") || chunk.includes("\u202f") || chunk.includes("\u2009");
}
