import type { TableMessages } from "../../../locales/index.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { ZooKeeperView } from "../../../trace/view/typed-zookeeper-trace.ts";
import { counterOf, epochOf, pairZxid } from "../../../zxid.ts";
import type { Section } from "../../rounds/round-log-types.ts";
import { rangeOf, toValidRanges } from "../../rounds/zxid-set.ts";

/** How votes and zxids are written. Each view uses the shortest form that is unambiguous for what it shows. */
interface Notation {
  /** True if zxids are written as epoch:counter, such as `1:8`, instead of as one number. */
  readonly split: boolean;
  /**
   * True if every vote is written with its peerEpoch, as in `(2, 8, e1)`. Used if the votes have different peerEpochs.
   */
  readonly withEpoch: boolean;
}

/**
 * How votes and zxids are written in the default election table. A zxid's epoch is shown only if the counters alone
 * would suggest the wrong order.
 */
export type BoardNotation = Notation;

/** Formats a zxid as `8`, or as `1:8` for counter 8 of epoch 1. */
export function formatRoundZxid(zxid: bigint, { split }: Pick<Notation, "split">): string {
  return split ? pairZxid(zxid) : String(zxid);
}

/** Formats a zxid as epoch:counter (`1:8`) if `notation.split` is set, and otherwise as just its counter (`8`). */
export function formatBoardZxid(zxid: bigint, notation: BoardNotation): string {
  return formatRoundZxid(notation.split ? zxid : BigInt(counterOf(zxid)), notation);
}

export function formatBoardVote(vote: Vote, notation: BoardNotation): string {
  return formatVote(vote, formatBoardZxid(vote.zxid, notation), notation);
}

/** Formats a vote as `(sid, zxid)` for the round-by-round tables. An observer's empty vote is written as `noVote`. */
export function formatRoundVote(vote: Vote, notation: RoundNotation, noVote: string): string {
  return vote.leader === null ? noVote : formatVote(vote, formatRoundZxid(vote.zxid, notation), notation);
}

/** Formats a vote as `(sid, zxid)`, the form used in most articles about ZooKeeper, adding the epoch if needed. */
function formatVote({ leader, peerEpoch }: Vote, zxid: string, { withEpoch }: Notation): string {
  return `(${leader}, ${zxid}${withEpoch ? `, e${peerEpoch}` : ""})`;
}

/**
 * Chooses whether the election table and its notes write zxids and votes with their epochs. It also considers writes
 * that only the notes mention.
 *
 * @param rows the votes in each row of the table
 */
export function chooseBoardNotation(view: ZooKeeperView, rows: readonly (readonly Vote[])[]): BoardNotation {
  return {
    split: needsEpochs([...rows.flat().map(({ zxid }) => zxid), ...writesIn(view)]),
    withEpoch: rows.some((votes) => new Set(votes.map(({ peerEpoch }) => peerEpoch)).size > 1),
  };
}

/**
 * Returns each server's initial zxid, and the first and last zxid of every range that is later written, sent or
 * discarded.
 */
function writesIn(view: ZooKeeperView): bigint[] {
  const written = [...view.ofType("propose"), ...view.ofType("logged")].map(({ event }) => {
    const { zxid, count } = event;
    return rangeOf(zxid, count);
  });
  const moved = view.ofType("phase").flatMap(({ event }) => {
    const { received, discarded, inTree } = event.detail;
    return [received, discarded, inTree].flatMap(toValidRanges);
  });
  return [...view.trace.header.cluster.servers.map(({ zxid }) => zxid), ...[...written, ...moved].flat()];
}

/**
 * Checks whether these zxids must be shown with their epochs. That is the case if the counters alone would mislead: 2:1
 * is newer than 1:8, but 1 is less than 8.
 */
export function needsEpochs(zxids: readonly bigint[]): boolean {
  const sorted = [...new Set(zxids)].sort((a, b) => (a < b ? -1 : 1));
  return sorted.some((zxid, at) => {
    const before = sorted[at - 1];
    return before !== undefined && counterOf(before) >= counterOf(zxid);
  });
}

/**
 * How votes and zxids are written in one election's round-by-round tables. Zxids show their epoch if any zxid has one.
 */
export interface RoundNotation extends Notation {
  /** The epoch that all votes share; undefined if they differ. */
  readonly epoch: number | undefined;
  /**
   * True if the votes have a peerEpoch, but their zxids are plain counters with epoch 0. Many articles write votes this
   * way.
   */
  readonly short: boolean;
}

export function chooseSectionNotation(section: Section): RoundNotation {
  // Collect the votes that determine whether epochs must be printed. Skip votes that are never compared: those from
  // older elections, or from servers that have already chosen a leader.
  const votes = section.rounds.flatMap((round) =>
    round.rows.flatMap((row) => [
      row.held,
      row.holds,
      ...row.heard.map(({ event }) => (event.state === "LOOKING" && event.outcome !== "replied" ? event.vote : null)),
    ]),
  );
  // Without voting rounds, use the current votes of the LOOKING servers, because the text mentions those votes.
  return chooseVoteNotation(section.rounds.length > 0 ? votes : section.proposals.map(({ vote }) => vote));
}

/**
 * Chooses how these votes are written: with or without peerEpoch, and with zxids as epoch:counter or as plain numbers.
 * `null` and the empty votes of observers are ignored.
 */
export function chooseVoteNotation(votes: readonly (Vote | null)[]): RoundNotation {
  const known = votes.filter((vote): vote is Vote => vote !== null && vote.leader !== null);
  const epochs = new Set(known.map((vote) => vote.peerEpoch));
  const [epoch] = epochs;
  const split = known.some((vote) => epochOf(vote.zxid) > 0);
  return {
    withEpoch: epochs.size > 1,
    epoch: epochs.size === 1 ? epoch : undefined,
    split,
    short: !split && known.some((vote) => vote.peerEpoch > 0 && vote.zxid > 0n),
  };
}

/** Builds the legend that explains how votes are written, such as "Votes are (sid, zxid); every epoch is 1." */
export function describeNotation(notation: RoundNotation, messages: TableMessages): string {
  const parts = [messages.notation.votes(notation.withEpoch)];
  if (notation.epoch !== undefined) parts.push(messages.notation.everyEpoch(notation.epoch));
  if (notation.split) parts.push(messages.notation.splitZxid);
  if (notation.short) parts.push(messages.notation.shortZxid);
  return messages.legend(parts);
}
