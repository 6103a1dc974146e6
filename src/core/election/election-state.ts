import type { QuorumVerifier } from "./quorum.ts";
import type { ReportRules } from "./version-differences.ts";
import type { Notification, PeerState } from "./vote.ts";
import { noVote, type Vote } from "./vote.ts";
import { VoteSet } from "./vote-set.ts";

/** The settings of one server. The election algorithm reads them but never changes them. */
export interface ServerConfig {
  readonly sid: number;
  readonly verifier: QuorumVerifier;
  readonly canVote: boolean;
  /**
   * The first timeout, in ms, after which a LOOKING server resends its vote
   * (zookeeper.fastleader.minNotificationInterval).
   */
  readonly minNotificationInterval: number;
  /** The longest timeout, in ms, after which a LOOKING server resends its vote. */
  readonly maxNotificationInterval: number;
  /** How long a server whose vote has a quorum waits for a better vote, in ms. */
  readonly finalizeWait: number;
  /** How the server counts notifications from FOLLOWING and LEADING servers. Default: as in ZooKeeper 3.6.0. */
  readonly reports?: ReportRules;
}

/** The vote that a server has decided on (QuorumPeer.currentVote). */
export interface CurrentVote {
  readonly vote: Vote;
  readonly electionEpoch: number;
  readonly round: number;
}

/** The complete election state of one server. Immutable: `stepElection` returns a new one. */
export interface ElectionState {
  readonly self: ServerConfig;
  readonly peerState: PeerState;
  readonly logicalClock: number;
  /** The server's vote for itself in this election (getInitId, getInitLastLoggedZxid, getPeerEpoch). */
  readonly initial: Vote;
  readonly proposal: Vote;
  /**
   * The round of the server's current vote. Its initial vote is round 1. When a received vote makes it vote again, the
   * new round is the sender's round plus 1.
   */
  readonly round: number;
  /**
   * The vote that the server last decided on (QuorumPeer.currentVote). Before any decision, it is a vote for itself.
   */
  readonly current: CurrentVote;
  /** The votes received in this election, by voter. */
  readonly recvset: VoteSet;
  /** The notifications received from FOLLOWING and LEADING servers, from any election. */
  readonly outofelection: VoteSet;
  /** How long the server waits for a notification before it resends its vote, in ms. */
  readonly notTimeout: number;
  /** True while the server's vote has a quorum, and the server waits finalizeWait ms for a better vote. */
  readonly finalizing: boolean;
}

/**
 * Creates the state of a server before its first election.
 *
 * @param electionEpoch the initial logical clock; the first election increments it
 */
export function newServer(self: ServerConfig, electionEpoch: number): ElectionState {
  const votes = VoteSet.empty(self.verifier);
  return {
    self,
    peerState: "LOOKING",
    logicalClock: electionEpoch,
    initial: noVote,
    proposal: noVote,
    round: 0,
    current: { vote: noVote, electionEpoch, round: 0 },
    recvset: votes,
    outofelection: votes,
    notTimeout: self.minNotificationInterval,
    finalizing: false,
  };
}

/** Creates the state of a server that is already following or leading when the simulation begins. */
export function initialServer(self: ServerConfig, current: CurrentVote): ElectionState {
  const peerState = decidedState(self, current.vote.leader);
  return { ...newServer(self, current.electionEpoch), peerState, proposal: current.vote, current };
}

/** Returns the state that a server enters after choosing a leader (FastLeaderElection.setPeerState, learningState). */
export function decidedState(self: ServerConfig, leader: number | null): PeerState {
  if (leader === self.sid) return "LEADING";
  return self.canVote ? "FOLLOWING" : "OBSERVING";
}

/** Returns how long a LOOKING server waits for the next notification, in ms. */
export function pollMs({ finalizing, self, notTimeout }: ElectionState): number {
  return finalizing ? self.finalizeWait : notTimeout;
}

/** Builds the notification that a LOOKING server sends to the voting members (sendNotifications). */
export function proposalNotification(server: ElectionState): Notification {
  const { self, proposal, logicalClock, round } = server;
  return { from: self.sid, vote: proposal, electionEpoch: logicalClock, state: "LOOKING", round };
}

/** Builds the reply of a server that has decided. It tells a LOOKING server who the leader is. */
export function decisionNotification(server: ElectionState): Notification {
  const { self, current, peerState } = server;
  return { from: self.sid, ...current, state: peerState };
}

/**
 * Builds the reply to an observer's notification, as ZooKeeper's WorkerReceiver does. The reply names the leader that
 * this server last settled on. During a new election, that is still the old leader.
 */
export function observerReply(server: ElectionState): Notification {
  return { ...decisionNotification(server), electionEpoch: server.logicalClock };
}
