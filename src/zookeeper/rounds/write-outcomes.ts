/** Decides which writes of a simulation are lost, and whether a client may have been told that they succeeded. */
import type { ZxidRange } from "../../trace/format/events.ts";
import { sidsOf, sortUnique } from "../../trace/lists.ts";
import { compareZxids } from "../../zxid.ts";
import type { BatchOutcome } from "./batches.ts";
import { findPossibleConfirmation, findServersWithRange, type PossibleConfirmation } from "./initial-zxids.ts";
import { type Deletion, type Omission, toZxidRange, type WriteLedger } from "./write-ledger.ts";
import { mergeRanges, ZxidSet } from "./zxid-set.ts";

/** Consecutive writes with the same history. Lines are those that were passed to the ledger. */
export interface WriteOutcome {
  readonly range: ZxidRange;
  /** The newest leader lacks them, or no server has them. */
  readonly isLost: boolean;
  /** The leader that left them out or had them deleted. Otherwise the last leader. */
  readonly leader: number;
  readonly isCommitted: boolean;
  /** For writes from before the trace that are not known to be committed. */
  readonly mayBeConfirmed: PossibleConfirmation | undefined;
  /** Undefined for writes from before the trace. For committed writes, it is the proposal of the first. */
  readonly proposal: WriteLedger["proposals"][number] | undefined;
  /** The last leader that left them out. */
  readonly omission: Omission | undefined;
  /** The servers that had them when that leader was elected. */
  readonly holders: readonly number[];
  /** The servers that ever had them. */
  readonly had: readonly number[];
  /** The servers that have them at the end. */
  readonly left: readonly number[];
  /** Those of their zxids under which the newest leader has other writes. */
  readonly reused: readonly ZxidRange[];
  readonly deletions: readonly Deletion[];
  /** Only the wipes that came before the loss, of servers that did not get the writes again. */
  readonly wipes: WriteLedger["wipes"];
}

/** Covers every write that is lost, that a server deleted, or that was proposed and is not committed. */
export function findWriteOutcomes(ledger: WriteLedger): WriteOutcome[] {
  const outcomes: WriteOutcome[] = [];
  for (const ids of splitByHistory(ledger)) {
    const outcome = findOutcome(ids, ledger);
    if (!outcome) continue;
    const isOpen = outcome.proposal !== undefined && !outcome.isCommitted;
    if (!outcome.isLost && !isOpen && outcome.deletions.length === 0) continue;
    const before = outcomes.at(-1);
    if (before && before.range[1] + 1n === outcome.range[0] && historyKey(before) === historyKey(outcome))
      outcomes[outcomes.length - 1] = joinOutcomes(before, outcome);
    else outcomes.push(outcome);
  }
  return outcomes;
}

/** The zxids of the proposed writes, by outcome. A zxid that was used again occurs once for each use. */
export type ProposalOutcomes = Readonly<Record<BatchOutcome, readonly ZxidRange[]>>;

export function findProposalOutcomes({ proposals, current, disks, committed }: WriteLedger): ProposalOutcomes {
  const proposed = new ZxidSet(proposals.map(({ ids }) => ids));
  const kept = proposed.within(current.ranges).within([...disks.values()].flatMap(({ ranges }) => ranges));
  const lost = proposed.without(kept.ranges);
  return {
    committed: kept.within(committed.ranges).ranges.map(toZxidRange),
    open: kept.without(committed.ranges).ranges.map(toZxidRange),
    "committed-lost": lost.within(committed.ranges).ranges.map(toZxidRange),
    lost: lost.without(committed.ranges).ranges.map(toZxidRange),
  };
}

/** Returns ranges of ids. Every set of the ledger has either all of a range or none of it. */
function splitByHistory(ledger: WriteLedger): ZxidRange[] {
  const { omissions, deletions, wipes, proposals, committed, current, disks, everHad, atFirst } = ledger;
  const uncommitted = proposals.map(({ ids }) => ids).filter((ids) => !committed.has(ids));
  const affected = [...uncommitted, ...[...omissions, ...deletions, ...wipes].flatMap(({ ids }) => ids.ranges)];
  const copies = [disks, everHad, atFirst, ...omissions.map((one) => one.copies)].flatMap((sets) => [...sets.values()]);
  const all = [...affected, ...[committed, current, ...copies].flatMap(({ ranges }) => ranges)];
  const ends = [...new Set(all.flatMap(([first, last]) => [first - 1n, last]))].sort(compareZxids);
  const wanted = new ZxidSet(affected);
  return ends
    .slice(1)
    .map((last, at): ZxidRange => [(ends[at] ?? 0n) + 1n, last])
    .filter((ids) => wanted.has(ids));
}

/** Returns undefined for writes that were wiped in a run that never had a leader. */
function findOutcome(ids: ZxidRange, ledger: WriteLedger): WriteOutcome | undefined {
  const left = sortUnique(findServersWithRange(ledger.disks, ids));
  const isCommitted = ledger.committed.has(ids);
  const proposal = ledger.proposals.find(({ ids: [first, last] }) => first <= ids[0] && ids[0] <= last);
  const isCurrent = ledger.current.has(ids);
  const omission = isCurrent ? undefined : ledger.omissions.findLast((one) => one.ids.has(ids));
  const deletions = ledger.deletions.filter((one) => one.ids.has(ids));
  const leader = omission?.serving.event.sid ?? deletions.at(-1)?.leader ?? ledger.leader ?? proposal?.event.sid;
  if (leader === undefined) return undefined;
  const holders = omission ? findHolders(ids, omission, deletions) : left;
  const lostLine = omission?.serving.line ?? Number.POSITIVE_INFINITY;
  const atFirst = findServersWithRange(ledger.atFirst, ids);
  const isInDoubt = !isCommitted && !proposal;
  return {
    range: toZxidRange(ids),
    isLost: !isCurrent || left.length === 0,
    leader,
    isCommitted,
    mayBeConfirmed: isInDoubt ? findPossibleConfirmation(ledger.cluster, atFirst, ledger.wipes.length > 0) : undefined,
    proposal,
    omission,
    holders,
    had: sortUnique(findServersWithRange(ledger.everHad, ids)),
    left,
    reused: isCurrent ? [] : ledger.findCurrentZxids(ids),
    deletions,
    wipes: ledger.wipes.filter((one) => one.line < lostLine && one.ids.has(ids) && !holders.includes(one.sid)),
  };
}

/** A learner deletes its copy between the election and the moment when the leader starts serving. */
function findHolders(ids: ZxidRange, { copies, decide, serving }: Omission, deletions: readonly Deletion[]): number[] {
  const during = deletions.filter(({ line }) => line > (decide ?? serving).line && line < serving.line);
  return sortUnique([...findServersWithRange(copies, ids), ...sidsOf(during)]);
}

function joinOutcomes(first: WriteOutcome, next: WriteOutcome): WriteOutcome {
  return { ...first, range: [first.range[0], next.range[1]], reused: mergeRanges([...first.reused, ...next.reused]) };
}

function historyKey({ range: _, reused: __, proposal, omission, deletions, wipes, ...plain }: WriteOutcome): string {
  const removals = [...deletions, ...wipes].map(({ sid, line }) => [sid, line]);
  const origin = plain.isCommitted ? undefined : proposal?.line;
  return JSON.stringify([plain, origin, omission?.serving.line, removals]);
}
