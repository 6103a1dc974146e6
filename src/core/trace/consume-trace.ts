import { addFileToError, TraceError } from "../errors/input-error.ts";
import { type AnyLine, isHeader } from "./format/protocol-events.ts";
import type { NumberedTraceLine } from "./read/read-trace.ts";

/** Passes each line to `take`, and returns the number of the last one. A truncated trace is read as far as it goes. */
export async function consumeTrace(
  file: string,
  batches: AsyncIterable<readonly NumberedTraceLine<AnyLine>[]>,
  take: (line: AnyLine, place: number) => void,
): Promise<{ readonly last: number; readonly isCut: boolean }> {
  let hasHeader = false;
  let last = 0;
  try {
    for await (const batch of batches) {
      for (const { line, place } of batch) {
        take(line, place);
        hasHeader ||= isHeader(line);
        last = place;
      }
    }
  } catch (error) {
    if (!(hasHeader && error instanceof TraceError && error.cut)) throw addFileToError(file, error);
    return { last: Math.max(last, error.fault[0] === "cutLine" ? error.line - 1 : error.line), isCut: true };
  }
  return { last, isCut: false };
}
