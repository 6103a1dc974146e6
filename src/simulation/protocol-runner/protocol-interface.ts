/**
 * The interface that protocols such as Raft implement to be simulated. ZooKeeper's own protocol does not use it.
 *
 * A protocol is a pure function: it takes a process's state and an input, and returns the new state and effects. It has
 * no access to clocks, randomness or other servers.
 */

/** Identifies a simulated process: a server's sid, or "zookeeper" for the ZooKeeper service that servers connect to. */
export type Address = number | "zookeeper";

/** A message between simulated processes. `kind` is its name in the real system's source code. */
export interface Message {
  readonly kind: string;
}

/** A trace event as a protocol creates it. The simulation adds the timestamp later. */
export interface UntimedEvent {
  readonly type: string;
}

/** The states used in traces for every protocol. For example, a candidate is LOOKING and a master is LEADING. */
export type ActorState = "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING" | "DOWN";

/**
 * Something that a simulated process reacts to, such as a message or an expired timer. It is passed to `Protocol.step`.
 */
export type Input<M> =
  /** Sets up a scenario that begins with a leader. The process becomes leader or follower without an election. */
  | { readonly kind: "initial-leader"; readonly leader: number; readonly up: readonly number[] }
  /** The process starts with the data on its disk. */
  | { readonly kind: "start"; readonly reason: "start" | "restart" }
  | { readonly kind: "message"; readonly from: Address; readonly message: M }
  | { readonly kind: "timer"; readonly name: string }
  /** The server `from` has crashed, which broke the connection. Not sent for a pause or a partition. */
  | { readonly kind: "disconnected"; readonly from: number }
  /** Clients request `count` writes. If `reach` is set, only those servers get them before the next scenario step. */
  | { readonly kind: "write"; readonly count: number; readonly reach?: readonly number[] }
  /** A protocol-specific command from a scenario step. It is sent to every running process. */
  | { readonly kind: "command"; readonly name: string; readonly argument: unknown }
  /**
   * Tells a leader that a new scenario step has begun, so it must send any writes that it held back from some servers.
   */
  | { readonly kind: "release" };

/**
 * An action that a simulated process asks the simulation to perform: send a message, set a timer, or add a trace event.
 */
export type Effect<M, E> =
  /**
   * Sends a message. Two flags let the scenario step end before the message arrives:
   * - `heartbeat`: the message is not counted or traced, and is dropped if the receiver is unreachable
   * - `redundant`: the message changes nothing, but is counted and traced
   */
  | {
      readonly kind: "send";
      readonly to: Address;
      readonly message: M;
      readonly heartbeat?: true;
      readonly redundant?: true;
    }
  /**
   * Sets a named timer, replacing any running timer of that name. If `ms` is a range, the delay is random. With
   * `awaited`, a timer set before the scenario step goes quiet must fire before the step ends.
   */
  | {
      readonly kind: "timer";
      readonly name: string;
      readonly ms: number | readonly [min: number, max: number];
      readonly awaited?: true;
      /** A group name. Initial timers with the same name and delay range share one random delay. */
      readonly together?: string;
    }
  | { readonly kind: "cancel"; readonly name: string }
  /**
   * Adds an event to the trace. A `redundant` event, such as a failed retry, does not delay the end of the scenario
   * step.
   */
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
  /** The servers, in sid order. */
  readonly servers: readonly ConfiguredServer[];
  readonly leader: number | null;
  readonly timing: { readonly tickTime: number };
  /** The protocol's own options from the scenario, with defaults filled in. */
  readonly options: O;
}

/** The state of all simulated processes, and which of them can reach each other. */
export interface ClusterView<S> {
  readonly states: ReadonlyMap<Address, S>;
  /** Checks whether a server is up and not paused. */
  readonly running: (sid: number) => boolean;
  readonly reachable: (a: Address, b: Address) => boolean;
}

/**
 * The outcome of a simulation: who leads and who could lead. Any extra fields are copied into the trace's result line.
 */
export interface Outcome {
  /** The leader that has the support of a quorum, or null. */
  readonly leader: number | null;
  /** The servers that could lead now under the protocol's rules, including the current leader. */
  readonly eligible: readonly number[];
  readonly [field: string]: unknown;
}

/**
 * A protocol that the simulation can run.
 *
 * @template S the state of one process
 * @template M the messages
 * @template E the trace events
 * @template O the protocol's options in a scenario
 */
export interface Protocol<S, M extends Message, E extends UntimedEvent, O> {
  readonly name: string;
  /**
   * Returns the state of every process before it first starts. The simulated ZooKeeper service, if used, comes last.
   */
  begin(ensemble: Ensemble<O>): ReadonlyMap<Address, S>;
  step(state: S, input: Input<M>): Step<S, M, E>;
  /** Returns a server's state after a crash, which keeps only the data on disk. */
  crash(state: S): S;
  /** Returns a stopped server's state after its disk is erased. Omit it if the protocol stores nothing on disk. */
  wipe?(state: S): S;
  /** Returns a server's role and its current leader. Extra fields are copied into the trace's result line. */
  status(state: S): { readonly state: ActorState; readonly leader: number | null; readonly [field: string]: unknown };
  /** Returns true if a process accepts client writes. By default, every LEADING server does. */
  takesWrites?(state: S): boolean;
  /** Returns how long the cluster must stay unchanged, in ms, before it counts as settled. */
  quietMs(ensemble: Ensemble<O>): number;
  /**
   * Returns a lower bound for the number of messages and timeouts in one election on a healthy network. An overestimate
   * can make the simulation refuse to start.
   */
  minElectionInputs?(servers: number): number;
  outcome(view: ClusterView<S>, ensemble: Ensemble<O>): Outcome;
  /**
   * Returns true if nothing more will change in this scenario step, so that the simulation can stop early. Returning
   * false is always safe.
   *
   * @param latencyMs the maximum message delay; no messages are lost
   */
  atRest?(view: ClusterView<S>, ensemble: Ensemble<O>, latencyMs: number): boolean;
}
