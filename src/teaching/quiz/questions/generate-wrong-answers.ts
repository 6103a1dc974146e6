import { isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { IncomingVote, Mistake, VoteQuestion } from "./question-types.ts";

type Voter = Pick<VoteQuestion, "holds" | "electionEpoch" | "hasQuorum" | "heard">;

type Wins = (heard: Vote, held: Vote) => boolean;

export const winsBySid: Wins = (a, b) => (a.leader ?? -1) > (b.leader ?? -1);
export const winsByZxid: Wins = (a, b) => a.zxid > b.zxid;
export const winsByZxidThenSid: Wins = (a, b) => a.zxid > b.zxid || (a.zxid === b.zxid && winsBySid(a, b));

/** The vote that each misconception predicts, or undefined if it does not apply. */
export function mistakenVotes(voter: Voter): [Mistake, Vote | undefined][] {
  const { holds, heard, electionEpoch, hasQuorum } = voter;
  const others = heard.map(({ vote }) => vote);
  const clocks = new Set([electionEpoch, ...heard.map((one) => one.electionEpoch)]);
  const epochs = new Set([holds, ...others].map(({ peerEpoch }) => peerEpoch));
  return [
    ["at-once", hasQuorum ? holds : undefined],
    ["held-vote", clocks.size > 1 ? voteIfKeptAcrossElections(voter) : undefined],
    ["clock", clocks.size > 1 ? voteWithHighestElectionEpoch(voter) : undefined],
    ["older-election", clocks.size > 1 ? pickBestVote(isBetterVote, holds, others) : undefined],
    ["epoch-ignored", epochs.size > 1 ? pickBestVote(winsByZxidThenSid, holds, others) : undefined],
    ["largest-sid", pickBestVote(winsBySid, holds, others)],
    ["zxid-alone", pickBestVote(winsByZxid, holds, others)],
  ];
}

/** On a tie, the earlier vote is kept. */
export function pickBestVote(wins: Wins, first: Vote, others: readonly Vote[]): Vote {
  return others.reduce((held, vote) => (wins(vote, held) ? vote : held), first);
}

/** A real server goes back to its initial vote when it sees a higher electionEpoch. */
function voteIfKeptAcrossElections({ holds, electionEpoch, heard }: Voter): Vote {
  let [vote, clock] = [holds, electionEpoch];
  for (const one of heard) {
    if (one.electionEpoch < clock) continue;
    clock = one.electionEpoch;
    if (isBetterVote(one.vote, vote)) vote = one.vote;
  }
  return vote;
}

function voteWithHighestElectionEpoch({ holds, electionEpoch, heard }: Voter): Vote {
  const own: Pick<IncomingVote, "vote" | "electionEpoch"> = { vote: holds, electionEpoch };
  return heard.reduce((latest, one) => (one.electionEpoch > latest.electionEpoch ? one : latest), own).vote;
}
