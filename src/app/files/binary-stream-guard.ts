import { looksLikeText } from "../../text/encoding.ts";
import { NotTextError } from "./io.ts";

/** So much is read before something is given up that may never end, in bytes: a log can begin with zeros where its file was cut. */
export const patience = 64 << 20;

/**
 * The same bytes of what may have no end, such as a device or a pipe.
 *
 * @throws {NoText} where no text comes
 */
export async function* guardAgainstBinary(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let read = 0;
  let isText = false;
  for await (const piece of pieces) {
    isText ||= looksLikeText(piece);
    read += piece.length;
    if (!isText && read > patience) throw new NotTextError();
    yield piece;
  }
}
