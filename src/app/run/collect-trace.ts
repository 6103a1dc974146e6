import type { Header } from "../../trace/format/events.ts";
import { type AnyEvent, type AnyLine, type AnyResult, isHeader, isResult } from "../../trace/format/protocol-events.ts";
import type { NumberedTraceLine } from "../../trace/read/read-trace.ts";
import type { WholeTrace } from "../../trace/view/indexed-trace.ts";
import { loadProtocol } from "../protocols/load-protocol.ts";
import type { Source } from "./explain.ts";
import { simulateTrace } from "./simulate.ts";

/** Returns all lines of the input's trace. If the input is a scenario rather than a trace, simulates it first. */
export async function collectTrace(source: Source): Promise<readonly NumberedTraceLine<AnyLine>[]> {
  const placed: NumberedTraceLine<AnyLine>[] = [];
  if (source.kind === "trace") {
    for await (const batch of source.lines) placed.push(...batch);
    return placed;
  }
  const { cluster } = source;
  const add = (line: AnyLine) => placed.push({ line, place: placed.length + 1 });
  simulateTrace(await loadProtocol(cluster.protocol), cluster, add, true);
  return placed;
}

/** Splits trace lines into the header, the events and the result. The lines must include the header. */
export function toWholeTrace(placed: readonly NumberedTraceLine<AnyLine>[]): WholeTrace {
  const lines = placed.map(({ line }) => line);
  const events = lines.filter((line): line is AnyEvent => !isHeader(line) && !isResult(line));
  return { header: lines.find(isHeader) as Header, events, result: lines.find(isResult) as AnyResult | undefined };
}
