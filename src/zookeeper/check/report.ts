/** The result of `zk-elect check`. The comments in this file become the descriptions in its JSON Schema. */

export const propertyNames = ["agreement", "one-leader", "best-vote"] as const;
/**
 * `agreement`: all servers that decide choose the same leader.
 * `one-leader`: no two servers are LEADING at the same time.
 * `best-vote`: the epoch and zxid of a server that becomes LEADING are at least as high as those of a quorum.
 */
export type PropertyName = (typeof propertyNames)[number];

export const waitRules = ["any", "own", "all"] as const;
/**
 * When a server's wait may end. `any`: at any time. `own`: when no message is in flight to that server. `all`: when no
 * message is in flight to any server.
 */
export type WaitRule = (typeof waitRules)[number];

export const faultKinds = ["loss", "timeout", "crash"] as const;
export type FaultKind = (typeof faultKinds)[number];

/** The runs that a check covers. Its result says nothing about other runs. */
export interface CheckBounds {
  readonly wait: WaitRule;
  /**
   * If present, at most this many one-way connections are slow. All other messages arrive in one fixed order, before
   * any wait ends.
   */
  readonly slow?: number;
  /** The largest number of lost messages, resend timeouts and crashes in one run. */
  readonly faults: { readonly loss: number; readonly timeout: number; readonly crash: number };
}

/** One step of a run. */
export type CheckAction =
  /** The oldest message from server `from` to server `sid` arrives, or is lost. */
  | { readonly kind: "deliver" | "loss"; readonly sid: number; readonly from: number }
  /** `decide`: the server's wait for a better vote ends. `timeout`: it has no quorum, and sends its vote again. */
  | { readonly kind: "decide" | "timeout" | "crash" | "restart"; readonly sid: number };

export interface CheckViolation {
  readonly property: PropertyName;
  /** The length of `actions`. After a search, no shorter run within the bounds violates the property. */
  readonly steps: number;
  readonly actions: readonly CheckAction[];
  /** The servers that have decided after these actions, with the leader that each has chosen. */
  readonly decisions: readonly { readonly sid: number; readonly leader: number }[];
}

export interface CheckDocument {
  readonly type: "check";
  readonly version: 1;
  /** The scenario step whose election was checked. The first step is 1. */
  readonly step: number;
  /** The voters that take part: those that are running and not paused. */
  readonly voters: readonly number[];
  readonly bounds: CheckBounds;
  /** The properties that were checked. */
  readonly properties: readonly PropertyName[];
  /** After a search: the number of distinct states. */
  readonly states?: number;
  /** After random walks: their number. */
  readonly walks?: number;
  /** After random walks: their seed. */
  readonly seed?: number;
  /** The number of steps that were tried. */
  readonly edges: number;
  /** The largest number of steps from the start to a state that was reached. */
  readonly depth: number;
  /** True if every state within the bounds was visited. Only then does a property without a violation hold. */
  readonly complete: boolean;
  /** The servers that become LEADING in at least one run. There may be more if `complete` is false. */
  readonly winners: readonly number[];
  readonly violations: readonly CheckViolation[];
}
