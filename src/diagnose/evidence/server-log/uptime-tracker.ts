/**
 * Tracks when a server may have been down. A downtime lasts from the last log line of one process to the start of the
 * next.
 */
import type { LogRecord } from "../../../logs/model/log-record-types.ts";

/** A span of time, in ms since 1970. */
export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

/** Maximum number of downtimes that are kept, which limits the memory used for a damaged log. */
const maxDowntimes = 1000;

export class UptimeTracker {
  readonly #downtimes: TimeSpan[] = [];
  #lastMs = Number.POSITIVE_INFINITY;
  /** The pause in the log just before the last "LOOKING" line. */
  #pauseBeforeLooking: TimeSpan | undefined;

  add({ entry, ms }: LogRecord): void {
    const before = { from: this.#lastMs, to: ms };
    if (entry.kind === "start") {
      // A restart that was inferred from votes is noticed late. In that case, the downtime is the pause before the last
      // "LOOKING" line.
      const away = entry.isInferred ? (this.#pauseBeforeLooking ?? before) : before;
      if (away.to > away.from && this.#downtimes.length < maxDowntimes) this.#downtimes.push(away);
    }
    if (entry.kind === "state" || entry.kind === "start") {
      this.#pauseBeforeLooking = entry.kind === "state" && entry.state === "LOOKING" ? before : undefined;
    }
    this.#lastMs = ms;
  }

  /** Returns the parts of a time span in which the server was running. */
  uptimeWithin({ from, to }: TimeSpan): TimeSpan[] {
    let left = to > from ? [{ from, to }] : [];
    for (const away of this.#downtimes) {
      left = left
        .flatMap((one) => [
          { from: one.from, to: Math.min(one.to, away.from) },
          { from: Math.max(one.from, away.to), to: one.to },
        ])
        .filter((one) => one.to > one.from);
    }
    return left;
  }
}
