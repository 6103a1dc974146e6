/** The names of the safety properties that `zk-elect check` tests. */

export const propertyNames = ["agreement", "one-leader", "best-vote"] as const;
/**
 * A safety property of an election that `zk-elect check` tests:
 * - `agreement`: no two servers choose different leaders.
 * - `one-leader`: no two servers that win this election are LEADING at the same time. A leader of an earlier election
 *   is not counted.
 * - `best-vote`: a new leader is at least as up to date (by epoch, then zxid) as a quorum of servers.
 */
export type PropertyName = (typeof propertyNames)[number];

export const waitRules = ["any", "own", "all"] as const;
/**
 * Controls when `zk-elect check` lets a server's election timer expire.
 * - `any`: at any time.
 * - `own`: only after all messages to that server have arrived.
 * - `all`: only after all messages to all servers have arrived.
 */
export type WaitRule = (typeof waitRules)[number];

export const faultKinds = ["loss", "timeout", "crash"] as const;
export type FaultKind = (typeof faultKinds)[number];

/** The limits on the runs that `check` explores. The result says nothing about runs outside these limits. */
export interface CheckBounds {
  readonly wait: WaitRule;
  /**
   * The maximum number of one-way connections on which `check` may delay messages. The remaining connections deliver in
   * a fixed order, before any timer expires. Absent if there is no limit.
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
   * Something happens to server `sid`:
   * - `decide`: its wait for a better vote ends, so it chooses its leader.
   * - `timeout`: it has waited without reaching a quorum, so it sends its vote again.
   * - `crash` or `restart`: it stops or starts again.
   */
  | { readonly kind: "decide" | "timeout" | "crash" | "restart"; readonly sid: number };

export interface CheckViolation {
  readonly property: PropertyName;
  /**
   * How many actions, such as message deliveries, lead to the violation of a safety property. If the search was
   * complete, no shorter sequence violates that property.
   */
  readonly steps: number;
  readonly actions: readonly CheckAction[];
  /**
   * Which leader each server had chosen when the safety property was violated. Servers that had not chosen one are left
   * out.
   */
  readonly decisions: readonly { readonly sid: number; readonly leader: number }[];
}

export interface CheckDocument {
  readonly type: "check";
  readonly version: 1;
  /** The scenario step whose election was checked. The first step is 1. */
  readonly step: number;
  /** The sids of the voting servers that take part in the election. Servers that are down or paused are left out. */
  readonly voters: readonly number[];
  readonly bounds: CheckBounds;
  /** The safety properties of the election that `zk-elect check` tested, such as "one-leader". */
  readonly properties: readonly PropertyName[];
  /** The number of distinct states that the search visited. Absent if the result comes from random runs. */
  readonly states?: number;
  /**
   * The number of random runs that were tried instead of a full search. Present with `--walks`, or if the random runs
   * that come first with four or more voters found a violation.
   */
  readonly walks?: number;
  /** The seed of the random runs. Present only with `walks`. */
  readonly seed?: number;
  /** The number of state transitions that the check tried. */
  readonly edges: number;
  /** The depth that `check` reached, as the number of actions from the initial state. */
  readonly depth: number;
  /**
   * True if the search covered every state that its limits on faults and delays allow. If false, it may have missed
   * violations.
   */
  readonly complete: boolean;
  /** The servers that become LEADING in at least one run. There may be more if `complete` is false. */
  readonly winners: readonly number[];
  readonly violations: readonly CheckViolation[];
}
