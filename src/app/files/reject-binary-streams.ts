import { looksLikeText } from "../../text/detect-encoding.ts";
import { NotTextError } from "./io.ts";

/** The limit is high, because a truncated log can start with many zero bytes. */
export const maxBytesWithoutText = 64 << 20;

/** Stops endless binary input such as /dev/zero. */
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
