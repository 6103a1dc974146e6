import type { ElectionEffect } from "../../core/election/effects.ts";
import { type ElectionState, proposalNotification } from "../../core/election/election-state.ts";
import { stepElection } from "../../core/election/fast-leader-election.ts";
import { compareVotes, type Notification, sameVote, type Vote } from "../../core/election/vote.ts";
import type { VoteSet } from "../../core/election/vote-set.ts";
import type { PeerState } from "../../core/trace/format/events.ts";
import type { Entry } from "../logs/records.ts";
import type { Ballot } from "./cast-votes.ts";

/** The votes that a server should log next, according to the election algorithm. */
export class ExpectedVotes {
  #expected: { readonly ballot: Ballot; optional: boolean }[] = [];
  #last: Ballot | undefined;

  /** An `optional` vote may be absent from the log. After a timeout, a server may reconnect instead of resending. */
  add(ballot: Ballot, optional: boolean): void {
    this.#expected.push({ ballot, optional });
  }

  /** When a new election begins, the server may never send its remaining votes from the old one. */
  makeAllOptional(): void {
    for (const each of this.#expected) each.optional = true;
  }

  forget(): void {
    this.#expected = [];
    this.#last = undefined;
  }

  /** Returns undefined if the logged vote is correct. Otherwise returns the vote that was due, or null if none was. */
  matchLoggedVote(ballot: Ballot): Ballot | null | undefined {
    const at = this.#expected.findIndex((each) => sameBallot(each.ballot, ballot));
    const skipped = this.#expected.slice(0, Math.max(at, 0)).find(({ optional }) => !optional);
    if (at >= 0) {
      this.#expected.splice(0, at + 1);
      this.#last = ballot;
      return skipped?.ballot;
    }
    if (this.#last && sameBallot(this.#last, ballot)) return undefined;
    this.#last = ballot;
    const due = this.#expected.findIndex(({ optional }) => !optional);
    return due < 0 ? null : (this.#expected.splice(0, due + 1).at(-1)?.ballot ?? null);
  }
}

function sameBallot(a: Ballot, b: Ballot): boolean {
  return a.electionEpoch === b.electionEpoch && sameVote(a.vote, b.vote);
}

export type LoggedNotification = Extract<Entry, { kind: "notification" }>;

/**
 * After reaching a quorum, a server waits briefly for a better vote (finalizeWait). If one arrives, ZooKeeper moves it
 * to the back of the receive queue (`recvqueue.put` in lookForLeader). So the order of handling can differ from the
 * log's.
 */
export function endsFinalizeWait({ finalizing, proposal, self }: ElectionState, vote: Vote): boolean {
  if (!finalizing || vote.leader === null) return false;
  const index = self.verifier.indexOf(vote.leader);
  return compareVotes(vote, proposal, index === undefined ? 0 : self.verifier.weightOf(index)).wins;
}

/**
 * A better vote for a server that the receiver does not list also ends finalizeWait, because QuorumMaj.getWeight is 1 for
 * any sid. The vote is then ignored. The simulation lets the wait continue.
 */
export function interruptsFinalizeWait(
  { finalizing, proposal, self }: ElectionState,
  { from, vote }: Notification,
): boolean {
  if (!finalizing || vote.leader === null || self.verifier.indexOf(from) === undefined) return false;
  return self.verifier.indexOf(vote.leader) === undefined && compareVotes(vote, proposal, 1).wins;
}

/**
 * The log does not show how many notifications were in the queue before `requeued`. This tries each position, and
 * returns the first that reproduces the server's logged votes, or 0. `later` has the election's following
 * notifications, including the server's own.
 */
export function countNotificationsAhead(
  server: ElectionState,
  requeued: Notification,
  later: readonly Notification[],
): number {
  const { inputs, logged } = untilLastOwnVote(server, later);
  for (let count = 0; count < inputs.length; count++) {
    if (castsVotes({ ...server, finalizing: false }, inputs.toSpliced(count, 0, requeued), logged)) return count;
  }
  return 0;
}

/**
 * Runs the algorithm on the notifications of an election. Counts the server's own logged votes, and then its decision,
 * up to the first that the algorithm does not reproduce.
 *
 * @param decides true if the log shows a decision after `inputs`
 */
export function countExplained(server: ElectionState, inputs: readonly Notification[], decides: boolean): number {
  const expected = new ExpectedVotes();
  expected.add(proposalNotification(server), true);
  let state = server;
  let explained = 0;
  let lastLogged = server.proposal;
  const withQuorum: Vote[] = [];
  for (const notification of inputs) {
    if (notification.from === server.self.sid) {
      if (expected.matchLoggedVote(notification) !== undefined) return explained;
      explained++;
      lastLogged = notification.vote;
    }
    if (state.peerState !== "LOOKING") continue;
    const result = stepElection(state, { kind: "receive", notification });
    state = result.state;
    if (result.effects.some(({ kind }) => kind === "broadcast")) expected.add(proposalNotification(state), false);
    if (state.finalizing) withQuorum.push(state.proposal);
  }
  // The last state may have no quorum, because a better vote can arrive after the decision.
  const canDecide = state.peerState !== "LOOKING" || withQuorum.some((vote) => sameVote(vote, lastLogged));
  return decides && canDecide ? explained + 1 : explained;
}

/** Whether one of the notifications completes a quorum, or makes the server join a leader. */
export function reachesDecision(server: ElectionState, inputs: readonly Notification[]): boolean {
  let state = server;
  for (const notification of inputs) {
    state = stepElection(state, { kind: "receive", notification }).state;
    if (state.finalizing || state.peerState !== "LOOKING") return true;
  }
  return false;
}

/** `logged` has the server's new votes, and `inputs` has the notifications up to the last of them. */
function untilLastOwnVote(server: ElectionState, later: readonly Notification[]) {
  const isNewOwnVote = ({ from, state, electionEpoch, vote }: Notification) =>
    from === server.self.sid &&
    state === "LOOKING" &&
    electionEpoch === server.logicalClock &&
    compareVotes(vote, server.proposal, 1).wins;
  const own = later.filter(isNewOwnVote);
  const logged = own.filter(({ vote }, index) => own.findIndex((other) => sameVote(other.vote, vote)) === index);
  const last = logged.at(-1);
  return { logged, inputs: last ? later.slice(0, later.indexOf(last) + 1) : [] };
}

function castsVotes(server: ElectionState, inputs: readonly Notification[], logged: readonly Notification[]): boolean {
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

export type DecidedEffect = Extract<ElectionEffect, { kind: "decided" }>;

/**
 * Guesses which leader a server chose, if it leaves LOOKING and the algorithm cannot explain that.
 * @param reportedLeader the last reply that named an existing leader
 * @param leading another server that seems to be the leader
 * @param hasVotes false if the log has no votes for this election
 */
export function inferLoggedDecision(
  sid: number,
  before: ElectionState,
  peerState: PeerState,
  reportedLeader: Ballot | null,
  leading: number | undefined,
  hasVotes: boolean,
): { readonly state: ElectionState; readonly decided: DecidedEffect } {
  const { proposal, logicalClock, round, outofelection } = before;
  const voteNamesNoLeader = peerState !== "LEADING" && (proposal.leader === sid || proposal.leader === null);
  const joins = voteNamesNoLeader && reportedLeader !== null;
  let { leader } = proposal;
  if (peerState === "LEADING") leader = sid;
  else if (voteNamesNoLeader) leader = leading ?? null;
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
function withOwnVote(sid: number, { self, recvset, logicalClock, round }: ElectionState, vote: Vote): VoteSet {
  const own = self.verifier.indexOf(sid);
  const leader = self.verifier.indexOf(vote.leader);
  if (own === undefined || leader === undefined) return recvset;
  return recvset.put(own, leader, { from: sid, state: "LOOKING", round, vote, electionEpoch: logicalClock });
}
