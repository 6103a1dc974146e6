/** A view would say false things about a part of a trace. But the header of a simulation can give the whole run again. */

import type { ErrorCode } from "../../core/errors/error-codes.ts";
import { InputError, orRefusal } from "../../core/errors/input-error.ts";
import { describeTracedScenario } from "../../core/simulation/trace-header.ts";
import type { OpenTrace, WholeRun } from "../../core/trace/consume-trace.ts";
import { isHeader } from "../../core/trace/format/protocol-events.ts";
import type { LineRecord } from "../../core/trace/read/line-record.ts";
import { loadProtocol } from "../protocols/load-protocol.ts";
import { normalize } from "../protocols/parse-scenario.ts";
import { simulateTrace } from "../simulate.ts";

/**
 * Returns the run of the header, if the recorded lines are only a part of it. Returns undefined if the trace is to be
 * shown as it is: a whole one, even if today's simulation runs differently, or one from logs that lacks only its end.
 *
 * @param otherRun the fault of an incomplete trace whose header gives other lines. It says how to run the header.
 * @throws InputError if the trace does not have exactly its events, and is not a part of that run
 */
export async function findWholeRun(
  { name: file, header }: Pick<OpenTrace, "name" | "header">,
  record: LineRecord,
  otherRun: ErrorCode,
): Promise<WholeRun | undefined> {
  const { gap, extraEvents, resultPlace } = record;
  if (gap) throw new InputError([{ file, line: gap.place, fault: ["gapInLogTrace", gap.expected, gap.found] }]);
  if (extraEvents > 0) throw new InputError([{ file, line: resultPlace, fault: ["extraEvents", extraEvents] }]);
  if (header.source === "log" || record.hasStatedCount) return undefined;
  const protocol = await loadProtocol(header.protocol);
  const run = orRefusal(() => {
    const cluster = normalize(describeTracedScenario(header, file));
    return { cluster, ...compareLines(record, (emit) => simulateTrace(protocol, cluster, emit, false)) };
  });

  if (!(run instanceof InputError) && run.hasGivenLines) {
    const isPart = run.length > record.fingerprints.length;
    return isPart ? (emit) => simulateTrace(protocol, run.cluster, emit, true) : undefined;
  }
  if (!record.isVisiblyIncomplete) return undefined;
  if (header.check) throw new InputError([{ file, line: 1, fault: ["partOfCounterexample"] }]);
  if (run instanceof InputError) throw new InputError([{ file, line: 1, fault: ["partWithoutRun"] }, ...run.faults]);
  throw new InputError([{ file, line: 1, fault: otherRun }]);
}

/** Counts the lines after the header, and looks for the given ones among them, in their order. */
function compareLines(record: LineRecord, run: WholeRun): { length: number; hasGivenLines: boolean } {
  const given = record.fingerprints;
  let length = 0;
  let found = 0;
  run((line) => {
    if (isHeader(line)) return;
    length++;
    if (found < given.length && record.fingerprintOf(line) === given[found]) found++;
  });
  return { length, hasGivenLines: found === given.length };
}
