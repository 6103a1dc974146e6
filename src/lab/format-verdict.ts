import type { LabMessages } from "./messages.en.ts";
import type { Verdict } from "./verdict.ts";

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
