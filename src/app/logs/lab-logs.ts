/** Reads the logs of a lab run in the same way as `trace` reads a user's logs. */
import type { LabRun } from "../../lab/lab-run.ts";
import type { Plan } from "../../lab/plan.ts";
import type { LogWarning } from "../../logs/model/record.ts";
import type { TraceLine } from "../../trace/format/events.ts";
import { openLogs } from "./open-logs.ts";
import { type ElectionFilter, type ReplayTally, tallyElections, traceElections } from "./read-elections.ts";

/**
 * Returns the trace of the scenario's elections, and the check of all elections against the algorithm. The trace omits
 * the election that only set up the initial leader, unless there was no other.
 */
export async function readLabLogs(
  plan: Plan,
  logs: LabRun["logs"],
  warn: (warning: LogWarning) => void,
): Promise<{ readonly lines: readonly TraceLine[]; readonly tally: ReplayTally }> {
  const members = plan.members.map(({ sid, role, weight, group }) => {
    return { sid, role, ...(weight !== undefined && { weight }), ...(group !== undefined && { group }) };
  });
  const open = (onWarning: typeof warn) => {
    const sources = logs.map(({ file, text }) => ({ file, chunks: toChunks(text) }));
    return openLogs(sources, { members, timing: plan.ticks, zone: 0 }, { warn: onWarning });
  };
  const tally = await tallyElections(await open(warn), null);
  const isInScenario: ElectionFilter = ({ start }) =>
    logs.some(({ file, preludeLines }) => file === start.file && start.line > preludeLines);
  const lines: TraceLine[] = [];
  const wanted = plan.prelude && tally.elections.some(isInScenario) ? isInScenario : "all";
  await traceElections(await open(() => {}), wanted, (line) => lines.push(line));
  return { lines, tally };
}

async function* toChunks(text: string): AsyncGenerator<Uint8Array> {
  yield new TextEncoder().encode(text);
}
