import { looksLikeText } from "../../text/encoding.ts";
import { NotTextError } from "./io-interface.ts";

/**
 * Number of bytes to read from a stream before giving up on finding text. It is large because a truncated log can start
 * with zeros.
 */
export const maxBytesWithoutText = 64 << 20;

/**
 * Passes through the bytes of a stream that may never end, such as a device or a pipe.
 *
 * @throws {NotTextError} if no text appears within the limit
 */
export async function* guardAgainstBinary(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let read = 0;
  let isText = false;
  for await (const chunk of chunks) {
    isText ||= looksLikeText(chunk);
    read += chunk.length;
    if (!isText && read > maxBytesWithoutText) throw new NotTextError();
    yield chunk;
  }
}
