import { sidsOf, sortUnique } from "../../trace/lists.ts";
import type { WriteOutcome } from "../rounds/write-outcomes.ts";
import type { Fate, ZabFact } from "./facts.ts";

/** Returns undefined if the writes were wiped in a run that never had a leader. */
export function toLostFate(outcome: WriteOutcome, lastLeader: number | undefined): Fate | undefined {
  const { range, isCommitted, mayBeConfirmed, omission, holders, had, left, deletions, wipes } = outcome;
  const leader = omission?.serving.event.sid ?? deletions.at(-1)?.leader ?? lastLeader;
  if (leader === undefined) return undefined;
  const fate = { range, leader, sids: holders, dropped: sortUnique(sidsOf(deletions)), left };
  const events = linesOfLoss(outcome);
  if (!isCommitted) return { kind: "lost", ...fate, had, ...(mayBeConfirmed && { mayBeConfirmed }), events };
  if (isLostByEpoch(outcome)) return { kind: "undone", ...fate, byEpoch: true, events };
  if (wipes.length === 0) return { kind: "undone", ...fate, events };
  return { kind: "committed-lost", ...fate, sids: sortUnique(sidsOf(wipes)), events };
}

function linesOfLoss({ omission, deletions, wipes }: WriteOutcome): number[] {
  if (!omission) return sortUnique([...deletions, ...wipes].map(({ line }) => line));
  return [omission.decide?.line, omission.serving.line, omission.proposedLine].filter((line) => line !== undefined);
}

function isLostByEpoch({ range, omission, holders }: WriteOutcome): boolean {
  const decision = omission?.decide?.event;
  if (!decision || omission.proposedLine !== undefined) return false;
  return decision.vote.zxid < range[0] && holders.some((sid) => decision.supporters.includes(sid));
}

/** Returns undefined unless an election caused the loss. */
export function toLossFact({ kind, range, sids, mayBeConfirmed, byEpoch, events }: Fate, outcome: WriteOutcome) {
  const { omission } = outcome;
  if (!omission?.decide || omission.proposedLine !== undefined || sids.length === 0) return undefined;
  const { event, line } = omission.serving;
  const { sid, t } = event;
  const voters = [...omission.decide.event.supporters];
  const settled = { range, sid, t, sids, voters, both: sids.filter((one) => voters.includes(one)), events };
  let fact: ZabFact = { kind: "lost", ...settled, ...(mayBeConfirmed && { mayBeConfirmed }) };
  if (kind === "undone") fact = { kind, ...settled, ...(byEpoch && { byEpoch }) };
  if (kind === "committed-lost") fact = { kind, sid, t, range, wiped: sids, events };
  return { line, fact };
}

/** True if clients were told that the lost writes succeeded, or may have been. */
export function mayBeAcknowledged({ isLost, isCommitted, mayBeConfirmed }: WriteOutcome): boolean {
  return isLost && (isCommitted || mayBeConfirmed !== undefined);
}
