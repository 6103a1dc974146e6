import type { ElectionStart } from "./find-election.ts";
import {
  type CheckAction,
  type CheckBounds,
  type FaultKind,
  type PropertyName,
  propertyNames,
} from "./result-types.ts";
import { IdTable, type Model } from "./search/model.ts";
import { down, noMessage, type ServerData, type ServerEntry, ServerTable, type Transition } from "./server-table.ts";

/** The messages in flight on one connection, oldest first. */
interface Queue {
  readonly messages: readonly number[];
  readonly rest: number;
  /** By message id: the id of this queue plus that message. */
  readonly afterAppend: number[];
}

/** The faults that are still allowed in a run, and the connections that have delayed a message so far. */
interface Budget {
  readonly faults: CheckBounds["faults"];
  readonly slow: readonly number[];
  /** Caches the results of `#spend`, by kind of fault or by connection. */
  readonly next: Map<FaultKind | number, number>;
}

/** `server` and `connection` are indexes into `ElectionStart`. `connection` is -1 if no message is involved. */
interface IndexedAction {
  readonly kind: CheckAction["kind"];
  readonly server: number;
  readonly connection: number;
}

const emptyQueue = 0;
/** Returned instead of a budget's id if an action would cause too many faults or slow connections. */
const exceeded = -1;

/**
 * Models one election as a state machine for the model checker. A state is an array of numbers, each the id of an
 * object in a lookup table. The array holds, in this order:
 *
 * - the state of each server;
 * - the message queue of each connection;
 * - how many more faults and delays are allowed;
 * - the last message on each connection, which is resent when its receiver restarts (only if servers may crash).
 */
export class ElectionModel implements Model {
  readonly initial: Uint16Array;
  readonly actionCount: number;
  readonly labelsOf: (state: Uint16Array) => number;
  readonly #start: ElectionStart;
  readonly #bounds: CheckBounds;
  readonly #actions: readonly IndexedAction[];
  readonly #servers = new ServerTable();
  readonly #queues = new IdTable<Queue>();
  readonly #budgets = new IdTable<Budget>();
  readonly #restarts: readonly Transition[];
  /** For each server: its connections, with the receiver's index and sid. */
  readonly #outgoing: readonly (readonly { connection: number; to: number; sid: number }[])[];
  readonly #queuesAt: number;
  readonly #budgetAt: number;
  readonly #lastSentAt: number;

  constructor(start: ElectionStart, bounds: CheckBounds) {
    const { servers, connections } = start;
    const table = this.#servers;
    this.#start = start;
    this.#bounds = bounds;
    this.#actions = listActions(start, bounds);
    this.actionCount = this.#actions.length;
    this.#queuesAt = servers.length;
    this.#budgetAt = servers.length + connections.length;
    this.#lastSentAt = this.#budgetAt + 1;
    this.#outgoing = servers.map((_, server) =>
      connections.flatMap(({ from, to }, connection) =>
        from === server ? [{ connection, to, sid: this.#sidOf(to) }] : [],
      ),
    );
    this.#queueOf([]);
    const ids = [
      ...servers.map(({ state, data }) => table.idOf({ state, data, leader: undefined })),
      ...connections.map(({ inFlight }) => this.#queueOf(inFlight.map((message) => table.idOfMessage(message)))),
      this.#budgetOf(bounds.faults, []),
      ...(bounds.faults.crash > 0 ? connections.map(({ lastSent }) => table.idOfMessage(lastSent)) : []),
    ];
    this.initial = Uint16Array.from(ids.length % 2 === 0 ? ids : [...ids, 0]);
    this.#restarts = servers.map(({ state, dataOnDisk }) => table.restart(state, dataOnDisk));
    this.labelsOf = createLabeller(start, (state, server) => this.serverIn(state, server));
  }

  /** Undefined if the server has crashed. */
  serverIn(state: Uint16Array, server: number): ServerEntry | undefined {
    return this.#servers.get(state[server]);
  }

  describe(action: number): CheckAction {
    const { kind, server, connection } = this.#actions[action] as IndexedAction;
    const sid = this.#sidOf(server);
    if (kind !== "deliver" && kind !== "loss") return { kind, sid };
    return { kind, sid, from: this.#sidOf(this.#start.connections[connection]?.from) };
  }

  apply(state: Uint16Array, action: number, next: Uint16Array): boolean {
    const { kind, server, connection } = this.#actions[action] as IndexedAction;
    if (connection >= 0 ? state[this.#queuesAt + connection] === emptyQueue : !this.#canAct(state, kind, server))
      return false;
    let budget = state[this.#budgetAt] as number;
    if (kind === "loss" || kind === "timeout" || kind === "crash") budget = this.#spend(budget, kind);
    if (kind !== "crash" && kind !== "restart") budget = this.#markSkippedAsSlow(state, budget, connection);
    if (budget === exceeded) return false;

    for (let at = 0; at < state.length; at++) next[at] = state[at] as number;
    next[this.#budgetAt] = budget;
    if (kind === "crash") this.#crash(next, server);
    else if (kind === "restart") this.#restart(next, server);
    else {
      const message = connection < 0 ? noMessage : this.#dequeue(next, connection);
      if (kind !== "loss") this.#perform(next, server, this.#servers.step(next[server] as number, message));
    }
    if (this.#bounds.faults.crash > 0) this.#forgetLastSent(next);
    return true;
  }

  #canAct(state: Uint16Array, kind: IndexedAction["kind"], server: number): boolean {
    const election = this.serverIn(state, server)?.state;
    if (kind === "crash" || kind === "restart") return (election === undefined) === (kind === "restart");
    if (election?.peerState !== "LOOKING" || election.finalizing !== (kind === "decide")) return false;
    const { wait } = this.#bounds;
    return wait === "any" || this.#hasNothingInFlight(state, wait === "own" ? server : undefined);
  }

  /** If `server` is undefined, all servers are checked. */
  #hasNothingInFlight(state: Uint16Array, server: number | undefined): boolean {
    return this.#start.connections.every(
      ({ to }, index) => state[this.#queuesAt + index] === emptyQueue || to !== (server ?? to),
    );
  }

  /**
   * The normal order is to deliver messages by connection index, and then to fire timers (`connection` -1). Going out
   * of that order makes the skipped connections slow, which `--slow` limits. A delivery on a connection that is already
   * slow marks nothing.
   */
  #markSkippedAsSlow(state: Uint16Array, budget: number, connection: number): number {
    if (this.#bounds.slow === undefined || budget === exceeded) return budget;
    if (this.#budgets.get(budget).slow.includes(connection)) return budget;
    const ahead = connection < 0 ? this.#start.connections.length : connection;
    let after = budget;
    for (let other = 0; other < ahead && after !== exceeded; other++) {
      if (state[this.#queuesAt + other] !== emptyQueue) after = this.#spend(after, other);
    }
    return after;
  }

  /** Uses up one fault or slow connection. Returns the id of the budget that is left, or `exceeded`. */
  #spend(budget: number, on: FaultKind | number): number {
    const { faults, slow, next } = this.#budgets.get(budget);
    let after = next.get(on);
    if (after !== undefined) return after;
    if (typeof on === "number") {
      const all = [...new Set([...slow, on])].sort((a, b) => a - b);
      after = all.length > (this.#bounds.slow ?? 0) ? exceeded : this.#budgetOf(faults, all);
    } else after = faults[on] === 0 ? exceeded : this.#budgetOf({ ...faults, [on]: faults[on] - 1 }, slow);
    next.set(on, after);
    return after;
  }

  #perform(state: Uint16Array, server: number, transition: Transition): void {
    state[server] = transition.server;
    for (const { to: receiver, message } of transition.sends) {
      for (const { connection, to, sid } of this.#outgoing[server] ?? []) {
        if (receiver !== undefined && receiver !== sid) continue;
        if (this.#bounds.faults.crash > 0) state[this.#lastSentAt + connection] = message;
        if (state[to] !== down) this.#enqueue(state, connection, message);
      }
    }
  }

  /** The messages in flight to and from the server are lost. */
  #crash(state: Uint16Array, server: number): void {
    state[server] = down;
    this.#start.connections.forEach(({ from, to }, connection) => {
      if (from === server || to === server) state[this.#queuesAt + connection] = emptyQueue;
      if (from === server) state[this.#lastSentAt + connection] = noMessage;
    });
  }

  /** Each other server reconnects and resends its last message (SendWorker.run). */
  #restart(state: Uint16Array, server: number): void {
    this.#start.connections.forEach(({ to }, connection) => {
      const message = state[this.#lastSentAt + connection] as number;
      if (to === server && message !== noMessage) this.#enqueue(state, connection, message);
    });
    this.#perform(state, server, this.#restarts[server] as Transition);
  }

  /** The last messages are needed only after a restart. Forgetting them once no crash is left saves many states. */
  #forgetLastSent(state: Uint16Array): void {
    if (this.#budgets.get(state[this.#budgetAt]).faults.crash > 0) return;
    this.#start.connections.forEach(({ to }, connection) => {
      if (state[to] !== down) state[this.#lastSentAt + connection] = noMessage;
    });
  }

  #enqueue(state: Uint16Array, connection: number, message: number): void {
    const { messages, afterAppend } = this.#queues.get(state[this.#queuesAt + connection]);
    afterAppend[message] ??= this.#queueOf([...messages, message]);
    state[this.#queuesAt + connection] = afterAppend[message];
  }

  #dequeue(state: Uint16Array, connection: number): number {
    const { messages, rest } = this.#queues.get(state[this.#queuesAt + connection]);
    state[this.#queuesAt + connection] = rest;
    return messages[0] as number;
  }

  #queueOf(messages: readonly number[]): number {
    const rest = messages.length > 0 ? this.#queueOf(messages.slice(1)) : emptyQueue;
    return this.#queues.idOf(String(messages), { messages, rest, afterAppend: [] });
  }

  #budgetOf(faults: Budget["faults"], slow: readonly number[]): number {
    return this.#budgets.idOf(JSON.stringify([faults, slow]), { faults, slow, next: new Map() });
  }

  #sidOf(server: number | undefined): number {
    const found = server === undefined ? undefined : this.#start.servers[server];
    if (!found) throw new Error(`no server at index ${server}`);
    return found.state.self.sid;
  }
}

/** Deliveries come first, so that the search prefers them to faults and timeouts. */
function listActions({ servers, connections }: ElectionStart, { faults }: CheckBounds): IndexedAction[] {
  const perConnection = (kind: "deliver" | "loss") =>
    connections.map(({ to }, connection) => ({ kind, server: to, connection }));
  const perServer = (kind: IndexedAction["kind"]) => servers.map((_, server) => ({ kind, server, connection: -1 }));
  return [
    ...perConnection("deliver"),
    ...(faults.loss > 0 ? perConnection("loss") : []),
    ...perServer("decide"),
    ...(faults.timeout > 0 ? perServer("timeout") : []),
    ...(faults.crash > 0 ? [...perServer("crash"), ...perServer("restart")] : []),
  ];
}

/** The bit that means "this property is violated". */
export function violationLabel(property: PropertyName): number {
  return 1 << propertyNames.indexOf(property);
}

/** The bit that means "the server with this index is LEADING". */
export function winnerLabel(server: number): number {
  return 1 << (propertyNames.length + server);
}

const [disagreement, twoLeaders, staleLeader] = propertyNames.map(violationLabel) as [number, number, number];

/**
 * The function returns the bits of the LEADING servers and of the violated properties. It does not reuse the election
 * code, so a bug in that code cannot hide a violation.
 */
function createLabeller(
  { servers, absent, isQuorum }: ElectionStart,
  serverIn: (state: Uint16Array, server: number) => ServerEntry | undefined,
): (state: Uint16Array) => number {
  const hasNewestData = (state: Uint16Array, leader: ServerData): boolean => {
    const running = servers.map(({ state: { self }, dataOnDisk }, server) => ({
      sid: self.sid,
      data: serverIn(state, server)?.data ?? dataOnDisk,
    }));
    return isQuorum([...running, ...absent].filter(({ data }) => !isNewer(data, leader)).map(({ sid }) => sid));
  };
  // No server gets newer data during an election. So one that meets `best-vote` at the start needs no further test.
  const atStart = [...servers.map(({ state, data }) => ({ sid: state.self.sid, data })), ...absent];
  const alwaysPasses = servers.map(({ dataOnDisk }) =>
    isQuorum(atStart.filter(({ data }) => !isNewer(data, dataOnDisk)).map(({ sid }) => sid)),
  );

  return (state) => {
    let labels = 0;
    let leaders = 0;
    let chosen: number | undefined;
    for (let server = 0; server < servers.length; server++) {
      const entry = serverIn(state, server);
      if (entry?.leader === undefined) continue;
      chosen ??= entry.leader;
      if (entry.leader !== chosen) labels |= disagreement;
      if (entry.state.peerState !== "LEADING") continue;
      labels |= winnerLabel(server);
      if (++leaders > 1) labels |= twoLeaders;
      if (!alwaysPasses[server] && !hasNewestData(state, entry.data)) labels |= staleLeader;
    }
    return labels;
  };
}

function isNewer(a: ServerData, b: ServerData): boolean {
  return a.currentEpoch === b.currentEpoch ? a.zxid > b.zxid : a.currentEpoch > b.currentEpoch;
}
