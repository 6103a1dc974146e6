import type { ElectionState } from "../../core/election/election-state.ts";
import { type Notification, sameVote } from "../../core/election/vote.ts";
import type { Cluster, Step } from "../../core/scenario/model/cluster.ts";
import { serializeStep } from "../../core/scenario/normalize/to-json.ts";
import { performAction } from "../../core/simulation/actions.ts";
import { buildResult } from "../../core/simulation/result.ts";
import { runStep } from "../../core/simulation/simulate.ts";
import { SimulatedEnsemble } from "../../core/simulation/simulated-ensemble.ts";
import type { Node } from "../../core/simulation/simulated-server.ts";
import type { ResultEvent, TraceEvent } from "../../core/trace/format/events.ts";
import type { CheckAction } from "./result-types.ts";

/** The point in a simulation at which an election begins. */
export interface ElectionPosition {
  /** The index of the scenario step. */
  readonly step: number;
  /** The number of trace events before the election. */
  readonly events: number;
  /** Whether votes are held back from here until every server that will lose its leader has entered the election. */
  readonly waitsForAll: boolean;
}

interface Message {
  readonly to: Node;
  readonly notification: Notification;
  /** The index of the message's `send` event. */
  readonly event: number;
}

/**
 * Simulates a scenario up to one election, and lets the `schedule` callback control that election's messages and
 * timers. The scenario's latency and loss apply only to the steps before the election.
 *
 * @returns the trace, the steps that were performed, and the value that `schedule` returned
 */
export function runWithManualElection<Value>(
  cluster: Cluster,
  position: ElectionPosition,
  schedule: (election: ManualElection) => Value,
): { events: TraceEvent[]; result: ResultEvent; steps: Step[]; value: Value } {
  const events: TraceEvent[] = [];
  const planned = cluster.steps
    .slice(0, position.step + 1)
    .map((step, index) => (index === position.step ? { action: step.action } : step));
  const steps = [...planned];
  const values: Value[] = [];
  const takeOver = () => {
    if (values.length > 0 || events.length < position.events) return;
    const election = new ManualElection(ensemble, events, steps);
    if (position.waitsForAll) election.waitForAll();
    values.push(schedule(election));
    election.deliverRemaining();
  };
  // With an initial leader, a server runs from the beginning unless it has a `start` step. So keep the later ones.
  const lateStarts = cluster.steps
    .slice(position.step + 1)
    .flatMap(({ action }) => (action.kind === "start" && cluster.leader !== null ? [{ action }] : []));
  const scenario = { ...cluster, steps: [...planned, ...lateStarts] };
  const ensemble = new SimulatedEnsemble(scenario, (event) => events.push(event));
  ensemble.beforeEvents = takeOver;
  runWithFastLastStep(ensemble, planned);
  if (values.length === 0) throw new Error("the simulation did not reach the election");
  for (const step of lateStarts) runStep(ensemble, step, steps.push(step) - 1);
  return { events, result: buildResult(ensemble), steps, value: values[0] as Value };
}

export function runWithFastLastStep(ensemble: SimulatedEnsemble, steps: readonly Step[]): void {
  for (const [index, step] of steps.entries()) {
    if (index === steps.length - 1) ensemble.makeNetworkFast();
    runStep(ensemble, step, index);
  }
}

/**
 * A simulated election in which the caller decides when each message arrives. A message still takes at least 1 ms, and
 * a timer never expires early. Followers synchronize with the winner only after the caller hands control back to the
 * simulation.
 */
export class ManualElection {
  readonly ensemble: SimulatedEnsemble;
  readonly events: TraceEvent[];
  /** The servers that took a vote after their wait for a better one should have ended. */
  readonly lateTimers = new Set<number>();
  readonly #steps: Step[];
  #messages: Message[] = [];

  constructor(ensemble: SimulatedEnsemble, events: TraceEvent[], steps: Step[]) {
    this.ensemble = ensemble;
    this.events = events;
    this.#steps = steps;
    for (const { to, notification } of this.#emptyNetwork()) {
      for (const index of to) this.#hold(ensemble.nodes[index] as Node, notification);
    }
    this.#holdSentMessages();
  }

  inFlight(from: number, to: number): Notification[] {
    return this.#messages.filter((message) => isBetween(message, from, to)).map(({ notification }) => notification);
  }

  nodeOf(sid: number): Node {
    return this.ensemble.nodes.find((node) => node.sid === sid) as Node;
  }

  /** Lets time pass, without delivering a vote, until no other server is about to enter the election. */
  waitForAll(): void {
    const { clock, connections, nodes, elections } = this.ensemble;
    for (let next = clock.now; next < Number.POSITIVE_INFINITY;) {
      this.#advanceTo(next);
      if (connections.nextArrival() <= clock.now) connections.deliver();
      connections.update();
      connections.reportCommits();
      this.#holdSentMessages();
      next = Math.min(connections.nextArrival(), connections.nextDeadline(), connections.nextAckTimeout());
    }
    // A vote of an earlier step may be lost, or have reached a server that had a leader. Its sender will repeat it.
    for (const node of nodes.filter((sender) => nodes.some((receiver) => this.#missesVote(receiver, sender)))) {
      this.#advanceTo(node.pollUntil);
      elections.timeOut(node, true);
      this.#holdSentMessages();
    }
  }

  #missesVote(receiver: Node, sender: Node): boolean {
    if (!isCollectingVotes(sender) || !isCollectingVotes(receiver) || sender === receiver) return false;
    if (!this.ensemble.network.isLinkIntact(sender.index, receiver.index)) return false;
    if (this.inFlight(sender.sid, receiver.sid).length > 0) return false;
    const known = receiver.electionState.recvset.get(receiver.self.verifier.indexOf(sender.sid) as number);
    return (
      known?.electionEpoch !== sender.electionState.logicalClock || !sameVote(known.vote, sender.electionState.proposal)
    );
  }

  perform(action: CheckAction): void {
    const { sid } = action;
    if (action.kind === "deliver" || action.kind === "loss") {
      const at = this.#messages.findIndex((message) => isBetween(message, action.from, sid));
      const message = this.#messages.splice(at, 1)[0] as Message;
      if (action.kind === "deliver") this.#deliver(message);
      else Object.assign(this.events[message.event] ?? {}, { lost: true });
    } else if (action.kind === "crash") {
      this.#messages = this.#messages.filter(({ to, notification }) => to.sid !== sid && notification.from !== sid);
      this.#addStep({ action: { kind: "fail", sids: [sid] } });
    } else if (action.kind === "restart") {
      this.#addStep({ action: { kind: "restart", sids: [sid] } });
    } else {
      this.#advanceTo(this.nodeOf(sid).pollUntil);
      this.ensemble.elections.timeOut(this.nodeOf(sid), true);
    }
    this.#holdSentMessages();
  }

  deliverRemaining(): void {
    const { clock, nodes, elections } = this.ensemble;
    this.#advanceTo(clock.now + 1);
    for (const node of nodes) if (this.#isOverdue(node)) elections.timeOut(node);
    for (const message of this.#messages.splice(0)) this.#deliver(message);
  }

  #deliver({ to, notification, event }: Message): void {
    this.#advanceTo((this.events[event]?.t ?? 0) + 1);
    if (this.#isOverdue(to)) this.lateTimers.add(to.sid);
    this.ensemble.elections.deliver(to, notification);
  }

  #isOverdue({ electionState, paused, pollUntil }: Node): boolean {
    return electionState?.finalizing === true && !paused && pollUntil < this.ensemble.clock.now;
  }

  #advanceTo(ms: number): void {
    const { clock, nodes, report } = this.ensemble;
    if (ms <= clock.now) return;
    for (const node of nodes) report?.tally(clock.now, node);
    clock.now = ms;
  }

  /** Ends the current scenario step, and performs a crash or restart as a new one. */
  #addStep(step: Step): void {
    this.#advanceTo(this.ensemble.clock.now + 1);
    const t = this.ensemble.clock.now;
    const index = this.#steps.length;
    const before = this.events.findLast((event) => event.type === "step");
    const forMs = t - (before?.t ?? 0);
    Object.assign(before?.action ?? {}, { for: forMs });
    this.#steps.push({ ...(this.#steps.pop() as Step), forMs }, step);
    this.events.push({ type: "step", t, index, action: serializeStep(step) });
    performAction(this.ensemble, step.action);
  }

  #holdSentMessages(): void {
    const { network, elections, clock, nodes, report } = this.ensemble;
    while (network.hasUnsent || elections.hasLoopback) {
      network.flush(clock.now, (index, notification) => {
        const to = nodes[index] as Node;
        report?.send(clock.now, to.sid, notification, false);
        this.#hold(to, notification);
      });
      elections.deliverLoopback();
    }
    this.#emptyNetwork();
  }

  #hold(to: Node, notification: Notification): void {
    const { from, vote } = notification;
    const event = this.events.findLastIndex(
      (sent) => sent.type === "send" && sent.sid === from && sent.to === to.sid && sent.vote === vote,
    );
    this.#messages.push({ to, notification, event });
  }

  #emptyNetwork() {
    const { network } = this.ensemble;
    const deliveries = [];
    while (network.nextArrival() < Number.POSITIVE_INFINITY) deliveries.push(...network.arrivals());
    return deliveries;
  }
}

function isCollectingVotes(node: Node): node is Node & { electionState: ElectionState } {
  return (
    node.self.canVote && !node.paused && node.electionState?.peerState === "LOOKING" && !node.electionState.finalizing
  );
}

function isBetween({ to, notification }: Message, from: number, sid: number): boolean {
  return notification.from === from && to.sid === sid;
}
