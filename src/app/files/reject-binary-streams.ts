import { looksLikeText } from "../../text/detect-encoding.ts";
import { NotTextError } from "./io.ts";

/**
 * A stream is rejected if it has no text in this many bytes. The limit is high because a truncated log can start with
 * many zero bytes.
 */
export const maxBytesWithoutText = 64 << 20;

/**
 * Passes a stream through, but stops endless binary input such as /dev/zero.
 *
 * @throws {NotTextError} if the first `maxBytesWithoutText` bytes contain no text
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
