/**
 * The interface that protocols such as Raft implement to be simulated. ZooKeeper's own protocol does not use it.
 *
 * A protocol is a pure function: it takes a process's state and an input, and returns the new state and effects. It has
 * no access to clocks, randomness or other servers.
 */

/** Identifies a simulated process: a server's sid, or "zookeeper" for the ZooKeeper service that servers connect to. */
export type Address = number | "zookeeper";

/** A message between simulated processes. `kind` is the message's name, such as Raft's "RequestVote". */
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
  /**
   * Tells a server who leads, in a scenario that begins with a leader. The server becomes the leader or a follower
   * without an election.
   */
  | { readonly kind: "initial-leader"; readonly leader: number; readonly up: readonly number[] }
  /** The process starts with the data on its disk. */
  | { readonly kind: "start"; readonly reason: "start" | "restart" }
  | { readonly kind: "message"; readonly from: Address; readonly message: M }
  | { readonly kind: "timer"; readonly name: string }
  /**
   * Tells a process that its connection to server `from` broke, because that server crashed. Pauses and network
   * partitions do not break connections.
   */
  | { readonly kind: "disconnected"; readonly from: number }
  /** Clients request `count` writes. If `reach` is set, only those servers get them before the next scenario step. */
  | { readonly kind: "write"; readonly count: number; readonly reach?: readonly number[] }
  /** A protocol-specific command from a scenario step. It is sent to every running process. */
  | { readonly kind: "command"; readonly name: string; readonly argument: unknown }
  /**
   * Tells every running process that a new scenario step has begun. A leader must then send its pending writes. Writes
   * are pending after a `write` step that was limited to some followers (`reach`).
   */
  | { readonly kind: "release" };

/**
 * An action that a simulated process asks the simulation to perform: send a message, set a timer, or add a trace event.
 */
export type Effect<M, E> =
  /**
   * Sends a message to another process. Normally, the current scenario step continues until the message has arrived.
   * The step does not wait for a message with one of these flags:
   * - `heartbeat`: a heartbeat. It is not counted or traced, and is dropped if the receiver is unreachable.
   * - `redundant`: a message that has no effect on the receiver. It is still counted and traced.
   */
  | {
      readonly kind: "send";
      readonly to: Address;
      readonly message: M;
      readonly heartbeat?: true;
      readonly redundant?: true;
    }
  /**
   * Sets a named timer, replacing any running timer of that name. If `ms` is a range, the delay is random.
   *
   * A scenario step normally ends once nothing has changed for a while. If an `awaited` timer is running at that
   * moment, the step continues until the timer fires.
   */
  | {
      readonly kind: "timer";
      readonly name: string;
      readonly ms: number | readonly [min: number, max: number];
      readonly awaited?: true;
      /**
       * A key that synchronizes timers at the start of a simulation. Timers with the same key use the same random
       * number to choose their delay.
       */
      readonly together?: string;
    }
  | { readonly kind: "cancel"; readonly name: string }
  /**
   * Adds an event to the trace. Each event normally keeps the current scenario step running longer, because the cluster
   * is still changing. Set `redundant` for an event that changes nothing, such as a failed retry.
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
 * The result of a simulation: the leader, and the servers that the protocol would allow to be leader. Any extra fields
 * are copied into the trace's result line.
 */
export interface Outcome {
  /** The sid of the current leader, or null if there is none. Each protocol defines when a server counts as leader. */
  readonly leader: number | null;
  /** The sids of the servers that could lead now under the protocol's rules. */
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
   * Returns the state of every server before it first starts. If the protocol relies on ZooKeeper, as Kafka does, the
   * map's last entry is the state of that service, at the address "zookeeper".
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
   * Returns the minimum number of messages and timeouts that one election needs on a healthy network. Never
   * overestimate it: a scenario is rejected without being run if this number exceeds `maxInputs`.
   */
  minElectionInputs?(servers: number): number;
  outcome(view: ClusterView<S>, ensemble: Ensemble<O>): Outcome;
  /**
   * Returns true if the cluster has reached its final state, so that the simulation can stop early. Returning false is
   * always safe. This is called only if the network loses no messages.
   *
   * @param latencyMs the maximum message delay
   */
  atRest?(view: ClusterView<S>, ensemble: Ensemble<O>, latencyMs: number): boolean;
}
