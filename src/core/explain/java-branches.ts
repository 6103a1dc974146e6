import type { Fact } from "./explanation.ts";

/** The branches of the loop in FastLeaderElection.lookForLeader, in source order. */
export const javaBranches = [
  "begin",
  "timeout",
  "invalid",
  "newer",
  "older",
  "better",
  "count",
  "wait",
  "decide",
  "report",
] as const;
export type JavaBranch = (typeof javaBranches)[number];

const branchOf: Partial<Record<Fact["kind"], JavaBranch>> = {
  "initial-vote": "begin",
  waited: "timeout",
  "not-counted": "invalid",
  "election-joined": "newer",
  "older-election": "older",
  "vote-changed": "better",
  "vote-lost": "count",
  agreed: "count",
  "quorum-reached": "wait",
  "wait-broken": "wait",
  decided: "decide",
  reported: "report",
  joined: "report",
};

export function findExecutedBranches(
  facts: readonly Fact[],
): { readonly branch: JavaBranch; readonly sids: readonly number[] }[] {
  const sids = new Map<JavaBranch, Set<number>>();
  for (const fact of facts) {
    const branch = branchOf[fact.kind];
    if (!branch || !("sid" in fact)) continue;
    sids.set(branch, (sids.get(branch) ?? new Set()).add(fact.sid));
  }
  return javaBranches.flatMap((branch) => {
    const found = sids.get(branch);
    return found ? [{ branch, sids: [...found].sort((a, b) => a - b) }] : [];
  });
}
