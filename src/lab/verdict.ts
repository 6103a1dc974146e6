import type { LabMessages } from "./messages.en.ts";

export interface LabRun {
  /** The leader at the start, and after each step. The list ends early if the run timed out. */
  readonly leaders: readonly (number | null)[];
  readonly logs: readonly {
    /** Relative to the lab's folder, such as `server-1/zookeeper.log`. */
    readonly file: string;
    readonly text: string;
    /** The number of lines that were logged while the initial leader was set up. */
    readonly preludeLines: number;
  }[];
}

type Leaders = readonly (number | null)[];

interface Verdict {
  /** `contradiction`: a real vote or decision breaks the algorithm. With `agreement`, the leaders may still differ. */
  readonly kind: "agreement" | "contradiction" | "unfinished";
  readonly real: Leaders;
  readonly simulated: Leaders;
}

/** `divergences` counts how often the real logs break the rules of the election. */
export function judgeRun(real: Leaders, simulated: Leaders, divergences: number): Verdict {
  const kind = divergences > 0 ? "contradiction" : real.length < simulated.length ? "unfinished" : "agreement";
  return { kind, real, simulated };
}

export function formatVerdict({ kind, real, simulated }: Verdict, replay: string, messages: LabMessages): string {
  const last = simulated.length - 1;
  const leadersAt = (step: number) => [real[step] ?? null, simulated[step] ?? null] as const;
  const differs = real.findIndex((leader, step) => leader !== simulated[step]);
  const lines: string[] = [];
  if (differs >= 0 && differs < last) lines.push(messages.firstDifference(differs, ...leadersAt(differs)));
  if (real.length <= last) lines.push(messages.unfinished(real.length));
  else if (real[last] === simulated[last]) lines.push(messages.sameLeader(real[last] ?? null));
  else lines.push(messages.otherLeader(...leadersAt(last)));
  lines.push(replay.trimEnd());
  if (kind === "contradiction") lines.push(messages.contradiction);
  else if (differs >= 0) lines.push(messages.timing);
  return `${lines.join("\n")}\n`;
}
