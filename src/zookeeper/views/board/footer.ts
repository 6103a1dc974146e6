/** What stands below the board: why votes changed, what became of the writes, and how long nobody served. */

import type { BoardWords } from "../../../locales/en/board.ts";
import type { Block } from "../../../render/blocks.ts";
import { sidsOf } from "../../../trace/cluster/sids.ts";
import type { Vote, VoteEvent } from "../../../trace/format/events.ts";
import type { TraceView } from "../../../trace/view/trace-view.ts";
import { type Notation, zxidText } from "../common/notation.ts";
import { serviceOf } from "../common/outage-text.ts";
import { isJoining } from "./elections.ts";
import { unexpectedText } from "./expected-winner.ts";
import type { Chapter } from "./frames.ts";
import { outcomeText } from "./header.ts";
import { type Reason, reasonsOf } from "./reasons.ts";
import { writesTexts } from "./write-notes.ts";

interface Context {
  readonly words: BoardWords;
  readonly notation: Notation;
}

export function reasonBlocks(chapters: readonly Chapter[], { words, notation }: Context): Block[] {
  return reasonsOf(chapters).map(({ rule, sids, to, votes, held, always }, at): Block => {
    const sign = votes && signOf(rule, votes, notation);
    const text = always ? words.always(rule, held) : words.reason(rule, sids, to, sign, held);
    return { kind: "entry", label: at === 0 ? words.changed : "", text };
  });
}

export function signOf(
  rule: Reason["rule"],
  [better, worse]: readonly [Vote, Vote],
  notation: Notation,
): string | undefined {
  switch (rule) {
    case "peerEpoch":
      return `epoch ${better.peerEpoch} > ${worse.peerEpoch}`;
    case "zxid":
      return `zxid ${zxidText(better.zxid, notation)} > ${zxidText(worse.zxid, notation)}`;
    case "sid":
      return `sid ${better.leader} > ${worse.leader}`;
    case "restart":
      return undefined;
  }
}

/** @param before up to where the chapters begin, unless they begin the story: what held there is not told again */
export function belowBlocks(
  view: TraceView,
  chapters: readonly Chapter[],
  context: Context,
  before?: TraceView,
): Block[] {
  const { words } = context;
  const rows = chapters.reduce((sum, { frames }) => sum + frames.length, 0);
  const known = new Set(before && [unexpectedText(before, context), ...writesTexts(before, context)]);
  const texts = [
    nothingText(view, words),
    unexpectedText(view, context),
    ...newerElectionTexts(chapters, words),
    ...repetitionTexts(chapters, words),
    ...writesTexts(view, context),
    // Of a long board the terminal shows only the end: there the result stands once more.
    rows > manyRows ? words.ends(outcomeText(view, chapters, words)) : undefined,
    serviceText(view, words, before),
  ];
  return texts.flatMap((text): Block[] => (text === undefined || known.has(text) ? [] : [{ kind: "line", text }]));
}

const manyRows = 12;

/** There is a leader in a simulation, and nothing happens to it: what shows an election. */
export function nothingText({ trace: { events, header } }: TraceView, words: BoardWords): string | undefined {
  const { leader } = header.cluster;
  if (header.source === "log" || events.length > 0 || leader == null) return undefined;
  return words.nothingHappens(leader);
}

/** Steps that come to no end: what goes round in them. */
export function repetitionTexts(chapters: readonly Chapter[], words: BoardWords): string[] {
  return chapters.flatMap(({ repetition }) => (repetition ? [words.repeats(repetition.ms, repetition.choices)] : []));
}

/** For how long nobody could write; whether they can again. */
function serviceText({ trace }: TraceView, words: BoardWords, before: TraceView | undefined): string | undefined {
  const { outages, isLost } = serviceOf(trace);
  if (isLost) return before ? words.noServiceNow : words.noServiceAnyMore;
  const own = outages.slice(before && serviceOf(before.trace).outages.length);
  return own.length === 0 ? undefined : words.noService(own);
}

/** Servers that began again because another was in a newer election: what a reader takes for a vote that wins by it. */
export function newerElectionTexts(chapters: readonly Chapter[], words: BoardWords): string[] {
  return chapters.flatMap(({ elections }) =>
    elections.flatMap((election) => {
      if (isJoining(election)) return [];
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
