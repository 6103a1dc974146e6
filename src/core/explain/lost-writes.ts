import { sidsOf, sortUnique } from "../lists.ts";
import type { LostWriteCounts } from "../messages/election-table.en.ts";
import type { WriteOutcome } from "../writes/outcomes.ts";
import { countWrites } from "../writes/zxid-set.ts";
import type { Fate } from "./write-facts.ts";
import type { ZabFact } from "./zab-facts.ts";

export function toLostFate(outcome: WriteOutcome): Fate {
  const { range, leader, isCommitted, mayBeConfirmed, isOddStart, holders, had, left, deletions, wipes } = outcome;
  const fate = { range, leader, sids: holders, dropped: sortUnique(sidsOf(deletions)), left };
  const events = linesOfLoss(outcome);
  const doubt = { ...(mayBeConfirmed && { mayBeConfirmed }), ...(isOddStart && { isOddStart }) };
  if (!isCommitted) return { kind: "lost", ...fate, had, ...doubt, events };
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

/** Returns undefined if no write is lost that clients were told about, or may have been. */
export function countLostWrites(outcomes: readonly WriteOutcome[]): LostWriteCounts | undefined {
  const lost = outcomes.filter(mayBeAcknowledged);
  const count = (isCommitted: boolean) =>
    countWrites(lost.filter((one) => one.isCommitted === isCommitted).map(({ range }) => range));
  return lost.length === 0 ? undefined : { acknowledged: count(true), possibly: count(false) };
}
