import type { TimedRecord } from "../../logs/timeline/timed-record.ts";

/** How long an election's votes may keep arriving after a server has decided, in ms. */
const maxLateVoteMs = 1000;
/** A LOOKING server resends its vote within this time, in ms: maxNotificationInterval plus a margin for delivery. */
const maxResendIntervalMs = 65_000;

/**
 * A LOOKING server sends its vote repeatedly until it finds the leader. "first" marks the first of these votes, and
 * "again" marks a repetition.
 */
export type InferredLooking = "first" | "again";

/**
 * Detects that a server has become LOOKING, if its own log is missing. The evidence is in another server's log: a vote
 * arrives more than 1 s after the receiver chose its leader.
 */
export class InferredLookingTracker {
  readonly #logged: ReadonlySet<number>;
  /** The time at which each server found its leader, by sid. Infinity while the server has none. */
  readonly #decidedAtMs = new Map<number, number>();
  /** When each LOOKING server's latest vote arrived, in ms, by sid. Covers only servers whose own log is missing. */
  readonly #lastLookingMs = new Map<number, number>();

  /** @param logged the sids of the servers whose logs are available */
  constructor(logged: ReadonlySet<number>) {
    this.#logged = logged;
  }

  /**
   * Checks whether a log line shows a vote from a LOOKING server whose own log is missing. Ignores votes that arrive
   * during the receiver's own election, or just after it.
   *
   * @returns "first" for the sender's first vote, "again" for a repetition, and undefined for any other line
   */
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
      // Forget the LOOKING notifications seen so far: they belong to the election that has just ended.
      if (this.#lastLookingMs.size > 0) this.#lastLookingMs.clear();
    }
  }
}
