/** Formats votes for Chinese sentences. Tables use the shorter notation `(2, 8)` instead. */
import { list } from "../../messages/grammar.zh-CN.ts";
import type { VoteText } from "./votes.en.ts";

const labelData = ({ zxid, epoch }: VoteText) => `zxid ${zxid}${epoch === undefined ? "" : `，epoch ${epoch}`}`;

/** Names the server that a vote proposes: 「S2（zxid 8）」 or 「S2（zxid 8，epoch 1）」. */
export function formatCandidate(vote: VoteText): string {
  return vote.sid === null ? "空票" : `S${vote.sid}（${labelData(vote)}）`;
}

/**
 * Names a candidate after a Chinese verb such as 「投」, with a leading space if one is needed.
 *
 * @param voters the sids of the servers that cast the vote. For a single server voting for itself, the result is
 *   「自己（zxid 8）」.
 */
export function votedFor(vote: VoteText, voters: readonly number[] = []): string {
  if (vote.sid === null) return formatCandidate(vote);
  return voters.length === 1 && voters[0] === vote.sid ? `自己（${labelData(vote)}）` : ` ${formatCandidate(vote)}`;
}

/** Formats a vote with a label before each number: 「（sid 2，zxid 8）」. */
export function formatLabelledVote(vote: VoteText): string {
  return `（sid ${vote.sid}，${labelData(vote)}）`;
}

/** Lists votes in table notation, with one label for all of them: 「(sid, zxid) = (1, 8)、(2, 8)」. */
export function formatLabelledPairs(votes: readonly VoteText[]): string {
  return `(sid, zxid${votes[0]?.epoch === undefined ? "" : ", epoch"}) = ${list(votes.map(({ pair }) => pair))}`;
}
