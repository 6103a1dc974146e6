import type { Cluster } from "../scenario/model/cluster.ts";
import type { StateReason } from "../trace/format/events.ts";
import {
  type ConnectionSide,
  ConnectionTimeouts,
  type ConnectionToLeader,
  isEstablished,
  newRoleConnections,
  type RoleConnections,
} from "./connection-state.ts";
import { Links } from "./network-links.ts";
import { type Link, QuorumNetwork } from "./quorum-network.ts";
import type { Clock, Node } from "./simulated-server.ts";
import type { TraceReporter } from "./trace-reporter.ts";
import { ZabRunner } from "./zab-runner.ts";

export interface LeaderConnectionEvents {
  /** The server must start a new election. */
  look(node: Node, reason: StateReason): void;
  /** The server has reached the point in synchronization at which the next step crashes it. */
  stops(node: Node): void;
  serves(node: Node, epoch: number): void;
}

function isLeading(node: Node): boolean {
  return node.electionState?.peerState === "LEADING";
}

function acceptsWrites(node: Node): boolean {
  return !node.paused && node.leader?.stage === "broadcast";
}

/**
 * Manages the connections between leaders and learners, and their timeouts. Servers notice a closed connection at once,
 * and a silent one only after a timeout. `ZabRunner` handles the packets.
 */
export class LeaderConnections {
  readonly #nodes: readonly Node[];
  readonly #limits: ConnectionTimeouts;
  readonly #simulatesZab: boolean;
  readonly #clock: Clock;
  readonly #isLinkUp: (from: number, to: number) => boolean;
  readonly #events: LeaderConnectionEvents;
  readonly #bySid: ReadonlyMap<number, Node>;
  readonly #connectionsByNode = new Map<Node, RoleConnections>();
  readonly #links: QuorumNetwork;
  readonly #zab: ZabRunner;
  /** The first zxid of a write that reaches only some servers. Its other packets wait until the next step. */
  #heldFrom: bigint | null = null;

  constructor(
    nodes: readonly Node[],
    cluster: Cluster,
    clock: Clock,
    carries: (from: number, to: number) => boolean,
    report: TraceReporter | undefined,
    events: LeaderConnectionEvents,
  ) {
    this.#nodes = nodes;
    this.#bySid = new Map(nodes.map((node) => [node.sid, node]));
    this.#limits = new ConnectionTimeouts(cluster, (node) => this.#isRefused(node));
    this.#simulatesZab = cluster.until === "established";
    this.#clock = clock;
    this.#isLinkUp = carries;
    this.#events = events;
    const links = Links.of(cluster);
    const conditionsOf = links ? (from: Node, to: Node) => links.conditions(from.sid, to.sid) : undefined;
    this.#links = new QuorumNetwork(cluster.network, (from, to) => this.#isBlocked(from, to), conditionsOf);
    this.#zab = new ZabRunner(cluster, clock, this.#links, report, {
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
    const leader = node.electionState?.current.vote.leader;
    if (this.#simulatesZab && leader != null) this.#zab.begin(node, leader);
  }

  closeConnections(node: Node): void {
    const connections = this.#connectionsByNode.get(node);
    if (!connections) return;
    if (connections.leader) this.#links.close(connections.leader.link);
    for (const { link } of connections.learners.values()) this.#links.close(link);
    this.#connectionsByNode.delete(node);
    this.#zab.end(node);
  }

  /** Sets up the initial leader and its learners before the simulation begins. */
  install(leader: Node, learners: readonly Node[], committed: bigint): void {
    for (const node of [leader, ...learners]) this.#connectionsByNode.set(node, newRoleConnections(0));
    for (const node of learners) this.#attach(node, leader);
    this.#connectionsOf(leader).established = true;
    this.#zab.install(leader, learners, committed);
  }

  /** Makes the connection changes that are due now. One can cause another, so this repeats until none is left. */
  update(): void {
    this.#links.unblock(this.#clock.now);
    // Wait for the packets that are due now, or a server could time out just before its packet is delivered.
    if (this.nextArrival() <= this.#clock.now) return;
    let changed = true;
    while (changed) {
      changed = false;
      for (const node of this.#nodes) if (this.#reactToLosses(node)) changed = true;
      for (const node of this.#nodes) if (this.#tryAttach(node)) changed = true;
      for (const node of this.#nodes) this.#tryToServe(node);
    }
  }

  makeFast(): void {
    this.#links.makeFast();
  }

  nextArrival(): number {
    return this.#links.nextArrival();
  }

  deliver(): void {
    this.#zab.reportCommits();
    for (const { link, to, packet } of this.#links.arrivals()) {
      // An earlier packet in this loop may have closed the connection or stopped the server.
      if (!link.open || to.paused) continue;
      const connections = this.#connectionsOf(to);
      if (connections.leader) connections.leader.heardAt = this.#clock.now;
      const stage = to.leader?.stage;
      this.#zab.receive(link, to, packet);
      if (to.leader?.stage !== stage) connections.since = this.#clock.now;
    }
  }

  /** Called after all events at the current time have been handled. */
  reportCommits(): void {
    this.#zab.reportCommits();
  }

  /** Infinity if no timeout is pending. */
  nextDeadline(): number {
    let next = Number.POSITIVE_INFINITY;
    for (const [node, connections] of this.#connectionsByNode) {
      if (!node.paused) next = Math.min(next, this.#limits.next(node, connections));
    }
    return next;
  }

  timeUntilTimeout(node: Node): number {
    const connections = this.#connectionsByNode.get(node);
    return connections ? this.#limits.next(node, connections) - this.#clock.now : Number.POSITIVE_INFINITY;
  }

  /** When a leader next gives up waiting for an ACK. Infinity unless the scenario is delaying them. */
  nextAckTimeout(): number {
    let next = Number.POSITIVE_INFINITY;
    if (this.#heldFrom === null) return next;
    // A leader with such a deadline is never paused, because a step that pauses it releases the ACKs.
    for (const { learners } of this.#connectionsByNode.values()) {
      for (const { ackUntil = next } of learners.values()) next = Math.min(next, ackUntil);
    }
    return next;
  }

  /**
   * Returns the leaders that have a quorum of followers, the highest epoch and sid first. There can be several only if
   * the member lists differ.
   */
  leaders(): Node[] {
    const leaders: Node[] = [];
    for (const [node, connections] of this.#connectionsByNode) {
      if (
        isEstablished(node, connections) &&
        !node.paused &&
        this.#isQuorum(node, this.#reachableLearners(node, connections))
      ) {
        if (!node.members) return [node];
        leaders.push(node);
      }
    }
    return leaders.sort((a, b) => b.history.currentEpoch - a.history.currentEpoch || b.sid - a.sid);
  }

  /**
   * If no leader has a quorum, the writes go to a server that still believes that it leads. With `reach`, the other
   * servers get them only in the next step. With `via`, they go to the leader of that server.
   */
  write(count: number, reach: readonly number[] | undefined, via: Node | undefined): void {
    const leader = this.#findWriter(via);
    if (!leader) return;
    if (reach && leader.leader) this.#hold(leader, leader.leader.proposed + 1n, reach);
    this.#zab.write(leader, count, reach && this.listReachable(reach, via));
    if (reach) this.#expectAcks(leader);
  }

  /** Leaves out the servers that cannot get a write now, because they are down, paused or cut off. */
  listReachable(reach: readonly number[], via: Node | undefined): readonly number[] {
    const leader = this.#findWriter(via);
    if (!leader) return reach;
    return reach.filter((sid) => {
      const node = this.#bySid.get(sid);
      return node?.electionState && (node === leader || !this.#isBlocked(leader, node));
    });
  }

  #findWriter(via: Node | undefined): Node | undefined {
    return via ? this.#leaderBehind(via) : (this.leaders()[0] ?? this.#nodes.find(acceptsWrites));
  }

  /** The leader that gets the writes of this server's clients (FollowerRequestProcessor.run). */
  #leaderBehind(node: Node): Node | undefined {
    if (acceptsWrites(node)) return node;
    const link = this.#connectionsByNode.get(node)?.leader?.link;
    if (!link?.open || node.paused || node.learner?.stage !== "broadcast") return undefined;
    return acceptsWrites(link.leader) && !this.#isBlocked(node, link.leader) ? link.leader : undefined;
  }

  /** Deadlines are needed only if the scenario delays the ACKs, to leave a write uncommitted. */
  #expectAcks(leader: Node): void {
    const connections = this.#connectionsOf(leader);
    for (const [learner, side] of connections.learners) {
      const view = leader.leader?.learners.get(learner.sid);
      if (view?.votes && view.stage === "ready") side.ackUntil ??= this.#limits.ackUntil(connections, this.#clock.now);
    }
  }

  /**
   * Blocks a write on its way to the synchronized servers outside `reach`, and all ACKs, so that it stays uncommitted.
   */
  #hold(leader: Node, from: bigint, reach: readonly number[]): void {
    this.#heldFrom = from;
    for (const [learner, { link }] of this.#connectionsOf(leader).learners) {
      this.#links.hold(link, leader, from);
      const serves = leader.leader?.learners.get(learner.sid)?.stage === "ready";
      if (serves && !reach.includes(learner.sid)) this.#links.hold(link, learner, from);
    }
  }

  /** Undoes `#hold`. */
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
    const connections = this.#connectionsByNode.get(node);
    if (!connections) throw new Error(`server ${node.sid} has not decided on a leader`);
    return connections;
  }

  #sideOf(leader: Node, learner: number): ConnectionSide | undefined {
    const node = this.#bySid.get(learner);
    return node && this.#connectionsByNode.get(leader)?.learners.get(node);
  }

  #isBlocked(from: Node, to: Node): boolean {
    return to.paused || !this.#isLinkUp(from.index, to.index);
  }

  #cannotReply(node: Node, other: Node): boolean {
    return this.#isBlocked(node, other) || !this.#isLinkUp(other.index, node.index);
  }

  #reachableLearners(leader: Node, connections: RoleConnections): Node[] {
    return [...connections.learners.keys()].filter((learner) => !this.#cannotReply(leader, learner));
  }

  #isQuorum(leader: Node, learners: Iterable<Node>): boolean {
    return leader.self.verifier.containsQuorum([leader, ...learners].map(({ sid }) => sid));
  }

  /** Returns true if the server dropped a learner or started a new election. */
  #reactToLosses(node: Node): boolean {
    const connections = this.#connectionsByNode.get(node);
    if (!connections || node.paused) return false;
    let hasDropped = false;
    if (isLeading(node)) {
      hasDropped = this.#dropLostLearners(node, connections);
      this.#scheduleGivingUp(node, connections);
    }
    const reason = this.#reasonForElection(node, connections);
    if (reason) this.#events.look(node, reason);
    return hasDropped || reason !== undefined;
  }

  /** Disconnects the learners that are gone, silent or late with an ACK. Returns true if there were any. */
  #dropLostLearners(leader: Node, { learners }: RoleConnections): boolean {
    let hasDropped = false;
    for (const [learner, side] of learners) {
      const isLate = this.#clock.now >= (side.ackUntil ?? Number.POSITIVE_INFINITY);
      const maxSilenceMs = this.#limits.maxLearnerSilenceMs(learner, leader);
      if (isLate || this.#hasLostConnection(leader, learner, side, maxSilenceMs)) {
        this.#drop(leader, learner, side);
        hasDropped = true;
      }
    }
    return hasDropped;
  }

  /** A leader notices the loss of its quorum only at its next periodic check. Until then, the quorum can come back. */
  #scheduleGivingUp(leader: Node, connections: RoleConnections): void {
    if (!isEstablished(leader, connections)) return;
    if (this.#isQuorum(leader, connections.learners.keys())) {
      connections.givesUpAt = Number.POSITIVE_INFINITY;
    } else if (connections.givesUpAt === Number.POSITIVE_INFINITY) {
      connections.givesUpAt = this.#limits.nextQuorumCheck(connections, this.#clock.now);
    }
  }

  #reasonForElection(node: Node, connections: RoleConnections): StateReason | undefined {
    if (isLeading(node)) return this.#whyLeaderGivesUp(node, connections) ?? connections.leaveReason;
    if (connections.leader) return connections.leaveReason ?? this.#whyLearnerGivesUp(node, connections.leader);
    return this.#clock.now >= this.#limits.connectUntil(node, connections) ? "leader-unreachable" : undefined;
  }

  #whyLeaderGivesUp(leader: Node, connections: RoleConnections): StateReason | undefined {
    const { now } = this.#clock;
    if (isEstablished(leader, connections)) return now >= connections.givesUpAt ? "quorum-lost" : undefined;
    return now >= this.#limits.quorumUntil(connections) ? "quorum-never" : undefined;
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
    this.#connectionsOf(side.link.learner).leaveReason = "leader-behind";
  }

  #whyLearnerGivesUp(node: Node, side: ConnectionToLeader): StateReason | undefined {
    if (this.#clock.now >= this.#limits.syncUntil(node, side)) return "sync-timeout";
    if (!this.#hasLostConnection(node, side.link.leader, side, this.#limits.maxLeaderSilenceMs(node))) return undefined;
    return side.silentSince === undefined ? "leader-lost" : "leader-silent";
  }

  /** Also starts or clears the timer for the other end's silence. */
  #hasLostConnection(node: Node, other: Node, side: ConnectionSide, limitMs: number): boolean {
    if (this.#isSilent(node, other)) {
      side.silentSince ??= this.#clock.now;
      return this.#clock.now >= side.silentSince + limitMs;
    }
    side.silentSince = undefined;
    return !side.link.open;
  }

  /** A follower only replies to its leader's pings, so a leader hears nothing if either direction is cut. */
  #isSilent(node: Node, other: Node): boolean {
    if (isLeading(node)) return this.#cannotReply(node, other);
    return other.paused || !this.#isLinkUp(other.index, node.index);
  }

  /** A reachable host that is not leading refuses a connection at once. An unreachable one lets it time out. */
  #isRefused(node: Node): boolean {
    const leader = this.#chosenLeader(node);
    return leader !== undefined && !this.#cannotReply(node, leader);
  }

  #chosenLeader(node: Node): Node | undefined {
    const leader = node.electionState?.current.vote.leader;
    return leader == null ? undefined : this.#bySid.get(leader);
  }

  #tryAttach(node: Node): boolean {
    const connections = this.#connectionsByNode.get(node);
    if (!connections || connections.leader || node.paused || isLeading(node)) return false;
    const leader = this.#chosenLeader(node);
    if (!leader || !isLeading(leader) || this.#cannotReply(node, leader)) return false;
    this.#zab.sendFollowerInfo(this.#attach(node, leader));
    return true;
  }

  #attach(node: Node, leader: Node): Link {
    const { learners } = this.#connectionsOf(leader);
    const link = this.#links.open(leader, node);
    this.#links.hold(link, leader, this.#heldFrom);
    this.#connectionsOf(node).leader = { link, silentSince: undefined, heardAt: this.#clock.now };
    learners.set(node, { link, silentSince: undefined });
    return link;
  }

  /** If Zab is not simulated, a leader serves as soon as a quorum has connected. */
  #tryToServe(node: Node): void {
    if (this.#simulatesZab || node.paused || !isLeading(node)) return;
    const connections = this.#connectionsOf(node);
    if (connections.established || !this.#isQuorum(node, this.#reachableLearners(node, connections))) return;
    connections.established = true;
    connections.since = this.#clock.now;
  }
}
