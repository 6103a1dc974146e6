import type { TimedRecord } from "../../logs/timeline/timed-record.ts";

/** How long an election's votes may keep arriving after a server has decided, in ms. */
const maxLateVoteMs = 1000;
/** A LOOKING server resends its vote within maxNotificationInterval, plus a margin for delivery. */
const maxResendIntervalMs = 65_000;

/** Whether a vote from a server without a log is the first of its election, or a repetition. */
export type InferredLooking = "first" | "again";

/**
 * Detects that a server without a log is LOOKING: its vote arrives more than 1 s after the receiver chose its leader.
 */
export class InferredLookingTracker {
  readonly #logged: ReadonlySet<number>;
  /** Infinity while the server has no leader. */
  readonly #decidedAtMs = new Map<number, number>();
  /** When the latest vote of each LOOKING server without a log arrived. */
  readonly #lastLookingMs = new Map<number, number>();

  constructor(logged: ReadonlySet<number>) {
    this.#logged = logged;
  }

  classifyRecord({ record: { sid, entry }, ms, processNumber, died }: TimedRecord): InferredLooking | undefined {
    if (died) for (const gone of died) this.#lastLookingMs.delete(gone);
    if (processNumber > 0) return undefined;
    if (entry.kind === "look" || entry.kind === "start") this.#decidedAtMs.set(sid, Number.POSITIVE_INFINITY);
    else if (entry.kind === "state" || entry.kind === "phase")
      this.#recordHasLeader(sid, entry.state !== "LOOKING", ms);
    else if (entry.kind === "broken") this.#lastLookingMs.delete(entry.to);
    if (entry.kind !== "notification") return undefined;
    this.#recordHasLeader(sid, entry.myState !== "LOOKING", ms);
    const isLate = ms - (this.#decidedAtMs.get(sid) ?? Number.NEGATIVE_INFINITY) <= maxLateVoteMs;
    if (isLate || entry.state !== "LOOKING" || this.#logged.has(entry.from)) return undefined;
    const since = ms - (this.#lastLookingMs.get(entry.from) ?? Number.NEGATIVE_INFINITY);
    this.#lastLookingMs.set(entry.from, ms);
    return since > maxResendIntervalMs ? "first" : "again";
  }

  #recordHasLeader(sid: number, hasLeader: boolean, ms: number): void {
    const since = this.#decidedAtMs.get(sid);
    if (!hasLeader) this.#decidedAtMs.set(sid, Number.POSITIVE_INFINITY);
    else if (since === Number.POSITIVE_INFINITY) {
      this.#decidedAtMs.set(sid, ms);
      // The votes seen so far belong to the election that has just ended.
      if (this.#lastLookingMs.size > 0) this.#lastLookingMs.clear();
    }
  }
}
