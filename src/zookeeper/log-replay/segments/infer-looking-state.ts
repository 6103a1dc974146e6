import type { TimedRecord } from "../../../logs/timeline/timed-record.ts";

/** How long an election's votes may keep arriving after a server has decided, in ms. */
const maxLateVoteMs = 1000;
/** A LOOKING server resends its vote within this time, in ms: maxNotificationInterval plus a margin for delivery. */
const maxResendIntervalMs = 65_000;

/**
 * Says whether a LOOKING notification is a server's first attempt to find the existing leader, or a resend. Used for
 * servers with missing logs.
 */
export type InferredLooking = "first" | "again";

/**
 * Detects that a server whose log is missing is LOOKING while the rest of the ensemble already has a leader. That
 * server has restarted or lost contact with the leader, so its votes do not belong to the previous election.
 */
export class InferredLookingTracker {
  readonly #logged: ReadonlySet<number>;
  /**
   * Maps each sid to the time at which that server found a leader. The value is Infinity while the server has no
   * leader.
   */
  readonly #decided = new Map<number, number>();
  /** The time of each server's last attempt to find the existing leader, by sid. */
  readonly #looked = new Map<number, number>();

  /** @param logged the sids of the servers whose logs are available */
  constructor(logged: ReadonlySet<number>) {
    this.#logged = logged;
  }

  /**
   * Processes the next log record. Returns "first" or "again" if the record shows a server with a missing log looking
   * for the existing leader. Otherwise returns undefined.
   */
  take({ record: { sid, entry }, ms, claimant, died }: TimedRecord): InferredLooking | undefined {
    if (died) for (const gone of died) this.#looked.delete(gone);
    if (claimant > 0) return undefined;
    if (entry.kind === "look" || entry.kind === "start") this.#decided.set(sid, Number.POSITIVE_INFINITY);
    else if (entry.kind === "state" || entry.kind === "phase") this.#become(sid, entry.state !== "LOOKING", ms);
    else if (entry.kind === "broken") this.#looked.delete(entry.to);
    if (entry.kind !== "notification") return undefined;
    this.#become(sid, entry.myState !== "LOOKING", ms);
    const isLate = ms - (this.#decided.get(sid) ?? Number.NEGATIVE_INFINITY) <= maxLateVoteMs;
    if (isLate || entry.state !== "LOOKING" || this.#logged.has(entry.from)) return undefined;
    const since = ms - (this.#looked.get(entry.from) ?? Number.NEGATIVE_INFINITY);
    this.#looked.set(entry.from, ms);
    return since > maxResendIntervalMs ? "first" : "again";
  }

  #become(sid: number, hasLeader: boolean, ms: number): void {
    const since = this.#decided.get(sid);
    if (!hasLeader) this.#decided.set(sid, Number.POSITIVE_INFINITY);
    else if (since === Number.POSITIVE_INFINITY) {
      this.#decided.set(sid, ms);
      // Forget the LOOKING notifications seen so far: they belong to the election that has just ended.
      if (this.#looked.size > 0) this.#looked.clear();
    }
  }
}
