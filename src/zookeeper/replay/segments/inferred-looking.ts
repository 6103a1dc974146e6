import type { TimedRecord } from "../../../logs/timeline/timed.ts";

/** The votes of an election may be heard for so long after a server has decided, in ms. */
const lateMs = 1000;
/** Who looks for a leader in vain sends its vote again within so many ms (maxNotificationInterval, and some time to arrive). */
const againMs = 65_000;

/** A server without a log is heard to look for a leader that others have, for the first time or again. */
export type InferredLooking = "first" | "again";

/**
 * Finds out when servers without a log look for a leader that others have already: they were started again, or have lost sight of
 * it. What they say then is no vote in the election before.
 */
export class InferredLookingTracker {
  readonly #logged: ReadonlySet<number>;
  /** By sid: when it found a leader, by its own log; Infinity while it has none. */
  readonly #decided = new Map<number, number>();
  /** By sid: when it was last heard to look for one that others have. */
  readonly #looked = new Map<number, number>();

  /** @param logged sids of the servers whose own logs are read */
  constructor(logged: ReadonlySet<number>) {
    this.#logged = logged;
  }

  /** Whether the next record shows that. */
  take({ record: { sid, entry }, ms, claimant, died }: TimedRecord): InferredLooking | undefined {
    if (died) for (const gone of died) this.#looked.delete(gone);
    if (claimant > 0) return undefined;
    if (entry.kind === "look" || entry.kind === "start") this.#decided.set(sid, Number.POSITIVE_INFINITY);
    else if (entry.kind === "state" || entry.kind === "phase") this.#become(sid, entry.state !== "LOOKING", ms);
    else if (entry.kind === "broken") this.#looked.delete(entry.to);
    if (entry.kind !== "notification") return undefined;
    this.#become(sid, entry.myState !== "LOOKING", ms);
    const isLate = ms - (this.#decided.get(sid) ?? Number.NEGATIVE_INFINITY) <= lateMs;
    if (isLate || entry.state !== "LOOKING" || this.#logged.has(entry.from)) return undefined;
    const since = ms - (this.#looked.get(entry.from) ?? Number.NEGATIVE_INFINITY);
    this.#looked.set(entry.from, ms);
    return since > againMs ? "first" : "again";
  }

  #become(sid: number, hasLeader: boolean, ms: number): void {
    const since = this.#decided.get(sid);
    if (!hasLeader) this.#decided.set(sid, Number.POSITIVE_INFINITY);
    else if (since === Number.POSITIVE_INFINITY) {
      this.#decided.set(sid, ms);
      // Who was heard to look before was so in an election that is over.
      if (this.#looked.size > 0) this.#looked.clear();
    }
  }
}
