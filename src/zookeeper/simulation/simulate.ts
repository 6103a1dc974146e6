import { InputError } from "../../errors/input-error.ts";
import type { Action, Cluster, CrashPoint, Server, Step } from "../../scenario/model/cluster.ts";
import { serializeStep } from "../../scenario/normalize/to-json.ts";
import { WaitForecast } from "../../simulation/estimate-events.ts";
import { isRandomNetwork, Links } from "../../simulation/network-links.ts";
import { hasOwnLists } from "../../trace/cluster/member-lists.ts";
import type { ResultEvent, StateReason, TraceEvent } from "../../trace/format/events.ts";
import { sortUnique } from "../../trace/lists.ts";
import { epochOf } from "../../zxid.ts";
import { QuorumVerifier } from "../election/quorum.ts";
import { initialServer } from "../election/server-state.ts";
import type { Notification } from "../election/vote.ts";
import { type History, loadDatabase } from "../zab/transaction-history.ts";
import { lastZxidOf } from "../zab/transaction-log.ts";
import { Network } from "./election-network.ts";
import { type Clock, ElectionRunner } from "./election-runner.ts";
import { buildInitialHistories, emptyHistory } from "./initial-history.ts";
import { LeaderConnections } from "./leader-connections.ts";
import { LivelockDetector } from "./livelock-detector.ts";
import type { ReplyLoop } from "./reply-loop.ts";
import { type Node, newNode, reportedVote, startProcess } from "./simulated-server.ts";
import { TraceReporter } from "./trace-reporter.ts";

/**
 * Simulates a cluster's scenario steps with ZooKeeper's election and Zab.
 *
 * The same cluster produces the same events and result on any machine, because time is virtual and all randomness comes
 * from the cluster's seed.
 *
 * @param emit called with each event as it happens; omit it for a faster run
 * @param givesUp whether to throw as soon as the election is stalled, instead of at the event limit
 * @returns the last line of the trace, with the leader and each server's final state
 * @throws InputError if the cluster does not settle within the event limit
 */
export function simulate(cluster: Cluster, emit?: (event: TraceEvent) => void, givesUp = false): ResultEvent {
  const simulation = new Simulation(cluster, emit);
  cluster.steps.forEach((step, index) => {
    simulation.run(step, index, givesUp);
  });
  return simulation.result();
}

/** It is normal for each server to leave its leader once in a step, so a livelock is suspected only above that. */
const abandonedLeadersBeforeCheck = 1;

/** An election is stalled if it makes no progress while each vote and its reply get through this many times. */
export const stalledAfterResends = 200;

/**
 * With differing member lists, each resent vote can give its sender a quorum that the reply of a leader takes away
 * again. After this many resends without progress, the step ends as one that repeats.
 */
const futileAfterResends = 10;

/** The simulation's internals, exposed so that the `check` command can choose the order of messages and timeouts. */
export interface SimulationParts {
  readonly nodes: readonly Node[];
  readonly network: Network;
  readonly processes: ElectionRunner;
  readonly ensemble: LeaderConnections;
  readonly clock: Clock;
  readonly report: TraceReporter | undefined;
  /** Performs a scenario step's action, such as a crash, without simulating how the servers react. */
  act(action: Action): void;
}

/** Simulates a ZooKeeper cluster in virtual time: its servers, its network and the scenario steps that affect them. */
export class Simulation {
  readonly #cluster: Cluster;
  readonly #nodes: readonly Node[];
  readonly #bySid: ReadonlyMap<number, Node>;
  readonly #network: Network;
  readonly #ensemble: LeaderConnections;
  readonly #report: TraceReporter | undefined;
  readonly #clock: Clock = { now: 0 };
  readonly #processes: ElectionRunner;
  #ensembleNeedsUpdate = false;
  /**
   * Set when a server gets to the point in synchronization at which the next step crashes it. The current step then
   * ends.
   */
  #reachedCrashPoint = false;
  #abandonedLeaders = 0;
  /** See `#suspend`. */
  readonly #suspended = new Set<Node>();
  readonly #beforeEvents: (() => void) | undefined;

  /** @param beforeEvents called whenever the simulation is about to deliver messages and fire timers */
  constructor(cluster: Cluster, emit?: (event: TraceEvent) => void, beforeEvents?: (parts: SimulationParts) => void) {
    this.#cluster = cluster;
    const verifier = createVerifier(cluster.servers);
    const histories = buildInitialHistories(cluster);
    this.#nodes = cluster.servers.map((server, index) => {
      return newNode(index, server, histories.get(server.sid) as History, verifier, cluster.timing);
    });
    this.#bySid = new Map(this.#nodes.map((node) => [node.sid, node]));
    const voters = this.#nodes.filter((node) => node.self.canVote).map((node) => node.index);
    const sids = this.#nodes.map(({ sid }) => sid);
    this.#network = new Network(sids, voters, cluster.network, Links.of(cluster));
    for (const { sid, members } of cluster.servers) if (members) this.#setMembers(this.#node(sid), members);
    this.#report = emit && new TraceReporter(emit);
    this.#processes = new ElectionRunner(this.#nodes, this.#network, this.#clock, this.#report, (node) => {
      this.#ensemble.decided(node);
      this.#ensembleNeedsUpdate = true;
    });
    const carries = (from: number, to: number) => this.#network.isLinkIntact(from, to);
    this.#ensemble = new LeaderConnections(this.#nodes, cluster, this.#clock, carries, this.#report, {
      look: (node, reason) => this.#startElection(node, reason),
      stops: (node) => {
        this.#processes.pause(node);
        this.#reachedCrashPoint = true;
      },
      serves: (node, epoch) => this.#processes.establish(node, epoch),
    });
    const parts = { nodes: this.#nodes, network: this.#network, processes: this.#processes, clock: this.#clock };
    this.#beforeEvents =
      beforeEvents &&
      (() =>
        beforeEvents({ ...parts, ensemble: this.#ensemble, report: this.#report, act: (action) => this.#act(action) }));
    if (cluster.leader !== null) this.#installInitialLeader(cluster.leader);
  }

  /**
   * Runs one scenario step: performs its action, such as a crash, and simulates what follows. If the step has a
   * duration, the simulation runs for that long. Otherwise it runs until nothing new happens.
   *
   * @param givesUp whether to throw as soon as the election is stalled, instead of at the event limit
   */
  run(step: Step, index: number, givesUp = false): void {
    const { action, forMs } = step;
    this.#report?.event({ type: "step", t: this.#clock.now, index, action: serializeStep(this.#effectiveStep(step)) });
    this.#reachedCrashPoint = false;
    const begin = this.#clock.now;
    const next = this.#cluster.steps[index + 1]?.action;
    this.#setCrashPoint(next, next?.kind === "fail" ? next.at : undefined);
    this.#processes.beginStep(action.kind !== "write" && action.kind !== "wait");
    this.#ensembleNeedsUpdate = true;
    this.#abandonedLeaders = 0;
    this.#resumeSuspended(action.kind === "pause" || action.kind === "fail" ? action.sids : []);
    this.#begin(action);
    this.#runDueEvents();
    if (action.kind === "wait") this.#advance(index, begin, action.ms);
    if (forMs !== undefined) this.#advance(index, begin, forMs);
    else this.#settle(givesUp ? this.#resendsMs(stalledAfterResends) : Number.POSITIVE_INFINITY);
    this.#setCrashPoint(next, undefined);
  }

  /** From now on, the scenario's latency and loss no longer apply. Broken links stay broken. */
  makeNetworkFast(): void {
    this.#network.makeFast();
    this.#ensemble.makeFast();
  }

  /** If a server never reached the point at which it was to crash, the trace records an ordinary crash. */
  #effectiveStep(step: Step): Step {
    const { action } = step;
    if (action.kind !== "fail" || this.#reachedCrashPoint) return step;
    return { ...step, action: { kind: "fail", sids: action.sids } };
  }

  /** The servers that the next step crashes will stop at the point `at`. Undefined cancels this. */
  #setCrashPoint(next: Action | undefined, at: CrashPoint | undefined): void {
    if (next?.kind !== "fail") return;
    for (const sid of next.sids) this.#node(sid).failsAt = at ?? null;
  }

  result(): ResultEvent {
    const leadership = this.#leadership();
    const { leader, leaders } = leadership;
    const { expect } = this.#cluster;
    const electionEpoch = this.#lastElection(leader);
    return {
      type: "result",
      ...leadership,
      electionEpoch,
      rounds: this.#processes.highestRound(electionEpoch),
      notifications: this.#processes.notifications,
      t: this.#clock.now,
      ...(expect && { expect: expect.leader === leader && !leaders ? "met" : "failed" }),
      servers: this.#nodes.map((node) => {
        const { vote, electionEpoch } = reportedVote(node);
        const state = node.fle?.peerState ?? "DOWN";
        return { sid: node.sid, state, ...vote, electionEpoch, ...diskOf(node) };
      }),
    };
  }

  #leadership(): Pick<ResultEvent, "leader" | "leaders"> {
    const sids = this.#ensemble.leaders().map(({ sid }) => sid);
    return { leader: sids[0] ?? null, ...(sids.length > 1 && { leaders: sortUnique(sids) }) };
  }

  #lastElection(leader: number | null): number {
    if (leader !== null) return this.#bySid.get(leader)?.decided?.electionEpoch ?? 0;
    return Math.max(0, ...this.#nodes.map((node) => node.fle?.logicalClock ?? 0));
  }

  #installInitialLeader(sid: number): void {
    const late = new Set(this.#cluster.steps.flatMap(({ action }) => (action.kind === "start" ? action.sids : [])));
    const leader = this.#node(sid);
    const up = this.#nodes.filter((node) => !late.has(node.sid));
    for (const node of up) {
      const vote = { leader: sid, zxid: leader.history.zxid, peerEpoch: leader.history.currentEpoch };
      const current = { vote, electionEpoch: node.startClock, round: 1 };
      node.fle = initialServer(node.self, current);
      node.decided = current;
      // A running server writes into its current log file, unless it has logged nothing since its last snapshot.
      const { log, snapshot } = node.history;
      node.history = { ...node.history, beginsFile: lastZxidOf(log) <= snapshot };
      this.#network.open(node.index);
    }
    this.#ensemble.install(
      leader,
      up.filter((node) => node !== leader),
      this.#cluster.committed,
    );
  }

  /** A server reads its list from zoo.cfg when it starts (QuorumPeerConfig.setupQuorumPeerConfig). */
  #setMembers(node: Node, members: readonly number[]): void {
    const verifier = createVerifier(this.#cluster.servers.filter(({ sid }) => members.includes(sid)));
    node.members = members;
    node.self = { ...node.self, verifier };
    this.#network.setVoters(
      node.index,
      verifier.voters.map(({ sid }) => this.#node(sid).index),
    );
  }

  #node(sid: number): Node {
    const node = this.#bySid.get(sid);
    if (!node) throw new Error(`no server ${sid}`);
    return node;
  }

  /** Releases the packets that a partial write has left. A crash or partition comes first, so that it can drop them. */
  #begin(action: Action): void {
    if (action.kind !== "write") {
      this.#act(action);
      this.#ensemble.release();
      return;
    }
    this.#ensemble.release();
    this.#runDueEvents();
    this.#act(action);
    // A leader must step down when a write uses the last zxid of its epoch.
    this.#ensembleNeedsUpdate = true;
  }

  #act(action: Action): void {
    const network = this.#network;
    switch (action.kind) {
      case "start":
      case "restart":
        for (const sid of action.sids) this.#start(this.#node(sid), action.kind, action.members);
        break;
      case "fail":
        for (const node of this.#running(action.sids)) this.#crash(node);
        break;
      case "wipe":
        for (const sid of action.sids) this.#wipe(this.#node(sid));
        break;
      case "pause":
        for (const node of this.#running(action.sids)) this.#processes.pause(node);
        break;
      case "resume":
        for (const node of this.#running(action.sids)) this.#processes.resume(node);
        break;
      case "partition":
        network.partition(action.groups.map((group) => new Set(group.map((sid) => this.#node(sid).index))));
        break;
      case "cut":
        network.cut(action.links);
        break;
      case "heal":
        network.heal();
        break;
      case "write":
        this.#ensemble.write(
          action.count,
          action.reach,
          action.via === undefined ? undefined : this.#bySid.get(action.via),
        );
        break;
      case "wait":
      // `command` steps, such as Kafka's `shut-down`, have no effect on a simulated ZooKeeper server.
      case "command":
        break;
    }
  }

  /** A server that the scenario started may have exited at once. */
  #running(sids: readonly number[]): Node[] {
    return sids.map((sid) => this.#node(sid)).filter(({ fle }) => fle !== null);
  }

  #start(node: Node, reason: "start" | "restart", members: readonly number[] | undefined): void {
    // The server can still be running after Kafka's `shut-down` step, which does nothing here.
    if (node.fle) this.#crash(node);
    if (members) this.#setMembers(node, members);
    const { zxid, currentEpoch } = node.history;
    if (this.#cluster.until === "established" && epochOf(zxid) > currentEpoch) {
      // QuorumPeer.loadDataBase fails with "The current epoch, 1, is older than the last zxid, …" and the process
      // exits.
      this.#report?.state(this.#clock.now, node, node.startClock, "DOWN", "epoch-behind", zxid);
      return;
    }
    startProcess(node);
    this.#network.open(node.index);
    this.#startElection(node, reason);
  }

  #crash(node: Node): void {
    this.#ensemble.closeConnections(node);
    this.#processes.crash(node);
    node.history = loadDatabase(node.history, this.#cluster.commitLogCount);
  }

  #wipe(node: Node): void {
    // The server can still be running after Kafka's `shut-down` step, which does nothing here.
    if (node.fle) this.#crash(node);
    node.history = emptyHistory(this.#cluster.commitLogCount);
    node.decided = null;
    node.startClock = 0;
  }

  #startElection(node: Node, reason: StateReason): void {
    if (reason !== "start" && reason !== "restart") this.#abandonedLeaders++;
    const isFutile = reason === "leader-behind" && this.#serves(node.learner?.leader);
    this.#ensemble.closeConnections(node);
    this.#ensembleNeedsUpdate = true;
    this.#processes.startElection(node, reason);
    if (isFutile) this.#suspend(node);
    else this.#resumeSuspended([]);
  }

  #serves(sid: number | undefined): boolean {
    return sid !== undefined && this.#node(sid).leader?.stage === "broadcast";
  }

  /**
   * Pauses a server to keep the simulation out of an endless loop. A server whose acceptedEpoch is higher than its
   * leader's epoch would join and leave that leader forever. The pause ends at the next scenario step, or when another
   * server starts an election.
   */
  #suspend(node: Node): void {
    this.#suspended.add(node);
    this.#processes.pause(node);
  }

  #resumeSuspended(exceptSids: readonly number[]): void {
    for (const node of this.#suspended) {
      if (node.paused && !exceptSids.includes(node.sid)) this.#processes.resume(node);
    }
    this.#suspended.clear();
  }

  /** Includes the events that they cause. Then writes changed vote counts to the trace. */
  #runDueEvents(): void {
    const onSend =
      this.#report &&
      ((to: number, notification: Notification, lost: boolean) => {
        const receiver = this.#nodes[to];
        if (receiver) this.#report?.send(this.#clock.now, receiver.sid, notification, lost);
      });
    let again = true;
    while (again) {
      this.#beforeEvents?.();
      if (this.#network.nextArrival() <= this.#clock.now) this.#processes.deliverArrivals();
      this.#processes.fireTimeouts();
      if (this.#network.hasUnsent) this.#network.flush(this.#clock.now, onSend);
      this.#processes.deliverLoopback();
      if (this.#ensemble.nextArrival() <= this.#clock.now) {
        this.#ensemble.deliver();
        this.#ensembleNeedsUpdate = true;
      }
      this.#updateEnsemble();
      again = this.#network.hasUnsent || this.#processes.hasLoopback || this.#nextArrival() <= this.#clock.now;
    }
    this.#ensemble.reportCommits();
    if (this.#report) for (const node of this.#nodes) this.#report.tally(this.#clock.now, node);
  }

  #updateEnsemble(): void {
    const { now } = this.#clock;
    if (!this.#ensembleNeedsUpdate && this.#ensemble.nextDeadline() > now && this.#ensemble.nextAckTimeout() > now)
      return;
    this.#ensembleNeedsUpdate = false;
    this.#ensemble.update();
  }

  #nextArrival(): number {
    return Math.min(this.#network.nextArrival(), this.#ensemble.nextArrival());
  }

  #nextTime(): number {
    const limit = Math.min(this.#ensemble.nextDeadline(), this.#ensemble.nextAckTimeout());
    return Math.min(this.#nextArrival(), limit, this.#processes.nextTimeout());
  }

  /**
   * Runs until `begin + ms`. Throws InputError as soon as it is clear that step `index` would produce too many events.
   */
  #advance(index: number, begin: number, ms: number): void {
    const until = begin + ms;
    const processes = this.#processes;
    const forecast = new WaitForecast(this.#clock.now, until, this.#quietMs(), processes.maxInputs);
    for (let next = this.#nextTime(); next <= until && !this.#reachedCrashPoint; next = this.#nextTime()) {
      this.#clock.now = next;
      this.#runDueEvents();
      if (forecast.exceedsLimit(next, processes.inputs, processes.lastProgressMs)) {
        throw new InputError([{ fault: ["waitTooLong", index + 1, ms, processes.maxInputs] }]);
      }
    }
    if (this.#reachedCrashPoint) return;
    this.#clock.now = Math.max(this.#clock.now, until);
  }

  /** Returns a time in which every timeout expires at least twice. */
  #quietMs(): number {
    const { tickTime, initLimit, syncLimit, maxNotificationInterval } = this.#cluster.timing;
    return 2 * Math.max(maxNotificationInterval, tickTime * Math.max(initLimit, syncLimit));
  }

  #resendsMs(resends: number): number {
    const { network } = this.#cluster;
    const links = [network, ...(network.slow ?? [])];
    const latencyMs = Math.max(...links.map(({ latency }) => latency?.max ?? 0));
    const worstLoss = Math.max(...links.map(({ loss }) => loss ?? 0));
    return (resends * (this.#quietMs() / 2 + latencyMs)) / (1 - worstLoss) ** 2;
  }

  /** Runs until the servers are idle, only repeat votes that change nothing, or are in a livelock. */
  #settle(stalledAfterMs: number): void {
    const begin = this.#clock.now;
    let livelockDetector: LivelockDetector | undefined;
    let repeats: number | undefined;
    let loop: ReplyLoop | undefined;
    const futileAfterMs = hasOwnLists(this.#cluster) ? this.#resendsMs(futileAfterResends) : Number.POSITIVE_INFINITY;
    let givenUp = this.#abandonedLeaders;
    while (!this.#reachedCrashPoint && repeats === undefined && !loop && !this.#settled()) {
      this.#clock.now = this.#nextTime();
      this.#runDueEvents();
      const idleMs = this.#clock.now - Math.max(begin, this.#processes.lastProgressMs);
      if (idleMs > futileAfterMs) repeats = this.#cluster.timing.maxNotificationInterval;
      if (idleMs > stalledAfterMs)
        throw new InputError([{ fault: ["unsettled", this.#processes.inputs, this.#clock.now] }]);
      loop = this.#followReplyLoop();
      if (this.#abandonedLeaders === givenUp) continue;
      givenUp = this.#abandonedLeaders;
      if (givenUp <= abandonedLeadersBeforeCheck * this.#nodes.length) continue;
      livelockDetector ??= this.#createLivelockDetector();
      repeats = livelockDetector.check(this.#clock.now);
    }
    if (this.#reachedCrashPoint) return;
    const repetition = repeats === undefined ? loop : { repeats };
    this.#report?.event({ type: "settled", t: this.#clock.now, ...this.#leadership(), ...repetition });
  }

  #followReplyLoop(): ReplyLoop | undefined {
    if (this.#ensemble.nextArrival() < Number.POSITIVE_INFINITY) return undefined;
    return this.#processes.followReplyLoop(Math.min(this.#ensemble.nextDeadline(), this.#ensemble.nextAckTimeout()));
  }

  #createLivelockDetector(): LivelockDetector {
    const isRandom = isRandomNetwork(this.#cluster.network);
    const { tickTime, initLimit, syncLimit } = this.#cluster.timing;
    const longestMs = tickTime * Math.max(initLimit, syncLimit);
    const carries = (from: Node, to: Node) => this.#network.isLinkIntact(from.index, to.index);
    return new LivelockDetector(
      this.#nodes,
      (a, b) => carries(a, b) || carries(b, a),
      (node) => this.#ensemble.timeUntilTimeout(node),
      isRandom ? 2 * longestMs : undefined,
    );
  }

  #settled(): boolean {
    if (this.#nextArrival() < Number.POSITIVE_INFINITY) return false;
    return this.#ensemble.nextDeadline() === Number.POSITIVE_INFINITY && this.#processes.settled();
  }
}

function createVerifier(servers: readonly Server[]): QuorumVerifier {
  const participants = servers.filter(({ role }) => role === "participant");
  return new QuorumVerifier(participants.map(({ sid, weight = 1, group = 0 }) => ({ sid, weight, group })));
}

function diskOf({ history: { currentEpoch, acceptedEpoch, zxid } }: Node) {
  return { currentEpoch, acceptedEpoch, lastZxid: zxid };
}
