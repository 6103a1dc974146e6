/** Votes and vote counts in sentences. Tables use the shorter notation `(2, 8)`. */
import { formatSupport, list, plural } from "../messages/grammar.en.ts";
import type { ShownSupport, Support } from "../trace/cluster/quorum.ts";

export interface VoteText {
  /** Null for an observer's empty vote. */
  readonly sid: number | null;
  readonly zxid: string;
  /** Undefined if the notation omits epochs. */
  readonly epoch: number | undefined;
  /** The vote as a table shows it, such as "(2, 8)". */
  readonly pair: string;
}

const labelData = ({ zxid, epoch }: VoteText) => `zxid ${zxid}${epoch === undefined ? "" : `, epoch ${epoch}`}`;

/** "S2 (zxid 8)", or "itself (zxid 8)" if the only voter is the candidate. */
export function formatCandidate(vote: VoteText, voters: readonly number[] = []): string {
  if (vote.sid === null) return "no server";
  return `${voters.length === 1 && voters[0] === vote.sid ? "itself" : `S${vote.sid}`} (${labelData(vote)})`;
}

/** "(sid 2, zxid 8)" */
export function formatLabelledVote(vote: VoteText): string {
  return `(sid ${vote.sid}, ${labelData(vote)})`;
}

/** "(sid, zxid) = (1, 8) and (2, 8)" */
export function formatLabelledPairs(votes: readonly VoteText[]): string {
  return `(sid, zxid${votes[0]?.epoch === undefined ? "" : ", epoch"}) = ${list(votes.map(({ pair }) => pair))}`;
}

/** "3 of 5", "3 votes", or "a majority in 2 of 3 server groups" */
export function supportText(support: ShownSupport): string {
  const { have, of: total, unit } = support;
  if (unit === "groups" && total === 1) return `${have === 1 ? "" : "no "}more than half of the weight`;
  return unit === "groups" ? `a majority in ${have} of ${plural(total, "server group")}` : formatSupport(support);
}

/** "3 of 5 votes", "a majority in 2 of 3 server groups", or "3 votes" if the total is unknown. */
export function votesOf(support: Support): string {
  return `${supportText(support)}${support.unit === "votes" && !support.guessed ? " votes" : ""}`;
}

/** "3", or "2 groups" */
export function quorumText({ need, unit }: Support): string {
  return unit === "groups" ? plural(need, "group") : String(need);
}
