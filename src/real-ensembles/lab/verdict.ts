import type { LabMessages } from "./messages.en.ts";
import { buildWriteRows, type WriteReport } from "./writes.ts";

export interface LabRun {
  /** The leaders at the start, and after each step. The list ends early if the run timed out. */
  readonly leaders: Leaders;
  /** Undefined if the plan tracks no writes, or the run timed out. */
  readonly writes: WriteReport | undefined;
  /** In order. Each list applies from the end of line `afterLine` of the server's log. */
  readonly listChanges: readonly { readonly sid: number; readonly afterLine: number; readonly members: number[] }[];
  readonly logs: readonly {
    /** Relative to the lab's folder, such as `server-1/zookeeper.log`. */
    readonly file: string;
    readonly text: string;
    /** The number of lines that were logged while the initial leader was set up. */
    readonly preludeLines: number;
  }[];
}

type Leaders = readonly (readonly number[])[];

interface Verdict {
  /** `contradiction`: a real vote or decision breaks the algorithm. With `agreement`, the leaders may still differ. */
  readonly kind: "agreement" | "contradiction" | "unfinished";
  readonly real: Leaders;
  readonly simulated: Leaders;
}

/** `divergences` counts how often the real logs break the rules of the election. */
export function judgeRun(real: Leaders, simulated: Leaders, divergences: number): Verdict {
  if (divergences > 0) return { kind: "contradiction", real, simulated };
  return { kind: real.length < simulated.length ? "unfinished" : "agreement", real, simulated };
}

export function formatVerdict({ kind, real, simulated }: Verdict, replay: string, messages: LabMessages): string {
  const last = simulated.length - 1;
  const leadersAt = (step: number) => [real[step] ?? [], simulated[step] ?? []] as const;
  const isSameAt = (step: number) => real[step]?.join() === simulated[step]?.join();
  const differs = real.findIndex((_, step) => !isSameAt(step));
  const lines: string[] = [];
  const split = real.findIndex((leaders) => leaders.length > 1);
  if (split >= 0 && split < last && isSameAt(split)) lines.push(messages.sameSplit(split, real[split] ?? []));
  if (differs >= 0 && differs < last) lines.push(messages.firstDifference(differs, ...leadersAt(differs)));
  if (real.length <= last) lines.push(messages.unfinished(real.length));
  else if (isSameAt(last)) lines.push(messages.sameLeader(real[last] ?? []));
  else lines.push(messages.otherLeader(...leadersAt(last)));
  lines.push(replay.trimEnd());
  if (kind === "contradiction") lines.push(messages.contradiction);
  else if (differs >= 0) lines.push(messages.timing);
  return `${lines.join("\n")}\n`;
}

/** @param sids all servers of the scenario */
export function formatWrites(
  real: WriteReport,
  simulated: WriteReport,
  sids: readonly number[],
  messages: LabMessages,
) {
  if (real.acknowledged.length + simulated.acknowledged.length === 0) return "";
  const formatReport = (title: string, report: WriteReport) => {
    const serving = [...report.znodes.keys()];
    const silent = sids.filter((sid) => !serving.includes(sid));
    const rows = buildWriteRows(report).map((row) => messages.writeRow(row, serving, silent.length === 0));
    const note = silent.length > 0 && rows.length > 0 ? [messages.notRead(silent)] : [];
    return [title, ...[...(rows.length > 0 ? rows : [messages.noWrites]), ...note].map((line) => `  ${line}`)];
  };
  // Zxids and leaders may differ without changing what a client reads.
  const contentOf = (report: WriteReport) => JSON.stringify(buildWriteRows(report), ["step", "count", "holders"]);
  const comparison =
    contentOf(real) === contentOf(simulated) ? [messages.sameWrites] : formatReport(messages.otherWrites, simulated);
  return `${[...formatReport(messages.realWrites, real), ...comparison].join("\n")}\n\n`;
}
