/**
 * What a protocol such as Raft implements to be simulated. A protocol is a pure function from a process's state and an
 * input to its new state and effects. It has no access to clocks, randomness or other servers.
 */

/** A server's sid, or the ZooKeeper service that servers connect to. */
export type Address = number | "zookeeper";

export interface Message {
  readonly kind: string;
}

/** The simulation adds the time. */
export interface UntimedEvent {
  readonly type: string;
}

/** The states used in traces for every protocol. For example, a candidate is LOOKING and a master is LEADING. */
export type ActorState = "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING" | "DOWN";

export type Input<M> =
  /** In a scenario that begins with a leader, a server becomes the leader or a follower without an election. */
  | { readonly kind: "initial-leader"; readonly leader: number; readonly up: readonly number[] }
  /** The process starts with the data on its disk. */
  | { readonly kind: "start"; readonly reason: "start" | "restart" }
  | { readonly kind: "message"; readonly from: Address; readonly message: M }
  | { readonly kind: "timer"; readonly name: string }
  /** Server `from` crashed. Pauses and partitions do not break connections. */
  | { readonly kind: "disconnected"; readonly from: number }
  /** Clients request `count` writes. If `reach` is set, only those servers get them before the next scenario step. */
  | { readonly kind: "write"; readonly count: number; readonly reach?: readonly number[] }
  /** A protocol's own kind of scenario step. Every running process gets it. */
  | { readonly kind: "command"; readonly name: string; readonly argument: unknown }
  /** A new step has begun, so a leader must send the writes that `reach` held back. Every running process gets it. */
  | { readonly kind: "release" };

export type Effect<M, E> =
  /**
   * The step continues until the message arrives, unless it has one of these flags:
   * - `heartbeat`: not counted or traced, and dropped if the receiver is unreachable, except to and from ZooKeeper.
   * - `redundant`: without effect on the receiver, but counted and traced.
   */
  | {
      readonly kind: "send";
      readonly to: Address;
      readonly message: M;
      readonly heartbeat?: true;
      readonly redundant?: true;
    }
  /**
   * Replaces a running timer of that name. If `ms` is a range, the delay is random. A step that would otherwise end
   * continues until an `awaited` timer fires.
   */
  | {
      readonly kind: "timer";
      readonly name: string;
      readonly ms: number | readonly [min: number, max: number];
      readonly awaited?: true;
      /** The time in which the process is paused does not count. */
      readonly stopsInPause?: true;
      /** The timer fires at the first tick after its delay. The phase of the ticks is random, and the same for all timers. */
      readonly tickMs?: number;
      /** The timer fires before others that are overdue after a pause. */
      readonly urgent?: true;
      /** At the start of a simulation, timers with the same key choose their delay with the same random number. */
      readonly together?: string;
    }
  | { readonly kind: "cancel"; readonly name: string }
  /** An event keeps the step running longer, unless it is `redundant`, such as a failed retry. */
  | { readonly kind: "event"; readonly event: E; readonly redundant?: true };

export interface Step<S, M, E> {
  readonly state: S;
  readonly effects: readonly Effect<M, E>[];
}

export interface ConfiguredServer {
  readonly sid: number;
  readonly zxid: bigint;
  readonly epoch: number;
  readonly role: "participant" | "observer";
  readonly log?: readonly bigint[];
}

export interface Ensemble<O> {
  /** In sid order. */
  readonly servers: readonly ConfiguredServer[];
  readonly leader: number | null;
  /** With defaults filled in. */
  readonly options: O;
}

export interface ClusterView<S> {
  readonly states: ReadonlyMap<Address, S>;
  /** Up and not paused. */
  readonly running: (sid: number) => boolean;
  readonly reachable: (a: Address, b: Address) => boolean;
}

/** Extra fields are copied into the trace's result line. */
export interface Outcome {
  /** Each protocol defines when a server counts as leader. */
  readonly leader: number | null;
  /** The servers that could lead now under the protocol's rules. */
  readonly eligible: readonly number[];
  readonly [field: string]: unknown;
}

/** `S` is the state of one process, `M` a message, `E` a trace event, and `O` the options in a scenario. */
export interface Protocol<S, M extends Message, E extends UntimedEvent, O> {
  readonly name: string;
  /** The state of every server before it first starts. The ZooKeeper service, if any, is the last entry. */
  begin(ensemble: Ensemble<O>): ReadonlyMap<Address, S>;
  step(state: S, input: Input<M>): Step<S, M, E>;
  /** Keeps only the data on disk. */
  crash(state: S): S;
  /** Erases a stopped server's disk. Omit it if the protocol stores nothing there. */
  wipe?(state: S): S;
  /** Extra fields are copied into the trace's result line. */
  status(state: S): { readonly state: ActorState; readonly leader: number | null; readonly [field: string]: unknown };
  /** By default, every LEADING server accepts client writes. */
  takesWrites?(state: S): boolean;
  /** How long the cluster must stay unchanged before it counts as settled. */
  quietMs(ensemble: Ensemble<O>): number;
  /**
   * The messages and timeouts that one election needs on a healthy network. Never overestimate them: a scenario is
   * rejected without being run if they exceed `maxInputs`.
   */
  minElectionInputs?(servers: number): number;
  outcome(view: ClusterView<S>, ensemble: Ensemble<O>): Outcome;
  /**
   * Whether the state is final, so that the simulation can stop early. False is always safe. Called only if no message
   * is ever lost or held back. `latencyMs` is the longest delay.
   */
  atRest?(view: ClusterView<S>, ensemble: Ensemble<O>, latencyMs: number): boolean;
}
