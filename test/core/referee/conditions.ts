import type { Placed } from "../../../src/core/explain/short/statements.ts";
import type { Support } from "../../../src/core/trace/cluster/quorum.ts";
import type { RawTrace } from "./raw-trace.ts";

/** Named conditions that must all hold. */
export type Conditions = Readonly<Record<string, boolean>>;

export function listFaults(
  statement: { readonly kind?: string; readonly events: readonly number[] },
  conditions: Conditions,
): string[] {
  const failed = Object.keys(conditions).filter((name) => !conditions[name]);
  return failed.map((name) => `${statement.kind ?? "statement"} (lines ${statement.events}): not true that ${name}`);
}

export function haveSameServers(a: readonly number[], b: readonly { readonly sid: number }[]): boolean {
  return String([...a].sort()) === String([...new Set(b.map(({ sid }) => sid))].sort());
}

/** Returns whether `support` is the right count for these servers. */
export function isCountTrue(
  { have, need, of }: Support,
  sids: readonly number[],
  line: number,
  raw: RawTrace,
): boolean {
  const count = raw.count(sids, line);
  return have === count.have && of === count.of && need === Math.floor(of / 2) + 1;
}

/** `lines` are those of the events that the statement reports. */
export function checkStepAndTime({ step, t, until }: Placed, lines: readonly number[], raw: RawTrace): Conditions {
  const times = lines.map((line) => raw.timeAt(line));
  return {
    "it happens in this step": lines.every((line) => raw.stepAt(line) === step),
    "it happens at this time": t === Math.min(...times) && until.t === Math.max(...times),
  };
}
