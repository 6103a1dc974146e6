/**
 * Tracks when a server may have been down. A downtime lasts from the last log line of one process to the start of the
 * next.
 */
import type { LogRecord } from "../../../logs/records.ts";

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
  /** The time span between the server's last "LOOKING" line and the log line before it. */
  #pauseBeforeLooking: TimeSpan | undefined;

  add({ entry, ms }: LogRecord): void {
    const pause = { from: this.#lastMs, to: ms };
    if (entry.kind === "start") {
      // With `isInferred`, the server restarted, but its log has no startup line. A server logs "LOOKING" soon after it
      // starts, so use the gap before the last "LOOKING" line as the downtime.
      const downtime = entry.isInferred ? (this.#pauseBeforeLooking ?? pause) : pause;
      if (downtime.to > downtime.from && this.#downtimes.length < maxDowntimes) this.#downtimes.push(downtime);
    }
    if (entry.kind === "state" || entry.kind === "start") {
      this.#pauseBeforeLooking = entry.kind === "state" && entry.state === "LOOKING" ? pause : undefined;
    }
    this.#lastMs = ms;
  }

  /** Returns the parts of a time span in which the server was running. */
  uptimeWithin({ from, to }: TimeSpan): TimeSpan[] {
    let uptimes = to > from ? [{ from, to }] : [];
    for (const downtime of this.#downtimes) {
      uptimes = uptimes
        .flatMap((one) => [
          { from: one.from, to: Math.min(one.to, downtime.from) },
          { from: Math.max(one.from, downtime.to), to: one.to },
        ])
        .filter((one) => one.to > one.from);
    }
    return uptimes;
  }
}
