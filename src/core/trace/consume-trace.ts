import { addFileToError, TraceError } from "../errors/input-error.ts";
import { type AnyLine, isHeader } from "./format/protocol-events.ts";
import type { NumberedTraceLine } from "./read/read-trace.ts";

type Batches = AsyncIterable<readonly NumberedTraceLine<AnyLine>[]>;
type Take = (line: AnyLine, place: number) => void;

/**
 * Passes each line to `take`, and returns the number of the last one. A truncated trace is read as far as it goes, and
 * `cut` says where it ends.
 */
export async function consumeTrace(
  file: string,
  batches: Batches,
  take: Take,
): Promise<{ readonly last: number; readonly cut?: TraceError }> {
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
    return { last: Math.max(last, error.fault[0] === "cutLine" ? error.line - 1 : error.line), cut: error };
  }
  return { last };
}

/** For a view that needs the result: a truncated trace is an error too. */
export async function consumeWholeTrace(file: string, batches: Batches, take: Take): Promise<void> {
  const { cut } = await consumeTrace(file, batches, take);
  if (cut) throw addFileToError(file, cut);
}
