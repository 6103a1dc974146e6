import type { Cluster, Release } from "../../scenario/model/cluster.ts";
import { defaultRelease } from "../../scenario/model/defaults.ts";
import { sortUnique } from "../../trace/cluster/sids.ts";
import type { StateReason } from "../../trace/format/events.ts";
import type { QuorumVerifier } from "../election/quorum.ts";
import { ackersOf } from "../zab/broadcast.ts";
import { fastForward, type History, loadDatabase } from "../zab/history.ts";
import { initialLeader, startLeading, stepLeader } from "../zab/leader.ts";
import type { LeaderInput, LeaderState } from "../zab/leader-state.ts";
import {
  historyAfterShutdown,
  initialLearner,
  registrationPacket,
  type SyncOrder,
  startFollowing,
  stepLearner,
} from "../zab/learner.ts";
import type { Packet, ZabEffect } from "../zab/packets.ts";
import type { Node } from "./node.ts";
import type { Clock } from "./processes.ts";
import type { Link, QuorumNetwork } from "./quorum-network.ts";
import type { TraceReporter } from "./trace-reporter.ts";
import { toZabEvent } from "./zab-event.ts";

/** What learners do differently, by release. */
const orders: Readonly<Record<Release, SyncOrder>> = {
  "3.8.0": { epochFirst: true, logsOpen: true },
  "3.8.5": { epochFirst: false, logsOpen: true },
  "3.9.3": { epochFirst: false, logsOpen: false },
};

/** What leaders and learners want of the ensemble around them. */
export interface ZabCallbacks {
  /** The leader's link to that learner; undefined when there is none any more. */
  linkTo(leader: Node, learner: number): Link | undefined;
  /** The learner's link to its leader. */
  linkFrom(learner: Node): Link | undefined;
  /** The leader closes that connection, since the learner is ahead of it. */
  refuse(leader: Node, learner: number): void;
  /** The server gives up, as soon as it has done what it is doing. */
  leave(node: Node, reason: StateReason): void;
  /** The server has come to where it is to crash: nothing more happens in it. */
  stops(node: Node): void;
  /** The server serves in that epoch: what it votes takes it on. */
  serves(node: Node, epoch: number): void;
}

/** Runs Zab on servers that have decided: gives leaders and learners what happens, and does what they want done. */
export class ZabRunner {
  readonly #verifier: QuorumVerifier;
  readonly #commitLogCount: number;
  readonly #order: SyncOrder;
  readonly #clock: Clock;
  readonly #links: QuorumNetwork;
  readonly #report: TraceReporter | undefined;
  readonly #wishes: ZabCallbacks;
  /** What leaders have committed and not told yet: they tell it when all has been heard that comes at that moment. */
  readonly #untold = new Map<Node, { count: number; zxid: bigint; servers: readonly number[] }>();

  constructor(
    verifier: QuorumVerifier,
    { commitLogCount, release = defaultRelease }: Cluster,
    clock: Clock,
    links: QuorumNetwork,
    report: TraceReporter | undefined,
    wishes: ZabCallbacks,
  ) {
    this.#verifier = verifier;
    this.#commitLogCount = commitLogCount;
    this.#order = orders[release];
    this.#clock = clock;
    this.#links = links;
    this.#report = report;
    this.#wishes = wishes;
  }

  /** The server has decided on a leader: discovery begins. */
  begin(node: Node, leader: number): void {
    const { history } = node;
    const detail = { leader, zxid: history.zxid };
    this.#report?.event({ type: "phase", t: this.#clock.now, sid: node.sid, phase: "discovery", detail });
    if (leader === node.sid) {
      const { state, effects } = startLeading(node.sid, this.#verifier, history, this.#commitLogCount);
      this.#led(node, state, effects);
    } else node.learner = startFollowing(leader, node.self.votes, history, this.#commitLogCount, this.#order);
  }

  /** Makes a server the leader, with its followers, before anything has happened. */
  install(leader: Node, learners: readonly Node[], committed: bigint | undefined): void {
    const followers = new Map(learners.map((node) => [node.sid, { zxid: node.history.zxid, votes: node.self.votes }]));
    const { sid, history } = leader;
    const count = this.#commitLogCount;
    leader.leader = initialLeader(sid, this.#verifier, history, count, followers, committed);
    leader.history = leader.leader.history;
    for (const node of learners) {
      node.learner = initialLearner(sid, node.self.votes, node.history, count, this.#order);
    }
  }

  /** The server leaves its leader, or stops leading; what it has logged stays. */
  end(node: Node): void {
    this.tell();
    const history = node.learner ? historyAfterShutdown(node.learner) : node.history;
    if (node.learner || node.leader) node.history = fastForward(history, this.#commitLogCount);
    node.leader = null;
    node.learner = null;
  }

  /** The learner has connected, and says who it is. */
  introduce(link: Link): void {
    const { learner } = link.learner;
    if (learner) this.#links.send(this.#clock.now, link, link.leader, registrationPacket(learner));
  }

  /** The leader hears that a learner's connection is gone. */
  gone(leader: Node, learner: number): void {
    if (leader.leader) this.#lead(leader, leader.leader, { kind: "gone", from: learner });
  }

  receive({ learner }: Link, to: Node, packet: Packet): void {
    if (to.learner) {
      const { state, effects } = stepLearner(to.learner, packet);
      to.learner = state;
      to.history = state.history;
      this.#perform(to, state.leader, effects);
    } else if (to.leader) this.#lead(to, to.leader, { kind: "packet", from: learner.sid, packet });
  }

  /**
   * Clients want so many transactions of a leader that serves.
   *
   * @param reach who gets them before the next step, where the step says so: told with them
   */
  write(leader: Node, count: number, reach: readonly number[] | undefined): void {
    if (leader.leader) this.#lead(leader, leader.leader, { kind: "write", count }, reach);
  }

  /** Tells what has been committed since it was last told. */
  tell(): void {
    for (const [node, { count, zxid, servers: first }] of this.#untold) {
      const now = node.leader ? ackersOf(node.leader, zxid) : [];
      const servers = sortUnique([...first, ...now]);
      this.#report?.event({ type: "commit", t: this.#clock.now, sid: node.sid, count, zxid, servers });
    }
    this.#untold.clear();
  }

  #lead(node: Node, before: LeaderState, input: LeaderInput, reach?: readonly number[]): void {
    const { state, effects } = stepLeader(before, input);
    this.#led(node, state, effects, reach);
  }

  #led(node: Node, state: LeaderState, effects: readonly ZabEffect[], reach?: readonly number[]): void {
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
      switch (effect.kind) {
        case "send": {
          const link = leader === node.sid ? this.#wishes.linkTo(node, effect.to) : this.#wishes.linkFrom(node);
          if (link) this.#links.send(now, link, link.leader === node ? link.learner : link.leader, effect.packet);
          break;
        }
        case "refuse":
          this.#wishes.refuse(node, effect.from);
          break;
        case "leave":
          this.#wishes.leave(node, effect.reason);
          break;
        case "serves":
          this.#wishes.serves(node, effect.epoch);
          break;
        case "committed": {
          const { count = 0 } = this.#untold.get(node) ?? {};
          const { zxid, servers } = effect;
          if (this.#report) this.#untold.set(node, { count: count + effect.count, zxid, servers });
          break;
        }
      }
    }
  }

  /** What was to follow does not happen: the server has what is on its disk. */
  #stop(node: Node, history: History): void {
    node.history = history;
    if (node.learner) node.learner = { ...node.learner, history, snapshot: null };
    if (node.leader) node.leader = { ...node.leader, history };
    node.failsAt = null;
    node.failedWith = loadDatabase(history, this.#commitLogCount).zxid;
    this.#wishes.stops(node);
  }
}
