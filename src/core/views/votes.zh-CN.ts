import { list } from "../messages/grammar.zh-CN.ts";
import type { VoteText } from "./votes.en.ts";

const labelData = ({ zxid, epoch }: VoteText) => `zxid ${zxid}${epoch === undefined ? "" : `，epoch ${epoch}`}`;

export function formatCandidate(vote: VoteText): string {
  return vote.sid === null ? "空票" : `S${vote.sid}（${labelData(vote)}）`;
}

/** For use after a verb such as 「投」, with a leading space if one is needed. */
export function votedFor(vote: VoteText, voters: readonly number[] = []): string {
  if (vote.sid === null) return formatCandidate(vote);
  return voters.length === 1 && voters[0] === vote.sid ? `自己（${labelData(vote)}）` : ` ${formatCandidate(vote)}`;
}

export function formatLabelledVote(vote: VoteText): string {
  return `（sid ${vote.sid}，${labelData(vote)}）`;
}

export function formatLabelledPairs(votes: readonly VoteText[]): string {
  return `(sid, zxid${votes[0]?.epoch === undefined ? "" : ", epoch"}) = ${list(votes.map(({ pair }) => pair))}`;
}
