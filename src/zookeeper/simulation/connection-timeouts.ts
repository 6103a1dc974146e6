import type { Cluster } from "../../scenario/model/cluster.ts";
import { type ConnectionToLeader, isEstablished, type RoleConnections } from "./connection-state.ts";
import type { Node } from "./simulated-server.ts";

/** How many times a follower tries to connect to its leader (Learner.LeaderConnector.connectToLeader). */
const connectTries = 5;
const connectPauseMs = 100;

const never = Number.POSITIVE_INFINITY;

/**
 * Computes when a connection between a leader and a follower or observer times out. The limit is initLimit during
 * synchronization, and syncLimit afterwards. If the simulation skips synchronization, only syncLimit applies.
 */
export class ConnectionTimeouts {
  readonly #tickMs: number;
  readonly #syncMs: number;
  readonly #initMs: number;
  readonly #simulatesZab: boolean;
  readonly #isRefused: (node: Node) => boolean;

  /** @param isRefused checks whether a server's chosen leader is reachable but does not accept the connection */
  constructor({ timing, until }: Cluster, isRefused: (node: Node) => boolean) {
    this.#tickMs = timing.tickTime;
    this.#syncMs = timing.syncLimit * timing.tickTime;
    this.#initMs = timing.initLimit * timing.tickTime;
    this.#simulatesZab = until === "established";
    this.#isRefused = isRefused;
  }

  /** Returns how long the leader tolerates silence from a learner, in ms. */
  maxLearnerSilenceMs(learner: Node, { leader }: Node): number {
    const ready = !this.#simulatesZab || leader?.learners.get(learner.sid)?.stage === "ready";
    return ready ? this.#syncMs : this.#initMs;
  }

  /**
   * Returns how long a follower or observer tolerates a silent leader, in ms. Returns Infinity during synchronization,
   * because `syncUntil` sets the deadline then.
   */
  maxLeaderSilenceMs(learner: Node): number {
    return isUpToDate(learner) ? this.#syncMs : never;
  }

  /**
   * Returns the deadline for the leader's next packet during synchronization, in virtual ms. The follower or observer
   * gives up at that time (the socket timeouts in ZooKeeper's Learner).
   */
  syncUntil(node: Node, { heardAt }: ConnectionToLeader): number {
    if (isUpToDate(node)) return never;
    return heardAt + (node.learner?.stage === "newleader" ? this.#syncMs : this.#initMs);
  }

  /** Returns the time at which a learner stops trying to connect to its chosen leader. */
  connectUntil(node: Node, { since }: RoleConnections): number {
    if (!this.#simulatesZab) return never;
    const triesMs = this.#isRefused(node) ? Math.min((connectTries - 1) * connectPauseMs, this.#initMs) : this.#initMs;
    return since + triesMs;
  }

  /** Returns when a new leader gives up waiting for a quorum of followers to answer, in virtual ms. */
  quorumUntil({ since }: RoleConnections): number {
    return this.#simulatesZab ? since + this.#initMs : never;
  }

  /**
   * Returns when a serving leader next checks that it has a quorum, in virtual ms. It checks once per tick
   * (Leader.lead).
   *
   * @param from the earliest time to return
   */
  nextQuorumCheck({ since }: RoleConnections, from: number): number {
    return since + Math.max(1, Math.ceil((from - since) / this.#tickMs)) * this.#tickMs;
  }

  /**
   * Returns the time at which a leader disconnects a follower that has not acknowledged a proposal sent `now`, in
   * virtual ms.
   *
   * The follower has syncLimit ticks to answer. The leader checks this only when it sends a ping, twice per tick
   * (LearnerHandler.ping, SyncLimitCheck). So the result is rounded up to the next ping.
   */
  ackUntil({ since }: RoleConnections, now: number): number {
    const pingMs = this.#tickMs / 2;
    return since + Math.ceil((now + this.#syncMs - since) / pingMs) * pingMs;
  }

  /** Returns the time of the server's earliest timeout, or Infinity if none is pending. */
  next(node: Node, leadership: RoleConnections): number {
    let next = leadership.givesUpAt;
    for (const [learner, { silentSince }] of leadership.learners) {
      if (silentSince !== undefined) next = Math.min(next, silentSince + this.maxLearnerSilenceMs(learner, node));
    }
    if (leadership.leader) {
      const { silentSince = never } = leadership.leader;
      return Math.min(next, silentSince + this.maxLeaderSilenceMs(node), this.syncUntil(node, leadership.leader));
    }
    if (isEstablished(node, leadership)) return next;
    const leads = node.fle?.peerState === "LEADING";
    return Math.min(next, leads ? this.quorumUntil(leadership) : this.connectUntil(node, leadership));
  }
}

/** Checks whether a learner is up to date. Always true if Zab is not simulated. */
function isUpToDate({ learner }: Node): boolean {
  return !learner || learner.stage === "broadcast";
}
