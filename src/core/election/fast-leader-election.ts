/**
 * ZooKeeper 3.8's election: FastLeaderElection (lookForLeader, Messenger.WorkerReceiver) and its caller in QuorumPeer.
 *
 * 1. A server votes for itself, and tells everyone (`becomeLooking`).
 * 2. If it receives a better vote, it adopts that vote, and tells everyone again (`handleLookingVote`). The higher epoch
 *    is better, then the higher zxid (the last write), then the higher sid (the server's id).
 * 3. Once a quorum votes as it does, it waits briefly for a better vote (`countVote`).
 * 4. If none comes, it leads or follows (`becomeDecided`).
 *
 * A server that comes late joins the leader that a quorum reports (`handleDecidedVote`).
 *
 * The names are ZooKeeper's:
 *
 *   peerEpoch, currentEpoch       the "epoch" by which votes are compared: the term of the last leader that a server had
 *   logicalClock, electionEpoch   the number of the election, in a server and in its notification `n`
 *   initial, proposal, current    a server's first vote, its vote now, and the vote that it last decided on
 *   recvset, outofelection        the votes received in this election, and those from servers that have a leader
 *   verifier                      knows who may vote (an observer may not), and what a quorum is
 *   notTimeout                    how long a server waits for a notification before it resends its vote
 *   finalizing                    step 3, which lasts finalizeWait (200 ms)
 *
 * Only `round` is ours. It counts the exchanges of votes, for the table. The effect `poll` restarts a server's timer,
 * and `handled` tells the trace what became of a notification, and why.
 */
import {
  adoptAndBroadcast,
  answer,
  broadcast,
  type ElectionEffect,
  type ElectionInput,
  handled,
  keepVote,
  poll,
  type StepResult,
} from "./effects.ts";
import {
  decidedState,
  decisionNotification,
  type ElectionState,
  observerReply,
  proposalNotification,
} from "./election-state.ts";
import { reportRules } from "./version-differences.ts";
import { compareVotes, type Notification, noVote, unknownZxid, type Vote } from "./vote.ts";
import { type VoteEquality, VoteSet } from "./vote-set.ts";

type Result = StepResult<ElectionState>;

/**
 * Applies one input, such as a notification, to a server. Returns its new state and what the caller must do next.
 * The function is pure.
 *
 * @throws Error if the input is invalid in the server's state, which is a bug in the caller
 */
export function stepElection(server: ElectionState, input: ElectionInput): Result {
  switch (input.kind) {
    case "look":
      return becomeLooking(server, input.zxid, input.currentEpoch);
    case "receive":
      return receive(server, input.notification);
    case "timeout":
      assertState(server, server.peerState === "LOOKING", "time out");
      return server.finalizing ? becomeDecided(server) : handleTimeout(server, input.delivered);
    case "established":
      return { state: withPeerEpoch(server, input.epoch), effects: [] };
  }
}

/** Starts a new election with the server's initial vote (the beginning of lookForLeader). */
function becomeLooking(server: ElectionState, zxid: bigint, currentEpoch: number): Result {
  const { self } = server;
  const vote: Vote = self.canVote ? { leader: self.sid, zxid, peerEpoch: currentEpoch } : noVote;
  const votes = VoteSet.empty(self.verifier);
  const logicalClock = server.logicalClock + 1;
  const isFirstElection = server.round === 0 && server.peerState === "LOOKING";
  const state: ElectionState = {
    self,
    peerState: "LOOKING",
    logicalClock,
    initial: vote,
    proposal: vote,
    round: 1,
    // Before its first decision, a server's `current` vote is for itself (QuorumPeer.startLeaderElection).
    current: isFirstElection ? { vote, electionEpoch: logicalClock, round: 1 } : server.current,
    recvset: votes,
    outofelection: votes,
    notTimeout: self.minNotificationInterval,
    finalizing: false,
  };
  return {
    state,
    effects: [{ kind: "vote", by: "initial" }, broadcast, poll],
  };
}

/**
 * Handles an incoming notification, and replies to it as ZooKeeper's receiver thread (WorkerReceiver) does.
 *
 * There is one deliberate difference from ZooKeeper: an observer never replies to a voter. A voter answers every
 * message from an observer, so in the simulation the exchange would never end.
 */
function receive(server: ElectionState, n: Notification): Result {
  const senderIndex = server.self.verifier.indexOf(n.from);
  if (senderIndex === undefined) {
    // The sender is no voter, so it is only told the leader.
    return withEffects(server, handled("replied", "observer"), answer(n, observerReply(server)));
  }
  if (server.peerState === "LOOKING") {
    const result = lookForLeader(server, senderIndex, n);
    const isSenderBehind = n.state === "LOOKING" && n.electionEpoch < server.logicalClock;
    if (!isSenderBehind || !server.self.canVote) return result;
    return { state: result.state, effects: [...result.effects, answer(n, proposalNotification(server))] };
  }
  // This server has a leader, and names it to a voter that is LOOKING.
  if (n.state !== "LOOKING") return withEffects(server, handled("ignored", "decided"));
  if (!server.self.canVote) return withEffects(server, handled("ignored", "observer"));
  return withEffects(server, handled("replied", "looking"), answer(n, decisionNotification(server)));
}

/** A notification, with the positions of its sender and its candidate among the voters. These are not sids. */
interface Received {
  readonly n: Notification;
  readonly senderIndex: number;
  readonly leaderIndex: number;
}

/** One turn of the loop in which a LOOKING server takes notifications from its queue. */
function lookForLeader(server: ElectionState, senderIndex: number, n: Notification): Result {
  const leaderIndex = server.self.verifier.indexOf(n.vote.leader);
  if (server.finalizing) {
    const { wins, by } = compareVotes(n.vote, server.proposal, weightOf(server, leaderIndex));
    if (!wins) return { state: server, effects: keepVote[by] };
    // A better vote cancels the last wait, and is then handled as usual.
    return lookForLeader({ ...server, finalizing: false }, senderIndex, n);
  }
  if (leaderIndex === undefined) return keepPolling(server, handled("ignored", "member"));
  const received = { n, senderIndex, leaderIndex };
  switch (n.state) {
    case "LOOKING":
      return handleLookingVote(server, received);
    case "FOLLOWING":
    case "LEADING":
      return handleDecidedVote(server, received);
    case "OBSERVING":
      return keepPolling(server, handled("ignored", "observer"));
  }
}

/** The part of a server's state that a received vote can change. */
type Ballot = Pick<ElectionState, "logicalClock" | "proposal" | "round" | "recvset">;

/** Handles a vote from a LOOKING server. The receiver counts it, and adopts it if it beats the receiver's own vote. */
function handleLookingVote(server: ElectionState, received: Received): Result {
  const { n, leaderIndex } = received;
  // The zxid is unknown if a server has no usable data.
  if (server.initial.zxid === unknownZxid || n.vote.zxid === unknownZxid) {
    return keepPolling(server, handled("ignored", "zxid-unknown"));
  }
  if (n.electionEpoch < server.logicalClock) {
    // The vote is from an older election, and does not count. `receive` adds the reply.
    return keepPolling(
      server,
      server.self.canVote ? handled("replied", "electionEpoch") : handled("ignored", "observer"),
    );
  }
  if (n.electionEpoch > server.logicalClock) return joinNewerElection(server, received);
  const { wins, by: decidingRule } = compareVotes(n.vote, server.proposal, weightOf(server, leaderIndex));
  const unchanged: Ballot = server;
  if (!wins) return countVote(server, unchanged, received, keepVote[decidingRule]);
  const { logicalClock, recvset } = server;
  return countVote(
    server,
    { logicalClock, proposal: n.vote, round: n.round + 1, recvset },
    received,
    adoptAndBroadcast[decidingRule],
  );
}

/**
 * Stores a received vote, and checks whether the server's own vote now has a quorum. If so, the server starts a last
 * short wait for a better vote (ZooKeeper's finalizeWait).
 */
function countVote(
  server: ElectionState,
  { logicalClock, proposal, round, recvset: votes }: Ballot,
  { n, senderIndex, leaderIndex }: Received,
  effects: readonly ElectionEffect[],
): Result {
  const { self } = server;
  const recvset = votes.put(senderIndex, leaderIndex, n);
  const proposedIndex = self.verifier.indexOf(proposal.leader);
  const finalizing =
    proposedIndex !== undefined &&
    self.verifier.isQuorum(recvset.supportOfProposal(proposedIndex, proposal, logicalClock));
  if (recvset === server.recvset && proposal === server.proposal && !finalizing) return { state: server, effects };
  // Listing the fields is faster than a spread, and this runs for nearly every notification.
  const state: ElectionState = {
    self,
    peerState: server.peerState,
    logicalClock,
    initial: server.initial,
    proposal,
    round,
    current: server.current,
    recvset,
    outofelection: server.outofelection,
    notTimeout: server.notTimeout,
    finalizing,
  };
  return { state, effects };
}

/** Ends the election after finalizeWait has passed without a better vote: the proposed server is the leader. */
function becomeDecided(server: ElectionState): Result {
  const { proposal, logicalClock, round, recvset } = server;
  const current = { vote: proposal, electionEpoch: logicalClock, round };
  return {
    state: { ...server, peerState: decidedState(server.self, proposal.leader), current, finalizing: false },
    effects: [{ kind: "decided", via: "quorum", votes: recvset, equality: "all" }],
  };
}

/**
 * Handles a LOOKING server's timeout while it waits for votes. The server doubles the timeout, and resends its vote if
 * its earlier messages were delivered.
 */
function handleTimeout(server: ElectionState, delivered: boolean): Result {
  const next = Math.min(server.notTimeout * 2, server.self.maxNotificationInterval);
  const state = { ...server, notTimeout: next };
  const backoff: ElectionEffect = { kind: "backoff", waited: server.notTimeout };
  return { state, effects: delivered ? [backoff, broadcast, poll] : [backoff, poll] };
}

/**
 * Moves a server into the sender's election, which is newer than its own. The server forgets the votes that it has
 * received. It adopts the sender's vote if that beats its own initial vote. Otherwise it goes back to its initial vote.
 */
function joinNewerElection(server: ElectionState, received: Received): Result {
  const { n, leaderIndex } = received;
  const { wins, by } = compareVotes(n.vote, server.initial, weightOf(server, leaderIndex));
  const ballot: Ballot = {
    logicalClock: n.electionEpoch,
    proposal: wins ? n.vote : server.initial,
    round: n.round + 1,
    recvset: VoteSet.empty(server.self.verifier),
  };
  return countVote(server, ballot, received, [
    { kind: "handled", outcome: wins ? "adopted" : "kept", by: "electionEpoch", rule: by },
    { kind: "vote", by: "electionEpoch" },
    broadcast,
    poll,
  ]);
}

/**
 * Handles a notification from a FOLLOWING or LEADING server, which names that server's leader. The receiver joins this
 * leader when a quorum has named it and the leader has confirmed that it is LEADING.
 */
function handleDecidedVote(server: ElectionState, { n, senderIndex, leaderIndex }: Received): Result {
  // Which fields of two votes must match differs between releases. The rules of 3.6.0 still hold in 3.8.
  const { verifier, reports: rules = reportRules["3.6.0"] } = server.self;

  // If the sender decided in this same election, its vote counts together with those of servers that still vote.
  let { recvset } = server;
  if (n.electionEpoch === server.logicalClock) {
    recvset = recvset.put(senderIndex, leaderIndex, n);
    const support = recvset.supportOfReport(leaderIndex, n.vote, n.electionEpoch, rules.recvset);
    // Before 3.6, the leader's own confirmation was looked up in the other set.
    const confirmations = rules.leaderIn === "recvset" ? recvset : server.outofelection;
    if (verifier.isQuorum(support) && checkLeader(server, confirmations, leaderIndex, n)) {
      return join(server, n, recvset, rules.recvset);
    }
  }

  // Otherwise a quorum of servers must report this leader, from whatever election.
  const outofelection = server.outofelection.put(senderIndex, leaderIndex, n);
  const support = outofelection.supportOfReport(leaderIndex, n.vote, n.electionEpoch, rules.outofelection);
  const hasQuorum = verifier.isQuorum(support);
  if (hasQuorum && checkLeader(server, outofelection, leaderIndex, n)) {
    return join(server, n, outofelection, rules.outofelection);
  }

  const changed = recvset !== server.recvset || outofelection !== server.outofelection;
  const state = changed ? { ...server, recvset, outofelection } : server;
  const stillWaitsFor = hasQuorum ? "leader" : "quorum";
  return keepPolling(state, handled("kept", stillWaitsFor));
}

/** Checks that the reported leader has confirmed that it is leading (FastLeaderElection.checkLeader). */
function checkLeader(server: ElectionState, votes: VoteSet, leaderIndex: number, n: Notification): boolean {
  // The others say that this server leads. It believes that only of its current election.
  if (n.vote.leader === server.self.sid) return server.logicalClock === n.electionEpoch;
  return votes.get(leaderIndex)?.state === "LEADING";
}

function join(server: ElectionState, n: Notification, votes: VoteSet, equality: VoteEquality): Result {
  const current = { vote: n.vote, electionEpoch: n.electionEpoch, round: n.round };
  return {
    state: {
      ...server,
      peerState: decidedState(server.self, n.vote.leader),
      logicalClock: n.electionEpoch,
      current,
      finalizing: false,
    },
    effects: [handled("joined", "established"), { kind: "decided", via: "joined", votes, equality }],
  };
}

function withPeerEpoch(server: ElectionState, epoch: number): ElectionState {
  assertState(server, server.peerState !== "LOOKING", "take on an established epoch");
  const { current } = server;
  return { ...server, current: { ...current, vote: { ...current.vote, peerEpoch: epoch } } };
}

function weightOf(server: ElectionState, voterIndex: number | undefined): number {
  return voterIndex === undefined ? 0 : server.self.verifier.weightOf(voterIndex);
}

function withEffects(state: ElectionState, ...effects: ElectionEffect[]): Result {
  return { state, effects };
}

function keepPolling(state: ElectionState, effect: ElectionEffect): Result {
  return { state, effects: [effect, poll] };
}

function assertState(server: ElectionState, holds: boolean, action: string): void {
  if (!holds) throw new Error(`server ${server.self.sid} is ${server.peerState} and cannot ${action}`);
}
