/** The names of the safety properties that `zk-elect check` tests. */

export const propertyNames = ["agreement", "one-leader", "best-vote"] as const;
/**
 * `agreement`: all servers that decide choose the same leader.
 * `one-leader`: no two servers are LEADING at the same time.
 * `best-vote`: a new leader is at least as up to date (by epoch, then zxid) as a quorum of servers.
 */
export type PropertyName = (typeof propertyNames)[number];

export const waitRules = ["any", "own", "all"] as const;
/**
 * When a server's election timer may expire:
 * `any`: at any time.
 * `own`: when no message is in flight to that server.
 * `all`: when no message is in flight to any server.
 */
export type WaitRule = (typeof waitRules)[number];

export const faultKinds = ["loss", "timeout", "crash"] as const;
export type FaultKind = (typeof faultKinds)[number];

/** The limits on the runs that `check` explores. The result says nothing about runs outside these limits. */
export interface CheckBounds {
  readonly wait: WaitRule;
  /**
   * The maximum number of one-way connections on which `check` may delay messages. If this limit is set, all other
   * messages arrive in a fixed order, before any timer expires.
   */
  readonly slow?: number;
  /** The maximum number of lost messages, resend timeouts and crashes in one run. */
  readonly faults: { readonly loss: number; readonly timeout: number; readonly crash: number };
}

/** One action in a run that `check` explores, such as a message delivery or a crash. */
export type CheckAction =
  /** The oldest message from server `from` to server `sid` arrives, or is lost. */
  | { readonly kind: "deliver" | "loss"; readonly sid: number; readonly from: number }
  /**
   * A server crashes, restarts, or reaches a timeout. With `decide`, its wait for a better vote ends. With `timeout`,
   * it has no quorum and sends its vote again.
   */
  | { readonly kind: "decide" | "timeout" | "crash" | "restart"; readonly sid: number };

export interface CheckViolation {
  readonly property: PropertyName;
  /**
   * The number of entries in `actions`. If the search was complete, this is the shortest run that violates the
   * property.
   */
  readonly steps: number;
  readonly actions: readonly CheckAction[];
  /** The servers that have chosen a leader at the end of the violating run, each with its choice. */
  readonly decisions: readonly { readonly sid: number; readonly leader: number }[];
}

export interface CheckDocument {
  readonly type: "check";
  readonly version: 1;
  /** The scenario step whose election was checked. The first step is 1. */
  readonly step: number;
  /** The sids of the voters in the checked election: those that are running and not paused. */
  readonly voters: readonly number[];
  readonly bounds: CheckBounds;
  /** The properties that were checked. */
  readonly properties: readonly PropertyName[];
  /** The number of distinct states that the search visited. Absent with `--walks`. */
  readonly states?: number;
  /** The number of random runs that were tried instead of a full search. Present only with `--walks`. */
  readonly walks?: number;
  /** The seed of the random runs. Present only with `--walks`. */
  readonly seed?: number;
  /** The number of state transitions that the check tried. */
  readonly edges: number;
  /** The depth that `check` reached, as the number of actions from the initial state. */
  readonly depth: number;
  /** True if every state within the bounds was visited. If false, the check may have missed violations. */
  readonly complete: boolean;
  /** The servers that become LEADING in at least one run. There may be more if `complete` is false. */
  readonly winners: readonly number[];
  readonly violations: readonly CheckViolation[];
}
