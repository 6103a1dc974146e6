/** Formats votes and vote counts for English sentences. Tables use the shorter notation `(2, 8)` instead. */
import { formatSupport, list, plural } from "../../messages/grammar.en.ts";
import type { Support } from "../../trace/cluster/quorum.ts";

/** The values needed to describe a vote in a sentence, as in "S2 (zxid 8, epoch 1)". */
export interface VoteText {
  /** The sid of the proposed leader. Null for an observer's empty vote. */
  readonly sid: number | null;
  readonly zxid: string;
  /** The vote's peerEpoch. Undefined if the notation omits epochs. */
  readonly epoch: number | undefined;
  /** The vote as a table shows it, such as "(2, 8)". */
  readonly pair: string;
}

const labelData = ({ zxid, epoch }: VoteText) => `zxid ${zxid}${epoch === undefined ? "" : `, epoch ${epoch}`}`;

/**
 * Names the server that a vote proposes: "S2 (zxid 8)" or "S2 (zxid 8, epoch 1)".
 *
 * @param voters the sids of the servers that cast the vote. For a single server voting for itself, the result is
 *   "itself (zxid 8)".
 */
export function formatCandidate(vote: VoteText, voters: readonly number[] = []): string {
  if (vote.sid === null) return "no server";
  return `${voters.length === 1 && voters[0] === vote.sid ? "itself" : `S${vote.sid}`} (${labelData(vote)})`;
}

/** Formats a vote with a label before each number: "(sid 2, zxid 8)". */
export function formatLabelledVote(vote: VoteText): string {
  return `(sid ${vote.sid}, ${labelData(vote)})`;
}

/** Lists votes in table notation, with one label for all of them: "(sid, zxid) = (1, 8) and (2, 8)". */
export function formatLabelledPairs(votes: readonly VoteText[]): string {
  return `(sid, zxid${votes[0]?.epoch === undefined ? "" : ", epoch"}) = ${list(votes.map(({ pair }) => pair))}`;
}

/** Formats a candidate's support: "3 of 5", "3 votes", or "a majority in 2 of 3 server groups". */
export function supportText(support: Support): string {
  const { have, of: total, unit } = support;
  return unit === "groups" ? `a majority in ${have} of ${plural(total, "server group")}` : formatSupport(support);
}

/** Formats the size of a quorum: "3" (votes), or "2 groups". */
export function quorumText({ need, unit }: Support): string {
  return unit === "groups" ? plural(need, "group") : String(need);
}
