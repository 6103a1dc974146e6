import type { Comparison } from "./differences.ts";
import type { Numbers, Runs } from "./results.ts";

/** A run that differs from the usual one, and that the user may want to see. */
export type NotableRun = { readonly protocol: string; readonly seed: number } & (
  | { readonly kind: "lost-writes" | "two-leaders" | "no-leader" | "longest-outage" | "slowest-election" }
  | { readonly kind: "rare-leader"; readonly leader: number }
);

const mostSeriousFirst: readonly NotableRun["kind"][] = [
  "lost-writes",
  "two-leaders",
  "no-leader",
  "rare-leader",
  "longest-outage",
  "slowest-election",
];

/** Under Raft, the winner varies by design. So only a leader with at most this share of the runs is a surprise. */
const rareShare = 0.05;

/** @param showsNoLeader whether the tables show the time without a leader */
export function findNotableRun({ rows, losses }: Comparison, showsNoLeader: boolean): NotableRun | undefined {
  const candidates = rows
    .flatMap(({ protocol, runs }) => (runs ? listUnusualRuns(protocol, runs) : []))
    .filter(({ kind }) => kind !== "slowest-election" || showsNoLeader);
  for (const { protocol, seed } of losses) {
    if (seed !== undefined) candidates.push({ kind: "lost-writes", protocol, seed });
  }
  return candidates.sort((a, b) => mostSeriousFirst.indexOf(a.kind) - mostSeriousFirst.indexOf(b.kind))[0];
}

function listUnusualRuns(protocol: string, { count, median, worst, worstSeeds, leaders }: Runs): NotableRun[] {
  const unusual: NotableRun[] = [];
  const isUnusual = (field: keyof Numbers) => worst[field] !== median[field];
  if (median.twoLeadersMs === 0 && isUnusual("twoLeadersMs")) {
    unusual.push({ kind: "two-leaders", protocol, seed: worstSeeds.twoLeadersMs });
  }
  const rarestFirst = leaders.slice(1).reverse();
  for (const { leader, runs, seed } of rarestFirst) {
    if (leader === null) unusual.push({ kind: "no-leader", protocol, seed });
    else if (runs <= count * rareShare) unusual.push({ kind: "rare-leader", protocol, seed, leader });
  }
  // An outage that only a later step ends has no comparable length.
  if (isUnusual(worst.withoutServiceUntil === null ? "withoutServiceMs" : "withoutServiceUntil")) {
    unusual.push({ kind: "longest-outage", protocol, seed: worstSeeds.withoutServiceMs });
  }
  if (isUnusual("withoutLeaderMs")) {
    unusual.push({ kind: "slowest-election", protocol, seed: worstSeeds.withoutLeaderMs });
  }
  return unusual;
}
