import type { TableMessages } from "../../../messages/translations.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { ZooKeeperView } from "../../../trace/query/zookeeper-trace-type.ts";
import { counterOf, epochOf, pairZxid } from "../../../zxid.ts";
import type { Section } from "../../rounds/voting-round-types.ts";
import { rangeOf, toValidRanges } from "../../rounds/zxid-set.ts";
import type { VoteText } from "../votes.en.ts";

/** How votes and zxids are written: with or without their epochs. */
interface Notation {
  /** True if zxids are written as epoch:counter, such as `1:8`, instead of as one number. */
  readonly split: boolean;
  /**
   * True if every vote is written with its peerEpoch, as in `(2, 8, e1)`. Used if the votes have different peerEpochs.
   */
  readonly withEpoch: boolean;
}

/**
 * The format of votes and zxids in the election table. A zxid such as `1:8` (epoch:counter) is normally shortened to
 * `8`. The epoch is kept if the counters alone would suggest the wrong order, as with `1:8` and `2:1`.
 */
export type ElectionTableNotation = Notation;

/** Formats a zxid as `8`, or as `1:8` for counter 8 of epoch 1. */
export function formatRoundZxid(zxid: bigint, { split }: Pick<Notation, "split">): string {
  return split ? pairZxid(zxid) : String(zxid);
}

/** Formats a zxid as epoch:counter (`1:8`) if `notation.split` is set, and otherwise as just its counter (`8`). */
export function formatElectionTableZxid(zxid: bigint, notation: ElectionTableNotation): string {
  return formatRoundZxid(notation.split ? zxid : BigInt(counterOf(zxid)), notation);
}

export function formatElectionTableVote(vote: Vote, notation: ElectionTableNotation): string {
  return formatVote(vote, formatElectionTableZxid(vote.zxid, notation), notation);
}

/** Formats a vote as `(sid, zxid)` for the round-by-round tables. An observer's empty vote is written as `noVote`. */
export function formatRoundVote(vote: Vote, notation: RoundNotation, noVote: string): string {
  return vote.leader === null ? noVote : formatVote(vote, formatRoundZxid(vote.zxid, notation), notation);
}

/** Prepares a vote for a sentence, such as "S1 votes for S2 (zxid 8)". The zxid is written as in the election table. */
export function toElectionTableVoteText(vote: Vote, notation: ElectionTableNotation): VoteText {
  return toVoteText(vote, formatElectionTableZxid(vote.zxid, notation), notation);
}

/**
 * Converts a vote to the values that a sentence prints, as in "S2 (zxid 8)". The zxid is formatted with
 * `formatRoundZxid`. A null vote becomes a vote for no server.
 */
export function toRoundVoteText(vote: Vote | null, notation: RoundNotation): VoteText {
  const cast = vote ?? { leader: null, zxid: 0n, peerEpoch: 0 };
  return toVoteText(cast, formatRoundZxid(cast.zxid, notation), notation);
}

function toVoteText(vote: Vote, zxid: string, notation: Notation): VoteText {
  const epoch = notation.withEpoch ? vote.peerEpoch : undefined;
  return { sid: vote.leader, zxid, epoch, pair: formatVote(vote, zxid, notation) };
}

/**
 * Formats a vote as `(2, 8)`, which is (sid, zxid) as in most ZooKeeper articles, or with its epoch as `(2, 8, e1)`.
 */
function formatVote({ leader, peerEpoch }: Vote, zxid: string, { withEpoch }: Notation): string {
  return `(${leader}, ${zxid}${withEpoch ? `, e${peerEpoch}` : ""})`;
}

/**
 * Chooses whether the election table, and the notes below it, write zxids and votes with their epochs.
 *
 * @param rows the votes in each row of the table
 */
export function chooseElectionTableNotation(
  view: ZooKeeperView,
  rows: readonly (readonly Vote[])[],
): ElectionTableNotation {
  return {
    split: needsEpochs([...rows.flat().map(({ zxid }) => zxid), ...writesIn(view)]),
    withEpoch: rows.some((votes) => new Set(votes.map(({ peerEpoch }) => peerEpoch)).size > 1),
  };
}

/**
 * Collects zxids from a trace: each server's initial zxid, and the zxids of writes that were proposed, copied or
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
 * Checks whether these zxids would be misleading without their epochs. Example: 2:1 is newer than 1:8, but 1 is less
 * than 8.
 */
export function needsEpochs(zxids: readonly bigint[]): boolean {
  const sorted = [...new Set(zxids)].sort((a, b) => (a < b ? -1 : 1));
  return sorted.some((zxid, at) => {
    const before = sorted[at - 1];
    return before !== undefined && counterOf(before) >= counterOf(zxid);
  });
}

/**
 * The format of votes and zxids in output that shows an election round by round, such as `--messages`. If any zxid has
 * an epoch above 0, all zxids are written as epoch:counter.
 */
export interface RoundNotation extends Notation {
  /** The peerEpoch of the votes, if it is the same in all of them. Otherwise undefined. */
  readonly epoch: number | undefined;
  /**
   * True if the scenario uses simplified zxids, as many articles do. For example, a vote in epoch 1 has zxid 8, where a
   * real server would have 1:8 (epoch:counter).
   */
  readonly short: boolean;
}

export function chooseSectionNotation(section: Section): RoundNotation {
  // Collect all votes that servers compared in this election. If one of their zxids has an epoch above 0, every zxid is
  // displayed as epoch:counter.
  const votes = section.rounds.flatMap((round) =>
    round.rows.flatMap((row) => [
      row.held,
      row.holds,
      ...row.heard.map(({ event }) => (event.state === "LOOKING" && event.outcome !== "replied" ? event.vote : null)),
    ]),
  );
  // Without voting rounds, `votes` is empty. The display format then depends on the current votes of the LOOKING
  // servers.
  return chooseVoteNotation(section.rounds.length > 0 ? votes : section.proposals.map(({ vote }) => vote));
}

/**
 * Chooses one display format for a set of votes: `(2, 8)`, or a longer form such as `(2, 1:8, e1)` if epochs matter.
 * Null entries and votes without a candidate do not affect the choice.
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

/**
 * Builds the legend that explains how votes are written, such as "A vote is written as (server id, zxid). All votes
 * have epoch 1."
 */
export function describeNotation(notation: RoundNotation, messages: TableMessages): string {
  const parts = [messages.notation.votes(notation.withEpoch)];
  if (notation.epoch !== undefined) parts.push(messages.notation.everyEpoch(notation.epoch));
  if (notation.split) parts.push(messages.notation.splitZxid);
  if (notation.short) parts.push(messages.notation.shortZxid);
  return messages.legend(parts);
}
