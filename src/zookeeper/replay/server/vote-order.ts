/**
 * After reaching a quorum, a server waits briefly for a better vote (finalizeWait). If one arrives, ZooKeeper moves it
 * to the back of the receive queue (`recvqueue.put` in lookForLeader). So the order of handling can differ from the
 * log's.
 */
import { stepElection } from "../../election/fast-leader-election.ts";
import type { ServerState } from "../../election/server-state.ts";
import { compareVotes, sameVote, type Vote } from "../../election/vote.ts";
import type { Notification } from "../../election/vote-notification.ts";

export function endsFinalizeWait({ finalizing, proposal, self }: ServerState, vote: Vote): boolean {
  if (!finalizing || vote.leader === null) return false;
  const index = self.verifier.indexOf(vote.leader);
  return compareVotes(vote, proposal, index === undefined ? 0 : self.verifier.weightOf(index)).wins;
}

/**
 * The log does not show how many notifications were in the queue before `requeued`. This tries each position, and
 * returns the first that reproduces the server's logged votes, or 0. `later` has the election's following
 * notifications, including the server's own.
 */
export function countNotificationsAhead(
  server: ServerState,
  requeued: Notification,
  later: readonly Notification[],
): number {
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
