import type { TimedRecord } from "../../../logs/timeline/timestamped-log-record.ts";

/** How long an election's votes may keep arriving after a server has decided, in ms. */
const maxLateVoteMs = 1000;
/** A LOOKING server resends its vote within this time, in ms: maxNotificationInterval plus a margin for delivery. */
const maxResendIntervalMs = 65_000;

/** Whether a vote from a server without a log is its first attempt to find the leader, or a retry. */
export type InferredLooking = "first" | "again";

/** Detects that a server without a log is LOOKING again, because its votes reach the others well after an election. */
export class InferredLookingTracker {
  readonly #logged: ReadonlySet<number>;
  /** The time at which each server found its leader, by sid. Infinity while the server has none. */
  readonly #decidedAtMs = new Map<number, number>();
  /** The time of each server's last attempt to find the existing leader, by sid. */
  readonly #lastLookingMs = new Map<number, number>();

  /** @param logged the sids of the servers whose logs are available */
  constructor(logged: ReadonlySet<number>) {
    this.#logged = logged;
  }

  /** Checks whether a log record is a vote from a server that has no log and is looking for the leader. */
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
