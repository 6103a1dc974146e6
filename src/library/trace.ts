import { eventSchemas } from "../app/protocols/event-schemas.ts";
import { encodeLine } from "../trace/format/encode.ts";
import type { Header, ResultEvent, TraceEvent } from "../trace/format/events.ts";
import type { AnyLine } from "../trace/format/protocol-events.ts";
import type { Run } from "./simulate.ts";

/**
 * Reads a trace of any protocol, NDJSON or a JSON array, as it comes in. Lines of unknown type are skipped.
 *
 * @template Line what its lines are; for ZooKeeper's own, nothing need be said
 * @param chunks the text in pieces of any size
 * @returns the header, the events and, last, the result
 * @throws TraceError at the first line that is no part of a trace, and at the end of one that is cut short; all lines
 *   before it have been handed out then
 */
export async function* readTrace<Line extends AnyLine = Header | TraceEvent | ResultEvent>(
  chunks: AsyncIterable<string> | Iterable<string>,
): AsyncGenerator<Line> {
  const { readTraceInBatches } = await import("../trace/read/read-trace.ts");
  const pieces = typeof chunks === "string" ? [chunks] : chunks;
  for await (const batch of readTraceInBatches(pieces, undefined, eventSchemas)) {
    for (const { line } of batch) yield line as Line;
  }
}

/** A whole trace as NDJSON, as `simulate --json` writes it. */
export function traceText({ header, events, result }: Run): string {
  return [header, ...events, result].map(encodeLine).join("");
}
