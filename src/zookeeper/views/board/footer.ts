/** What stands below the board: why votes changed, what became of the writes, and how long nobody served. */

import type { BoardMessages } from "../../../locales/en/board.ts";
import type { Block } from "../../../render/blocks.ts";
import { maxRowsWithoutRepeat } from "../../../render/board-heading.ts";
import { sidsOf } from "../../../trace/cluster/sids.ts";
import type { Vote, VoteEvent } from "../../../trace/format/events.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import { timelineOf } from "../../timeline/timeline.ts";
import { type BoardNotation, formatBoardZxid } from "../common/notation.ts";
import { isJoinOnly } from "./elections.ts";
import { describeUnexpectedWinner } from "./expected-winner.ts";
import type { Chapter } from "./frames.ts";
import { describeOutcome } from "./header.ts";
import { findVoteChangeReasons, type VoteChangeReason } from "./reasons.ts";
import { describeWrites } from "./write-notes.ts";

interface Context {
  readonly words: BoardMessages;
  readonly notation: BoardNotation;
}

export function renderVoteReasons(chapters: readonly Chapter[], { words, notation }: Context): Block[] {
  return findVoteChangeReasons(chapters).map(({ rule, sids, to, votes, held, always }, at): Block => {
    const sign = votes && formatVoteComparison(rule, votes, notation);
    const text = always ? words.always(rule, held) : words.reason(rule, sids, to, sign, held);
    return { kind: "entry", label: at === 0 ? words.changed : "", text };
  });
}

export function formatVoteComparison(
  rule: VoteChangeReason["rule"],
  [better, worse]: readonly [Vote, Vote],
  notation: BoardNotation,
): string | undefined {
  switch (rule) {
    case "peerEpoch":
      return `epoch ${better.peerEpoch} > ${worse.peerEpoch}`;
    case "zxid":
      return `zxid ${formatBoardZxid(better.zxid, notation)} > ${formatBoardZxid(worse.zxid, notation)}`;
    case "sid":
      return `sid ${better.leader} > ${worse.leader}`;
    case "restart":
      return undefined;
  }
}

/** @param before up to where the chapters begin, unless they begin the story: what held there is not told again */
export function renderFooter(
  view: ZooKeeperView,
  chapters: readonly Chapter[],
  context: Context,
  before?: ZooKeeperView,
): Block[] {
  const { words } = context;
  const rows = chapters.reduce((sum, { frames }) => sum + frames.length, 0);
  const known = new Set(before && [describeUnexpectedWinner(before, context), ...describeWrites(before, context)]);
  const texts = [
    describeIdleCluster(view, words),
    describeUnexpectedWinner(view, context),
    ...describeNewerElections(chapters, words),
    ...describeRepetitions(chapters, words),
    ...describeWrites(view, context),
    // Of a long board the terminal shows only the end: there the result stands once more.
    rows > maxRowsWithoutRepeat ? words.ends(describeOutcome(view, chapters, words)) : undefined,
    serviceText(view, words, before),
  ];
  return texts.flatMap((text): Block[] => (text === undefined || known.has(text) ? [] : [{ kind: "line", text }]));
}

/** There is a leader in a simulation, and nothing happens to it: what shows an election. */
export function describeIdleCluster(
  { trace: { events, header } }: ZooKeeperView,
  words: BoardMessages,
): string | undefined {
  const { leader } = header.cluster;
  if (header.source === "log" || events.length > 0 || leader == null) return undefined;
  return words.nothingHappens(leader);
}

/** Steps that come to no end: what goes round in them. */
export function describeRepetitions(chapters: readonly Chapter[], words: BoardMessages): string[] {
  return chapters.flatMap(({ repetition }) => (repetition ? [words.repeats(repetition.ms, repetition.choices)] : []));
}

/** For how long nobody could write; whether they can again. */
function serviceText(view: ZooKeeperView, words: BoardMessages, before: ZooKeeperView | undefined): string | undefined {
  const { outages, isLost } = timelineOf(view).service;
  if (isLost) return before ? words.noServiceNow : words.noServiceAnyMore;
  const own = outages.slice(before && timelineOf(before).service.outages.length);
  return own.length === 0 ? undefined : words.noService(own);
}

/** Servers that began again because another was in a newer election: what a reader takes for a vote that wins by it. */
export function describeNewerElections(chapters: readonly Chapter[], words: BoardMessages): string[] {
  return chapters.flatMap(({ elections }) =>
    elections.flatMap((election) => {
      if (isJoinOnly(election)) return [];
      const began = election.votes.flatMap(({ event }) => (isBegunAgain(event) ? [event] : []));
      const epoch = began[0]?.electionEpoch;
      const sids = sidsOf(began);
      const begunIn = [...election.looking].find(([, { event }]) => event.electionEpoch === epoch);
      // Or one that has been looking since before, where only one has.
      const still = [...election.stillLooking].filter((sid) => !sids.includes(sid));
      const there = begunIn?.[0] ?? (still.length === 1 ? still[0] : undefined);
      return epoch === undefined ? [] : [words.newerElection(sids, epoch, there)];
    }),
  );
}

function isBegunAgain({ by }: VoteEvent): boolean {
  return by === "electionEpoch";
}
