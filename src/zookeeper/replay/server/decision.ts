import type { PeerState } from "../../../trace/format/events.ts";
import type { ElectionEffect } from "../../election/effects.ts";
import type { ServerState } from "../../election/server-state.ts";
import type { Vote } from "../../election/vote.ts";
import type { VoteSet } from "../../election/vote-set.ts";
import type { Ballot } from "./settings.ts";

export type DecidedEffect = Extract<ElectionEffect, { kind: "decided" }>;

/**
 * Guesses which leader a server chose, if it leaves LOOKING and the algorithm cannot explain that.
 * @param reportedLeader the last reply that named an existing leader
 * @param leading another server that seems to be the leader
 * @param hasVotes false if the log has no votes for this election
 */
export function inferLoggedDecision(
  sid: number,
  before: ServerState,
  peerState: PeerState,
  reportedLeader: Ballot | null,
  leading: number | undefined,
  hasVotes: boolean,
): { readonly state: ServerState; readonly decided: DecidedEffect } {
  const { proposal, logicalClock, round, outofelection } = before;
  const voteNamesNoLeader = peerState !== "LEADING" && (proposal.leader === sid || proposal.leader === null);
  const joins = voteNamesNoLeader && reportedLeader !== null;
  const leader = peerState === "LEADING" ? sid : voteNamesNoLeader ? (leading ?? null) : proposal.leader;
  const vote = joins ? reportedLeader.vote : { ...proposal, leader };
  const electionEpoch = joins ? reportedLeader.electionEpoch : logicalClock;
  return {
    state: { ...before, peerState, current: { vote, electionEpoch, round }, finalizing: false },
    decided: joins
      ? { kind: "decided", via: "joined", votes: outofelection, equality: "peerEpoch" }
      : {
          kind: "decided",
          via: "quorum",
          votes: hasVotes ? withOwnVote(sid, before, vote) : before.recvset,
          equality: "all",
        },
  };
}

/** The server's own vote counts even if the log omits it. */
function withOwnVote(sid: number, { self, recvset, logicalClock, round }: ServerState, vote: Vote): VoteSet {
  const [own, leader] = [self.verifier.indexOf(sid), self.verifier.indexOf(vote.leader ?? -1)];
  if (own === undefined || leader === undefined) return recvset;
  return recvset.put(own, leader, { from: sid, state: "LOOKING", round, vote, electionEpoch: logicalClock });
}
