import type { Plan } from "../../lab/plan.ts";
import type { LabRun } from "../../lab/verdict.ts";
import type { LogWarning } from "../../logs/records.ts";
import type { TraceLine } from "../../trace/format/events.ts";
import { type ElectionFilter, type ReplayCounters, tallyElections, traceElections } from "./elections.ts";
import { openLogs } from "./identify-logs.ts";

interface LabLogs {
  /** Omits the setup election of the scenario's initial leader, unless no other election follows. */
  readonly lines: readonly TraceLine[];
  readonly hasOnlySetupElection: boolean;
  readonly tally: ReplayCounters;
}

export async function readLabLogs(
  plan: Plan,
  logs: LabRun["logs"],
  warn: (warning: LogWarning) => void,
): Promise<LabLogs> {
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
  const hasOnlySetupElection = plan.prelude !== undefined && !tally.elections.some(isInScenario);
  const wanted = plan.prelude && !hasOnlySetupElection ? isInScenario : "all";
  await traceElections(await open(() => {}), wanted, (line) => lines.push(line));
  return { lines, hasOnlySetupElection, tally };
}

async function* toChunks(text: string): AsyncGenerator<Uint8Array> {
  yield new TextEncoder().encode(text);
}
