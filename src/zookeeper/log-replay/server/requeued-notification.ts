/**
 * Infers the order in which a server handled its notifications, where that differs from the order in its log.
 *
 * If a better vote interrupts finalizeWait, ZooKeeper puts it back at the end of the receive queue (`recvqueue.put` in
 * lookForLeader). Notifications already in the queue are then handled first. Their number is not logged, so it is
 * inferred from the server's next votes.
 */
import { stepElection } from "../../election/fast-leader-election.ts";
import type { Notification } from "../../election/notification.ts";
import type { ServerState } from "../../election/server-state.ts";
import { compareVotes, sameVote, type Vote } from "../../election/vote.ts";

/** Returns whether a vote is better than the proposal of a server that is in finalizeWait. */
export function endsFinalizeWait({ finalizing, proposal, self }: ServerState, vote: Vote): boolean {
  if (!finalizing || vote.leader === null) return false;
  const index = self.verifier.indexOf(vote.leader);
  return compareVotes(vote, proposal, index === undefined ? 0 : self.verifier.weightOf(index)).wins;
}

/**
 * Returns how many notifications the server handled before a requeued notification. The result is the smallest number
 * that explains the server's logged votes, or 0 if no number does.
 *
 * @param later the notifications that the server logged afterwards in the same election, including its own votes
 */
export function countOvertaking(server: ServerState, requeued: Notification, later: readonly Notification[]): number {
  const isNewOwnVote = ({ from, state, electionEpoch, vote }: Notification) =>
    from === server.self.sid &&
    state === "LOOKING" &&
    electionEpoch === server.logicalClock &&
    compareVotes(vote, server.proposal, 1).wins;
  const own = later.filter(isNewOwnVote);
  const logged = own.filter(({ vote }, index) => own.findIndex((other) => sameVote(other.vote, vote)) === index);
  const last = logged.at(-1);
  if (!last) return 0;
  const inputs = later.slice(0, later.indexOf(last) + 1);
  for (let count = 0; count < inputs.length; count++) {
    if (castsVotes({ ...server, finalizing: false }, inputs.toSpliced(count, 0, requeued), logged)) return count;
  }
  return 0;
}

/**
 * Checks whether handling `inputs` in this order makes the server cast exactly the `logged` votes. Each vote must be
 * cast before its own log line is reached.
 */
function castsVotes(server: ServerState, inputs: readonly Notification[], logged: readonly Notification[]): boolean {
  let state = server;
  let cast = 0;
  for (const notification of inputs) {
    const expected = logged[cast];
    if (!expected) return true;
    if (notification === expected || state.peerState !== "LOOKING") return false;
    const before = state.proposal;
    state = stepElection(state, { kind: "receive", notification }).state;
    if (sameVote(before, state.proposal)) continue;
    if (!sameVote(state.proposal, expected.vote)) return false;
    cast++;
  }
  return false;
}
