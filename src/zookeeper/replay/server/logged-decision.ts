import type { PeerState } from "../../../trace/format/events.ts";
import type { ElectionEffect } from "../../election/inputs-and-effects.ts";
import type { ServerState } from "../../election/server-state.ts";
import type { Vote } from "../../election/vote.ts";
import type { VoteSet } from "../../election/vote-set.ts";
import type { Ballot } from "./context.ts";

export type DecidedEffect = Extract<ElectionEffect, { kind: "decided" }>;

/**
 * What a server decided by its log, where by the protocol it would not have decided, or otherwise: its own last vote, or,
 * where it cannot follow that, the leader that it was last told of, or else the one that says that it leads.
 *
 * @param told the last report of a leader that it heard while it was looking
 * @param leading who leads by its own log; undefined where nobody does
 * @param hasVotes whether its log has any vote of this election: else whom it counted is not known
 */
export function inferLoggedDecision(
  sid: number,
  before: ServerState,
  peerState: PeerState,
  told: Ballot | null,
  leading: number | undefined,
  hasVotes: boolean,
): { readonly state: ServerState; readonly decided: DecidedEffect } {
  const { proposal, logicalClock, round, outofelection } = before;
  const isAstray = peerState !== "LEADING" && (proposal.leader === sid || proposal.leader === null);
  const joins = isAstray && told !== null;
  const leader = peerState === "LEADING" ? sid : isAstray ? (leading ?? null) : proposal.leader;
  const vote = joins ? told.vote : { ...proposal, leader };
  const electionEpoch = joins ? told.electionEpoch : logicalClock;
  return {
    state: { ...before, peerState, current: { vote, electionEpoch, round }, finalizing: false },
    decided: joins
      ? { kind: "decided", via: "joined", votes: outofelection, equality: "peerEpoch" }
      : {
          kind: "decided",
          via: "quorum",
          votes: hasVotes ? withOwn(sid, before, vote) : before.recvset,
          equality: "all",
        },
  };
}

/** The votes that it counted, its own among them: it sends that to itself, though the line may be missing. */
function withOwn(sid: number, { self, recvset, logicalClock, round }: ServerState, vote: Vote): VoteSet {
  const [own, leader] = [self.verifier.indexOf(sid), self.verifier.indexOf(vote.leader ?? -1)];
  if (own === undefined || leader === undefined) return recvset;
  return recvset.put(own, leader, { from: sid, state: "LOOKING", round, vote, electionEpoch: logicalClock });
}
