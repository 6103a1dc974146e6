import type { TableMessages } from "../../../locales/index.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { epochOf, pairZxid } from "../../../zxid.ts";
import type { Section } from "../../rounds/model.ts";

/** How votes are written in one section: as short as what differs there allows. */
export interface RoundNotation {
  /** Epochs differ, so every vote shows its own. */
  readonly epochShown: boolean;
  /** The epoch of all votes, when it is one. */
  readonly epoch: number | undefined;
  /** Some zxid has an epoch in its upper half: zxids are written epoch:counter. */
  readonly split: boolean;
  /** There are transactions and an epoch, but no zxid has it: they are numbered from 1, as articles do. */
  readonly short: boolean;
}

export function chooseSectionNotation(section: Section): RoundNotation {
  // Reports of servers that have decided, and votes of older elections, are not compared with the others.
  const votes = section.rounds.flatMap((round) =>
    round.rows.flatMap((row) => [
      row.held,
      row.holds,
      ...row.heard.map(({ event }) => (event.state === "LOOKING" && event.outcome !== "replied" ? event.vote : null)),
    ]),
  );
  // Where no votes are shown, those that servers still hold are named in a sentence.
  return chooseVoteNotation(section.rounds.length > 0 ? votes : section.proposals.map(({ vote }) => vote));
}

/** How these votes are written together; `null` and votes of observers say nothing. */
export function chooseVoteNotation(votes: readonly (Vote | null)[]): RoundNotation {
  const known = votes.filter((vote): vote is Vote => vote !== null && vote.leader !== null);
  const epochs = new Set(known.map((vote) => vote.peerEpoch));
  const [epoch] = epochs;
  const split = known.some((vote) => epochOf(vote.zxid) > 0);
  return {
    epochShown: epochs.size > 1,
    epoch: epochs.size === 1 ? epoch : undefined,
    split,
    short: !split && known.some((vote) => vote.peerEpoch > 0 && vote.zxid > 0n),
  };
}

/** A zxid as it is written in that section: `8`, or `1:8` for counter 8 of epoch 1. */
export function formatRoundZxid(zxid: bigint, { split }: { readonly split: boolean }): string {
  return split ? pairZxid(zxid) : String(zxid);
}

/** A vote as the articles write it, (sid, zxid), with its epoch where epochs differ. */
export function formatRoundVote(vote: Vote, notation: RoundNotation, noVote: string): string {
  if (vote.leader === null) return noVote;
  const epoch = notation.epochShown ? `, e${vote.peerEpoch}` : "";
  return `(${vote.leader}, ${formatRoundZxid(vote.zxid, notation)}${epoch})`;
}

/** "Votes are (sid, zxid); every epoch is 1." */
export function describeNotation(notation: RoundNotation, messages: TableMessages): string {
  const parts = [messages.notation.votes(notation.epochShown)];
  if (notation.epoch !== undefined) parts.push(messages.notation.everyEpoch(notation.epoch));
  if (notation.split) parts.push(messages.notation.splitZxid);
  if (notation.short) parts.push(messages.notation.shortZxid);
  return messages.legend(parts);
}
