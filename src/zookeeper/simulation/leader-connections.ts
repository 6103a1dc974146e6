import type { Cluster } from "../../scenario/model/cluster.ts";
import { Links } from "../../simulation/network-links.ts";
import type { StateReason } from "../../trace/format/events.ts";
import type { QuorumVerifier } from "../election/quorum.ts";
import {
  type ConnectionSide,
  type ConnectionToLeader,
  isEstablished,
  newRoleConnections,
  type RoleConnections,
} from "./connection-state.ts";
import { ConnectionTimeouts } from "./connection-timeouts.ts";
import type { Clock } from "./election-runner.ts";
import type { TraceReporter } from "./emit-trace-events.ts";
import { type Link, QuorumNetwork } from "./leader-follower-network.ts";
import type { Node } from "./simulated-server.ts";
import { ZabRunner } from "./zab-runner.ts";

/**
 * Callbacks that `LeaderConnections` uses to tell the simulation that a server lost its leader, stopped, or started
 * serving.
 */
export interface LeaderConnectionEvents {
  /** Called when the server must start a new election, for example because it has lost its leader or its quorum. */
  look(node: Node, reason: StateReason): void;
  /** Called when a server reaches the point in synchronization at which the next scenario step will crash it. */
  stops(node: Node): void;
  /** Called when the server starts serving clients in `epoch`. */
  serves(node: Node, epoch: number): void;
}

/**
 * Manages the connections between leaders and learners, and their timeouts. Servers notice a closed connection at once,
 * and a silent one only after a timeout. `ZabRunner` handles the packets.
 */
export class LeaderConnections {
  readonly #nodes: readonly Node[];
  readonly #verifier: QuorumVerifier;
  readonly #limits: ConnectionTimeouts;
  readonly #simulatesZab: boolean;
  readonly #clock: Clock;
  readonly #isLinkUp: (from: number, to: number) => boolean;
  readonly #events: LeaderConnectionEvents;
  readonly #bySid: ReadonlyMap<number, Node>;
  readonly #connectionsByNode = new Map<Node, RoleConnections>();
  readonly #links: QuorumNetwork;
  readonly #zab: ZabRunner;
  /** True if a leader has just disconnected a learner, and the learner has not reacted yet. */
  #hasDropped = false;
  /**
   * A scenario can make a write reach only some servers. This is the first zxid of such a write, or null if there is
   * none. Its remaining packets wait until the next scenario step.
   */
  #heldFrom: bigint | null = null;

  constructor(
    nodes: readonly Node[],
    verifier: QuorumVerifier,
    cluster: Cluster,
    clock: Clock,
    carries: (from: number, to: number) => boolean,
    report: TraceReporter | undefined,
    events: LeaderConnectionEvents,
  ) {
    this.#nodes = nodes;
    this.#bySid = new Map(nodes.map((node) => [node.sid, node]));
    this.#verifier = verifier;
    this.#limits = new ConnectionTimeouts(cluster, (node) => this.#isRefused(node));
    this.#simulatesZab = cluster.until === "established";
    this.#clock = clock;
    this.#isLinkUp = carries;
    this.#events = events;
    const links = Links.of(cluster);
    const conditionsOf = links ? (from: Node, to: Node) => links.conditions(from.sid, to.sid) : undefined;
    this.#links = new QuorumNetwork(cluster.network, (from, to) => this.#isBlocked(from, to), conditionsOf);
    this.#zab = new ZabRunner(verifier, cluster, clock, this.#links, report, {
      linkTo: (leader, learner) => this.#sideOf(leader, learner)?.link,
      linkFrom: (learner) => this.#connectionsByNode.get(learner)?.leader?.link,
      refuse: (leader, learner) => this.#refuse(leader, learner),
      leave: (node, reason) => {
        this.#connectionsOf(node).leaveReason = reason;
      },
      stops: (node) => events.stops(node),
      serves: (node, epoch) => events.serves(node, epoch),
    });
  }

  decided(node: Node): void {
    this.#connectionsByNode.set(node, newRoleConnections(this.#clock.now));
    if (this.#simulatesZab) this.#zab.begin(node, node.fle?.current.vote.leader ?? -1);
  }

  /** Closes all of a server's connections when it starts a new election or crashes. */
  closeConnections(node: Node): void {
    const leadership = this.#connectionsByNode.get(node);
    if (!leadership) return;
    if (leadership.leader) this.#links.close(leadership.leader.link);
    for (const { link } of leadership.learners.values()) this.#links.close(link);
    this.#connectionsByNode.delete(node);
    this.#zab.end(node);
  }

  /** Sets up the initial leader and its learners before the simulation begins. */
  install(leader: Node, learners: readonly Node[], committed: bigint | undefined): void {
    for (const node of [leader, ...learners]) this.#connectionsByNode.set(node, newRoleConnections(0));
    for (const node of learners) this.#attach(node, leader);
    this.#connectionsOf(leader).established = true;
    this.#zab.install(leader, learners, committed);
  }

  /**
   * Makes all connection changes that are due now, such as a follower connecting or timing out. One change can cause
   * another, so this repeats until none is left.
   */
  update(): void {
    this.#links.unblock(this.#clock.now);
    // Do nothing while packets are still due at this instant. Otherwise, a server could time out just before its packet
    // is delivered.
    if (this.nextArrival() <= this.#clock.now) return;
    let changed = true;
    while (changed) {
      changed = false;
      for (const node of this.#nodes) {
        const reason = node.paused ? undefined : this.#reasonForElection(node);
        if (reason) {
          this.#events.look(node, reason);
          changed = true;
        }
      }
      // If a leader disconnected a learner, loop again so that the learner can react.
      if (this.#hasDropped) changed = true;
      this.#hasDropped = false;
      for (const node of this.#nodes) if (this.#tryAttach(node)) changed = true;
      for (const node of this.#nodes) if (this.#tryToServe(node)) changed = true;
    }
  }

  /** Returns the arrival time of the next packet, or Infinity if none is in flight. */
  nextArrival(): number {
    return this.#links.nextArrival();
  }

  /** Delivers the packets that arrive next. */
  deliver(): void {
    this.#zab.reportCommits();
    for (const { link, to, packet } of this.#links.arrivals()) {
      // Handling a packet in this loop can close a connection or stop a server. Later packets for that connection or
      // server are skipped.
      if (!link.open || to.paused) continue;
      const leadership = this.#connectionsOf(to);
      if (leadership.leader) leadership.leader.heardAt = this.#clock.now;
      const stage = to.leader?.stage;
      this.#zab.receive(link, to, packet);
      if (to.leader?.stage !== stage) leadership.since = this.#clock.now;
    }
  }

  /**
   * Emits trace events for the commits not yet reported. Called after all events at the current time have been handled.
   */
  reportCommits(): void {
    this.#zab.reportCommits();
  }

  /** Returns the virtual time of the next timeout in ms, or Infinity if none is pending. */
  nextDeadline(): number {
    let next = Number.POSITIVE_INFINITY;
    for (const [node, leadership] of this.#connectionsByNode) {
      if (!node.paused) next = Math.min(next, this.#limits.next(node, leadership));
    }
    return next;
  }

  /** Returns the time until this server's next timeout in ms, or Infinity if none is pending. */
  timeUntilTimeout(node: Node): number {
    const leadership = this.#connectionsByNode.get(node);
    return leadership ? this.#limits.next(node, leadership) - this.#clock.now : Number.POSITIVE_INFINITY;
  }

  /**
   * Returns the next time at which a leader gives up waiting for a follower to acknowledge a write, in virtual ms.
   * Returns Infinity unless the scenario is delaying acknowledgements.
   */
  nextAckTimeout(): number {
    let next = Number.POSITIVE_INFINITY;
    if (this.#heldFrom === null) return next;
    for (const [node, { learners }] of this.#connectionsByNode) {
      if (node.paused) continue;
      for (const { ackUntil = next } of learners.values()) next = Math.min(next, ackUntil);
    }
    return next;
  }

  /** Returns the leader that has a quorum of followers, or null if there is none. */
  leader(): Node | null {
    for (const [node, leadership] of this.#connectionsByNode) {
      if (
        isEstablished(node, leadership) &&
        !node.paused &&
        this.#isQuorum(node, this.#reachableLearners(node, leadership))
      )
        return node;
    }
    return null;
  }

  /**
   * Sends `count` client writes to the leader. If no leader has a quorum, sends them to a server that still believes
   * that it leads.
   *
   * @param reach if set, only these servers get the writes for now. The others must wait until the next scenario step.
   */
  write(count: number, reach: readonly number[] | undefined): void {
    const leader = this.leader() ?? this.#nodes.find((node) => !node.paused && node.leader?.stage === "broadcast");
    if (!leader) return;
    if (reach && leader.leader) this.#hold(leader, leader.leader.proposed + 1n, reach);
    this.#zab.write(leader, count, reach);
    if (reach) this.#expectAcks(leader);
  }

  /**
   * Sets a deadline for each follower to acknowledge a write. This is needed only if the scenario delays the
   * acknowledgements on purpose, to leave a write uncommitted.
   */
  #expectAcks(leader: Node): void {
    const leadership = this.#connectionsOf(leader);
    for (const [learner, side] of leadership.learners) {
      const view = leader.leader?.learners.get(learner.sid);
      if (view?.votes && view.stage === "ready") side.ackUntil ??= this.#limits.ackUntil(leadership, this.#clock.now);
    }
  }

  /**
   * Simulates a write that reaches only the servers in `reach`, and stays uncommitted. It blocks the write on its way
   * to every other synchronized server. It also blocks all acknowledgements to the leader.
   *
   * @param from the first zxid of the write
   */
  #hold(leader: Node, from: bigint, reach: readonly number[]): void {
    this.#heldFrom = from;
    for (const [learner, { link }] of this.#connectionsOf(leader).learners) {
      this.#links.hold(link, leader, from);
      const serves = leader.leader?.learners.get(learner.sid)?.stage === "ready";
      if (serves && !reach.includes(learner.sid)) this.#links.hold(link, learner, from);
    }
  }

  /**
   * A scenario can make a write reach only some servers, by blocking packets. This lifts the block, so the waiting
   * proposals and acknowledgements can be delivered.
   */
  release(): void {
    if (this.#heldFrom === null) return;
    this.#heldFrom = null;
    for (const { learners } of this.#connectionsByNode.values()) {
      for (const side of learners.values()) {
        const { link } = side;
        side.ackUntil = undefined;
        this.#links.hold(link, link.learner, null);
        this.#links.hold(link, link.leader, null);
      }
    }
  }

  #connectionsOf(node: Node): RoleConnections {
    const leadership = this.#connectionsByNode.get(node);
    if (!leadership) throw new Error(`server ${node.sid} has not decided on a leader`);
    return leadership;
  }

  #sideOf(leader: Node, learner: number): ConnectionSide | undefined {
    const node = this.#bySid.get(learner);
    return node && this.#connectionsByNode.get(leader)?.learners.get(node);
  }

  #isBlocked(from: Node, to: Node): boolean {
    return to.paused || !this.#isLinkUp(from.index, to.index);
  }

  /** Checks whether `other` cannot reply: it is paused, or the link is cut in at least one direction. */
  #cannotReply(node: Node, other: Node): boolean {
    return this.#isBlocked(node, other) || !this.#isLinkUp(other.index, node.index);
  }

  #reachableLearners(leader: Node, leadership: RoleConnections): Node[] {
    return [...leadership.learners.keys()].filter((learner) => !this.#cannotReply(leader, learner));
  }

  #isQuorum(leader: Node, learners: Iterable<Node>): boolean {
    let support = this.#verifier.none;
    for (const node of [leader, ...learners]) {
      if (node.voter !== undefined) support = this.#verifier.add(support, node.voter);
    }
    return this.#verifier.isQuorum(support);
  }

  #reasonForElection(node: Node): StateReason | undefined {
    const leadership = this.#connectionsByNode.get(node);
    if (!leadership) return undefined;
    if (node.fle?.peerState === "LEADING") return this.#whyLeaderGivesUp(node, leadership) ?? leadership.leaveReason;
    if (leadership.leader) return leadership.leaveReason ?? this.#learnerLosesLeader(node, leadership.leader);
    return this.#clock.now >= this.#limits.connectUntil(node, leadership) ? "leader-unreachable" : undefined;
  }

  #whyLeaderGivesUp(node: Node, leadership: RoleConnections): StateReason | undefined {
    for (const [learner, side] of leadership.learners) {
      const isLate = side.ackUntil !== undefined && this.#clock.now >= side.ackUntil;
      const isLost =
        isLate || this.#hasLostConnection(node, learner, side, this.#limits.maxLearnerSilenceMs(learner, node));
      if (!isLost) continue;
      this.#drop(node, learner, side);
      this.#hasDropped = true;
    }
    if (isEstablished(node, leadership)) {
      if (this.#isQuorum(node, leadership.learners.keys())) {
        leadership.givesUpAt = Number.POSITIVE_INFINITY;
        return undefined;
      }
      // The leader has lost its quorum, but notices this only at its next periodic check. It steps down at that time.
      if (leadership.givesUpAt === Number.POSITIVE_INFINITY) {
        leadership.givesUpAt = this.#limits.nextQuorumCheck(leadership, this.#clock.now);
      }
      return this.#clock.now >= leadership.givesUpAt ? "quorum-lost" : undefined;
    }
    return this.#clock.now >= this.#limits.quorumUntil(leadership) ? "quorum-never" : undefined;
  }

  #drop(leader: Node, learner: Node, { link }: ConnectionSide): void {
    this.#connectionsOf(leader).learners.delete(learner);
    this.#links.close(link);
    this.#zab.handleLearnerDisconnect(leader, learner.sid);
  }

  #refuse(leader: Node, sid: number): void {
    const side = this.#sideOf(leader, sid);
    if (!side) return;
    this.#drop(leader, side.link.learner, side);
    const leadership = this.#connectionsByNode.get(side.link.learner);
    if (leadership) leadership.leaveReason = "leader-behind";
  }

  #learnerLosesLeader(node: Node, side: ConnectionToLeader): StateReason | undefined {
    if (this.#clock.now >= this.#limits.syncUntil(node, side)) return "sync-timeout";
    if (!this.#hasLostConnection(node, side.link.leader, side, this.#limits.maxLeaderSilenceMs(node))) return undefined;
    return side.silentSince === undefined ? "leader-lost" : "leader-silent";
  }

  /**
   * Checks whether `node` has lost its connection to `other`. A connection is lost if it is closed, or silent for
   * `limitMs`.
   */
  #hasLostConnection(node: Node, other: Node, side: ConnectionSide, limitMs: number): boolean {
    if (this.#isSilent(node, other)) {
      side.silentSince ??= this.#clock.now;
      return this.#clock.now >= side.silentSince + limitMs;
    }
    side.silentSince = undefined;
    return !side.link.open;
  }

  /**
   * Checks whether `node` has stopped hearing from `other`. A follower only replies to its leader's pings, so a leader
   * hears nothing if either direction of the link is cut.
   */
  #isSilent(node: Node, other: Node): boolean {
    if (node.fle?.peerState === "LEADING") return this.#cannotReply(node, other);
    return other.paused || !this.#isLinkUp(other.index, node.index);
  }

  /**
   * Checks whether a failed attempt to connect to the chosen leader fails at once. A reachable host refuses the
   * connection immediately if the server on it is not leading. An unreachable host never answers, so the attempt has to
   * time out.
   */
  #isRefused(node: Node): boolean {
    const leader = this.#chosenLeader(node);
    return leader !== undefined && !this.#cannotReply(node, leader);
  }

  #chosenLeader(node: Node): Node | undefined {
    return this.#bySid.get(node.fle?.current.vote.leader ?? -1);
  }

  #tryAttach(node: Node): boolean {
    const leadership = this.#connectionsByNode.get(node);
    if (!leadership || leadership.leader || node.paused || node.fle?.peerState === "LEADING") return false;
    const leader = this.#chosenLeader(node);
    if (leader?.fle?.peerState !== "LEADING" || this.#cannotReply(node, leader)) return false;
    if (!this.#connectionsByNode.has(leader)) return false;
    this.#zab.sendFollowerInfo(this.#attach(node, leader));
    return true;
  }

  #attach(node: Node, leader: Node): Link {
    const { learners } = this.#connectionsOf(leader);
    const old = learners.get(node);
    if (old) this.#drop(leader, node, old);
    const link = this.#links.open(leader, node);
    this.#links.hold(link, leader, this.#heldFrom);
    this.#connectionsOf(node).leader = { link, silentSince: undefined, heardAt: this.#clock.now };
    learners.set(node, { link, silentSince: undefined });
    return link;
  }

  /** If the simulation skips Zab's phases, treats a leader as serving as soon as a quorum has connected to it. */
  #tryToServe(node: Node): boolean {
    const leadership = this.#connectionsByNode.get(node);
    if (this.#simulatesZab || !leadership || leadership.established || node.paused || node.fle?.peerState !== "LEADING")
      return false;
    if (!this.#isQuorum(node, this.#reachableLearners(node, leadership))) return false;
    leadership.established = true;
    leadership.since = this.#clock.now;
    return true;
  }
}
