import type { ZxidRange } from "../../../trace/format/events.ts";
import { groupBy, sidsOf, sortUnique } from "../../../trace/lists.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { epochOf, isEpochStart } from "../../../zxid.ts";
import type { Fate } from "../../explain/facts.ts";
import { TransactionTracker } from "../../explain/transaction-tracker.ts";
import { toValidRanges } from "../../rounds/zxid-set.ts";
import { timelineOf } from "../../timeline/timeline.ts";
import type { Wording } from "../notation.ts";
import { formatElectionTableZxid } from "../notation.ts";
import { findLastWonElection } from "./passed-over.ts";

export function describeWrites(view: ZooKeeperView, context: Wording): string[] {
  return [
    ...describeFailedStarts(view, context),
    ...describeWriteOutcomes(view, context),
    ...describeWinnerAfterWrite(view, context),
    ...describeWritesLeftInTree(view, context),
    ...describeCatchUps(view, context),
  ];
}

function describeFailedStarts(view: ZooKeeperView, { words, notation }: Wording): string[] {
  const unable = new Map<number, string>();
  for (const { event } of view.ofType("state")) {
    const { sid, reason, zxid = 0n } = event;
    if (reason === "epoch-behind")
      unable.set(sid, words.cannotStart(sid, formatElectionTableZxid(zxid, { ...notation, split: true })));
  }
  return [...unable.values()];
}

function describeWriteOutcomes(view: ZooKeeperView, context: Wording): string[] {
  const { words } = context;
  const tracker = new TransactionTracker(view.trace.header);
  view.trace.events.forEach((event, index) => {
    tracker.add(event, view.lineOf(index));
  });
  const fates = tracker.fates();
  return [...describeSnapshotZxids(tracker, context), ...fates.flatMap(fateText)];

  function fateText(fate: Fate): string[] {
    const { kind, range, leader, sids, dropped, left, had = left, inTree } = fate;
    const what = rangeText([range], context);
    switch (kind) {
      case "lost":
        if (left.length > 0) return [words.lost(what, had, findWhyMaybeConfirmed(fate, view))];
        return inTree ? [] : [words.deleted(what, dropped, findWhyMaybeConfirmed(fate, view))];
      case "undone":
        return [words.undone(what, leader, left)];
      case "survived":
        return [words.survived(what, leader, sids)];
      case "open":
        return [words.open(what, sids)];
      case "committed-lost":
        return [words.committedLost(what, sids)];
      case "kept":
        return shouldMentionSurvivingWrites(fates, view) ? [words.kept] : [];
    }
  }
}

/** The evidence that a lost write was confirmed to a client before the trace began, if any. */
function findWhyMaybeConfirmed({ mayBeConfirmed: why, had = [], sids }: Fate, { trace }: ZooKeeperView) {
  const empty = trace.header.cluster.servers.filter(({ role, zxid }) => role === "participant" && zxid === 0n);
  return why && { why, empty: sidsOf(empty), isOddStart: had.length === sids.length };
}

/** Describes writes that stay in a server's memory after its log was truncated (ZOOKEEPER-1549). */
function describeWritesLeftInTree(view: ZooKeeperView, context: Wording): string[] {
  const last = new Map<number, { readonly sid: number; readonly sender: number | undefined; ranges: ZxidRange[] }>();
  for (const { event } of view.ofType("phase")) {
    const { sid, detail } = event;
    const ranges = toValidRanges(detail.inTree);
    const isSnapshot = detail.mode === "SNAP";
    if (isSnapshot) last.delete(sid);
    if (ranges.length > 0) last.set(sid, { sid, sender: isSnapshot ? detail.leader : undefined, ranges });
  }
  return groupBy([...last.values()], ({ sender, ranges }) => `${sender} ${ranges.join(" ")}`).map((same) => {
    const [{ sender, ranges }] = same;
    const what = rangeText(ranges, context);
    const sids = sidsOf(same);
    return sender === undefined ? context.words.staysInTree(what, sids) : context.words.comesBack(what, sender, sids);
  });
}

/** No write has a zxid such as 2:0: the server got it with a snapshot. */
function describeSnapshotZxids({ facts }: TransactionTracker, { words, notation }: Wording): string[] {
  const votes = facts.flatMap(({ fact }) => (fact.kind === "snapshot-vote" ? [fact] : []));
  const last = votes.filter(({ zxid }) => zxid === votes.at(-1)?.zxid);
  const [first] = last;
  if (!first || !notation.split) return [];
  return [
    words.fromSnapshot(
      formatElectionTableZxid(first.zxid, notation),
      [...new Set(last.map(({ sid }) => sid))],
      first.leader,
    ),
  ];
}

/** If the winning zxid marks the start of an epoch, says who would have won after one more write. */
function describeWinnerAfterWrite(view: ZooKeeperView, { words }: Wording): string[] {
  const won = findLastWonElection(timelineOf(view));
  const elected = won && { ...won.event, index: won.index };
  if (!elected || view.trace.header.source === "log" || !isEpochStart(elected.vote.zxid)) return [];
  const heard = view.trace.header.cluster.servers.filter(({ sid, role, weight }) => {
    const { presence, reaches } = view.servers.of(sid, elected.index) ?? {};
    return role === "participant" && weight !== 0 && presence === "up" && (reaches?.includes(elected.sid) ?? true);
  });
  const wins = Math.max(...sidsOf(heard));
  return [words.afterAnyWrite(epochOf(elected.vote.zxid), wins, wins === elected.sid)];
}

function shouldMentionSurvivingWrites(fates: readonly Fate[], { steps }: ZooKeeperView): boolean {
  return fates.length === 1 && steps.some(({ step }) => step?.action["write"] !== undefined);
}

function describeCatchUps(view: ZooKeeperView, { words, notation }: Wording): string[] {
  const crashes = view.ofType("state").flatMap(({ event }) => (event.zxid === undefined ? [] : [event]));
  const learned = view.ofType("phase").flatMap(({ event }) => {
    const { sid, t, phase, detail } = event;
    const received = toValidRanges(detail.received);
    if (phase !== "synchronization" || detail.leader === sid || received.length === 0) return [];
    // The follower may have crashed before it saved the writes.
    const crash = crashes.find((other) => other.sid === sid && other.t >= t);
    if (crash && received.some(([, last]) => last > (crash.zxid ?? 0n))) return [];
    return [{ sid, leader: detail.leader, isSnapshot: detail.mode === "SNAP", received }];
  });
  const last = learned.filter(({ leader }) => leader === learned.at(-1)?.leader);
  const groups = groupBy(last, ({ isSnapshot, received }) => `${isSnapshot} ${received}`);
  const [first] = last;
  if (first && groups.length > maxCatchUpSentences) {
    const counts = last.map(({ received }) => countOf(received));
    return [words.sendsAll(first.leader, sortUnique(new Set(sidsOf(last))), Math.max(...counts))];
  }
  return groups.map((same) => {
    const [{ leader, received, isSnapshot }] = same;
    return words.sends(leader, sidsOf(same), rangeText(received, { words, notation }), isSnapshot);
  });
}

const maxCatchUpSentences = 2;

function countOf(ranges: readonly ZxidRange[]): number {
  return Number(ranges.reduce((sum, [first, last]) => sum + last - first + 1n, 0n));
}

function rangeText(ranges: readonly ZxidRange[], { words, notation }: Wording) {
  const texts = ranges.flatMap(([first, last]) => {
    const [from, to] = [formatElectionTableZxid(first, notation), formatElectionTableZxid(last, notation)];
    if (first === last) return [from];
    return last === first + 1n ? [from, to] : [words.range(from, to)];
  });
  return { text: words.and(texts), count: countOf(ranges) };
}
