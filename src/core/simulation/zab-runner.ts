import { sortUnique } from "../lists.ts";
import type { Cluster, Release } from "../scenario/model/cluster.ts";
import { defaultRelease } from "../scenario/model/defaults.ts";
import type { StateReason, TraceEvent, ZxidRange } from "../trace/format/events.ts";
import {
  ackersOf,
  initialLeader,
  type LeaderInput,
  type LeaderState,
  startLeading,
  stepLeader,
} from "../zab/leader.ts";
import {
  historyAfterShutdown,
  initialLearner,
  registrationPacket,
  type SyncOrder,
  startFollowing,
  stepLearner,
} from "../zab/learner.ts";
import type { Packet, ZabEffect } from "../zab/packets.ts";
import { fastForward, type History, loadDatabase } from "../zab/transaction-history.ts";
import type { TransactionLog } from "../zab/transaction-log.ts";
import type { Link, QuorumNetwork } from "./quorum-network.ts";
import type { Clock, Node } from "./simulated-server.ts";
import type { TraceReporter } from "./trace-reporter.ts";

/** How a learner handles NEWLEADER in each release. */
const syncOrderByRelease: Readonly<Record<Release, SyncOrder>> = {
  "3.8.0": { epochFirst: true, logsUncommittedEarly: true },
  "3.8.5": { epochFirst: false, logsUncommittedEarly: true },
  "3.9.3": { epochFirst: false, logsUncommittedEarly: false },
};

export interface ZabCallbacks {
  linkTo(leader: Node, learner: number): Link | undefined;
  linkFrom(learner: Node): Link | undefined;
  /** Disconnects a learner that has newer data than the leader. */
  refuse(leader: Node, learner: number): void;
  /** Makes the server start a new election, once it has finished handling the current packet or write. */
  leave(node: Node, reason: StateReason): void;
  /** Stops a server at the crash point that the scenario specifies. */
  stops(node: Node): void;
  serves(node: Node, epoch: number): void;
}

/** Simulates Zab after an election. It passes packets to leaders and learners, and sends their replies. */
export class ZabRunner {
  readonly #commitLogCount: number;
  readonly #order: SyncOrder;
  readonly #clock: Clock;
  readonly #links: QuorumNetwork;
  readonly #report: TraceReporter | undefined;
  readonly #callbacks: ZabCallbacks;
  /** Delayed so that the `commit` event also lists ACKs that arrive later in the same ms. */
  readonly #pendingCommits = new Map<Node, { count: number; zxid: bigint; servers: readonly number[] }>();

  constructor(
    { commitLogCount, release = defaultRelease }: Cluster,
    clock: Clock,
    links: QuorumNetwork,
    report: TraceReporter | undefined,
    callbacks: ZabCallbacks,
  ) {
    this.#commitLogCount = commitLogCount;
    this.#order = syncOrderByRelease[release];
    this.#clock = clock;
    this.#links = links;
    this.#report = report;
    this.#callbacks = callbacks;
  }

  begin(node: Node, leader: number): void {
    const { history } = node;
    const detail = { leader, zxid: history.zxid };
    this.#report?.event({ type: "phase", t: this.#clock.now, sid: node.sid, phase: "discovery", detail });
    if (leader === node.sid) {
      const { state, effects } = startLeading(node.sid, node.self.verifier, history, this.#commitLogCount);
      this.#applyLeaderStep(node, state, effects);
    } else node.learner = startFollowing(leader, node.self.canVote, history, this.#commitLogCount, this.#order);
  }

  /** Sets up the initial leader and its learners before the simulation begins. */
  install(leader: Node, learners: readonly Node[], committed: bigint): void {
    const followers = new Map(
      learners.map((node) => [node.sid, { zxid: node.history.zxid, votes: node.self.canVote }]),
    );
    const { sid, history } = leader;
    const count = this.#commitLogCount;
    leader.leader = initialLeader(sid, leader.self.verifier, history, count, followers, committed);
    leader.history = leader.leader.history;
    for (const node of learners) {
      node.learner = initialLearner(sid, node.self.canVote, node.history, count, this.#order);
    }
  }

  /** Ends a server's role as leader or learner. It keeps the transactions that it has logged. */
  end(node: Node): void {
    this.reportCommits();
    const history = node.learner ? historyAfterShutdown(node.learner) : node.history;
    if (node.learner || node.leader) node.history = fastForward(history, this.#commitLogCount);
    node.leader = null;
    node.learner = null;
  }

  sendFollowerInfo(link: Link): void {
    const { learner } = link.learner;
    if (learner) this.#links.send(this.#clock.now, link, link.leader, registrationPacket(learner));
  }

  handleLearnerDisconnect(leader: Node, learner: number): void {
    if (leader.leader) this.#stepLeader(leader, leader.leader, { kind: "gone", from: learner });
  }

  receive({ learner }: Link, to: Node, packet: Packet): void {
    if (to.learner) {
      const { state, effects } = stepLearner(to.learner, packet);
      to.learner = state;
      to.history = state.history;
      this.#perform(to, state.leader, effects);
    } else if (to.leader) this.#stepLeader(to, to.leader, { kind: "packet", from: learner.sid, packet });
  }

  /** `reach` is only copied into the trace. */
  write(leader: Node, count: number, reach: readonly number[] | undefined): void {
    if (leader.leader) this.#stepLeader(leader, leader.leader, { kind: "write", count }, reach);
  }

  reportCommits(): void {
    for (const [node, { count, zxid, servers: first }] of this.#pendingCommits) {
      const now = node.leader ? ackersOf(node.leader, zxid) : [];
      const servers = sortUnique([...first, ...now]);
      this.#report?.event({ type: "commit", t: this.#clock.now, sid: node.sid, count, zxid, servers });
    }
    this.#pendingCommits.clear();
  }

  #stepLeader(node: Node, before: LeaderState, input: LeaderInput, reach?: readonly number[]): void {
    const { state, effects } = stepLeader(before, input);
    this.#applyLeaderStep(node, state, effects, reach);
  }

  #applyLeaderStep(node: Node, state: LeaderState, effects: readonly ZabEffect[], reach?: readonly number[]): void {
    node.leader = state;
    node.history = state.history;
    this.#perform(node, node.sid, effects, reach);
  }

  #perform(node: Node, leader: number, effects: readonly ZabEffect[], reach?: readonly number[]): void {
    const { now } = this.#clock;
    for (const effect of effects) {
      if (effect.kind === "reached") {
        if (effect.moment !== node.failsAt) continue;
        this.#stop(node, effect.history);
        return;
      }
      if (this.#report) {
        const event = toZabEvent(now, node, leader, effect, reach);
        if (event) this.#report.event(event);
      }
      this.#apply(node, leader, effect);
    }
  }

  #apply(node: Node, leader: number, effect: ZabEffect): void {
    switch (effect.kind) {
      case "send": {
        const link = leader === node.sid ? this.#callbacks.linkTo(node, effect.to) : this.#callbacks.linkFrom(node);
        if (link)
          this.#links.send(this.#clock.now, link, link.leader === node ? link.learner : link.leader, effect.packet);
        break;
      }
      case "refuse":
        this.#callbacks.refuse(node, effect.from);
        break;
      case "leave":
        this.#callbacks.leave(node, effect.reason);
        break;
      case "serves":
        this.#callbacks.serves(node, effect.epoch);
        break;
      case "committed": {
        const { count = 0 } = this.#pendingCommits.get(node) ?? {};
        const { zxid, servers } = effect;
        if (this.#report) this.#pendingCommits.set(node, { count: count + effect.count, zxid, servers });
        break;
      }
    }
  }

  /** Freezes a server with the data that it has written so far, so that the next step can crash it at this point. */
  #stop(node: Node, history: History): void {
    node.history = history;
    if (node.learner) node.learner = { ...node.learner, history, snapshot: null };
    if (node.leader) node.leader = { ...node.leader, history };
    node.failsAt = null;
    node.zxidAfterCrash = loadDatabase(history, this.#commitLogCount).zxid;
    this.#callbacks.stops(node);
  }
}

/**
 * Undefined for effects that the trace does not record. A leader passes its own sid as `leader`. `reach` is set if the
 * scenario limits a write to some servers.
 */
function toZabEvent(
  t: number,
  { sid, history }: Node,
  leader: number,
  effect: ZabEffect,
  reach: readonly number[] | undefined,
): TraceEvent | undefined {
  switch (effect.kind) {
    case "refuse": {
      const { from, currentEpoch, zxid } = effect;
      return { type: "refuse", t, sid, from, currentEpoch, zxid };
    }
    case "epoch": {
      const { file, epoch, was, heard } = effect;
      return { type: "epoch", t, sid, leader, file, epoch, was, ...(heard && { heard }) };
    }
    case "synchronizes":
      return { type: "phase", t, sid, phase: "synchronization", detail: { leader, epoch: effect.epoch } };
    case "synchronized": {
      const { kind, discarded, inTree, received, ...syncFields } = effect;
      const changes = {
        ...ranges("discarded", discarded),
        ...ranges("inTree", inTree),
        ...ranges("received", received),
      };
      const detail = { leader, ...syncFields, ...changes };
      return { type: "phase", t, sid, phase: "synchronization", detail };
    }
    case "serves": {
      const detail = { leader, epoch: effect.epoch, zxid: history.zxid };
      return { type: "phase", t, sid, phase: "broadcast", detail };
    }
    case "proposed": {
      const { count, zxid } = effect;
      return { type: "propose", t, sid, count, zxid, ...(reach && { reach }) };
    }
    case "logged":
      return { type: "logged", t, sid, leader, count: effect.count, zxid: effect.zxid };
  }
}

function ranges<Key extends string>(key: Key, log: TransactionLog): { [key in Key]?: ZxidRange[] } {
  if (log.length === 0) return {};
  return { [key]: log.map(({ first, last }): ZxidRange => [first, last]) } as { [key in Key]: ZxidRange[] };
}
