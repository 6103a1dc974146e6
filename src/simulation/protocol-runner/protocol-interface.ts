/**
 * The interface between the simulation and any protocol other than ZooKeeper's own. A protocol is a pure step function
 * for its servers and, if it uses one, the ZooKeeper service. It has no access to clocks, randomness or other servers,
 * and acts only by returning effects.
 */

/** Identifies an actor: a server by its sid, or the ZooKeeper service that the servers use as clients. */
export type Address = number | "zookeeper";

/** A message between actors. `kind` is its name in the real system's source code. */
export interface Message {
  readonly kind: string;
}

/** A trace event without its time, which the simulation adds. */
export interface UntimedEvent {
  readonly type: string;
}

/** The states used in traces for every protocol. For example, a candidate is LOOKING and a master is LEADING. */
export type ActorState = "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING" | "DOWN";

/**
 * Something that a simulated process reacts to, such as a message or an expired timer. It is passed to `Protocol.step`.
 */
export type Input<M> =
  /**
   * The input that a process gets before the simulation starts, if the scenario names an initial leader. The process
   * becomes leader or follower without an election.
   */
  | { readonly kind: "initial-leader"; readonly leader: number; readonly up: readonly number[] }
  /** The process starts with the data on its disk. */
  | { readonly kind: "start"; readonly reason: "start" | "restart" }
  | { readonly kind: "message"; readonly from: Address; readonly message: M }
  | { readonly kind: "timer"; readonly name: string }
  /** The connection to a server broke because it crashed. Not sent for a pause or a partition. */
  | { readonly kind: "disconnected"; readonly from: number }
  /**
   * Clients request `count` writes. If `reach` is set, the leader replicates them only to those servers until the next
   * scenario step.
   */
  | { readonly kind: "write"; readonly count: number; readonly reach?: readonly number[] }
  /** A protocol-specific command from a scenario step. It is sent to every running actor. */
  | { readonly kind: "command"; readonly name: string; readonly argument: unknown }
  /** A new scenario step has begun. A leader that replicated writes to only some servers now sends them to the rest. */
  | { readonly kind: "release" };

/**
 * An action that a simulated process asks the simulation to perform: send a message, set a timer, or add a trace event.
 */
export type Effect<M, E> =
  /**
   * Sends a message. A `heartbeat` is neither counted nor traced, and is dropped if the receiver is unreachable. A
   * `redundant` message is counted and traced but changes nothing. A scenario step may end while either kind is in
   * flight.
   */
  | {
      readonly kind: "send";
      readonly to: Address;
      readonly message: M;
      readonly heartbeat?: true;
      readonly redundant?: true;
    }
  /**
   * Sets a named timer, replacing any running timer of that name. If `ms` is a range, the delay is chosen at random.
   *
   * Set `awaited` if the timer's expiry may change the cluster's state. The scenario step then does not end before the
   * timer fires. This applies only to timers set within `quietMs` of the last change.
   */
  | {
      readonly kind: "timer";
      readonly name: string;
      readonly ms: number | readonly [min: number, max: number];
      readonly awaited?: true;
      /**
       * A group name for timers that are already running when the simulation starts. All timers in a group use the same
       * random number. For example, if one timer gets the middle of its [min, max] range, so do the others.
       */
      readonly together?: string;
    }
  | { readonly kind: "cancel"; readonly name: string }
  /** Adds an event to the trace. A `redundant` event, such as a repeated failed attempt, does not count as progress. */
  | { readonly kind: "event"; readonly event: E; readonly redundant?: true };

export interface Step<S, M, E> {
  readonly state: S;
  readonly effects: readonly Effect<M, E>[];
}

/** A server as configured in the scenario. */
export interface ConfiguredServer {
  readonly sid: number;
  readonly zxid: bigint;
  readonly epoch: number;
  readonly role: "participant" | "observer";
  readonly log?: readonly bigint[];
}

/** The cluster configuration that a protocol receives. */
export interface Ensemble<O> {
  /** The servers, in sid order. */
  readonly servers: readonly ConfiguredServer[];
  readonly leader: number | null;
  readonly timing: { readonly tickTime: number };
  /** The protocol's own options from the scenario, with defaults filled in. */
  readonly options: O;
}

/** The current state and connectivity of all actors. */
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
 * @template S an actor's state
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
  /** Returns a server's role and the leader it knows of. Any extra fields are copied into its entry in the result. */
  status(state: S): { readonly state: ActorState; readonly leader: number | null; readonly [field: string]: unknown };
  /** Checks whether an actor accepts client writes. By default, every LEADING server does. */
  takesWrites?(state: S): boolean;
  /** Returns how long the cluster must be quiet, in ms, before it is certain that nothing more will happen. */
  quietMs(ensemble: Ensemble<O>): number;
  /**
   * Returns a lower bound on the number of inputs (messages and timer expiries) in one election among `servers`
   * servers. Assume that the network is intact, and that the servers have just started or have just seen their leader
   * crash.
   *
   * The bound must never be too high: a run is refused in advance if the bound exceeds the simulation's limit.
   */
  minElectionInputs?(servers: number): number;
  outcome(view: ClusterView<S>, ensemble: Ensemble<O>): Outcome;
  /**
   * Checks whether the cluster will stay as it is until the next scenario step. It is called only when no message in
   * flight can change anything. Returning false, the default, is always safe: the simulation then waits for `quietMs`.
   *
   * @param latencyMs the maximum message delay; no messages are lost
   */
  atRest?(view: ClusterView<S>, ensemble: Ensemble<O>, latencyMs: number): boolean;
}
