import { encodeLine } from "../core/trace/format/encode-as-ndjson.ts";
import type { Header, ResultEvent, TraceEvent } from "../core/trace/format/events.ts";
import type { AnyLine } from "../core/trace/format/protocol-events.ts";
import { eventSchemas } from "../wiring/protocols/event-schemas.ts";
import type { Run } from "./simulate.ts";

/**
 * Streams the lines of a trace of any protocol, from NDJSON or a JSON array. Lines of unknown type are skipped.
 *
 * @template Line the type of the lines; the default fits ZooKeeper's own election
 * @param chunks the text in chunks of any size
 * @returns the header, the events and finally the result
 * @throws TraceError at the first invalid line, or at the end of a truncated trace, after yielding all earlier lines
 */
export async function* readTrace<Line extends AnyLine = Header | TraceEvent | ResultEvent>(
  chunks: AsyncIterable<string> | Iterable<string>,
): AsyncGenerator<Line> {
  const { readTraceInBatches } = await import("../core/trace/read/read-trace.ts");
  const pieces = typeof chunks === "string" ? [chunks] : chunks;
  for await (const batch of readTraceInBatches(pieces, undefined, eventSchemas)) {
    for (const { line } of batch) yield line as Line;
  }
}

/** Serializes a complete trace as NDJSON, as `simulate --json` writes it. */
export function traceText({ header, events, result }: Run): string {
  return [header, ...events, result].map(encodeLine).join("");
}
