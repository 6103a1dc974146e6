/** A downtime lasts from the last log line of one process to the start of the next. */
import type { LogRecord } from "../../../logs/records.ts";

/** In ms since 1970. */
export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

/** Limits the memory used for a damaged log. */
const maxDowntimes = 1000;

export class UptimeTracker {
  readonly #downtimes: TimeSpan[] = [];
  #lastMs = Number.POSITIVE_INFINITY;
  #pauseBeforeLooking: TimeSpan | undefined;

  add({ entry, ms }: LogRecord): void {
    const pause = { from: this.#lastMs, to: ms };
    if (entry.kind === "start") {
      // An inferred restart has no startup line, but a server logs "LOOKING" soon after it starts.
      const downtime = entry.isInferred ? (this.#pauseBeforeLooking ?? pause) : pause;
      if (downtime.to > downtime.from && this.#downtimes.length < maxDowntimes) this.#downtimes.push(downtime);
    }
    if (entry.kind === "state" || entry.kind === "start") {
      this.#pauseBeforeLooking = entry.kind === "state" && entry.state === "LOOKING" ? pause : undefined;
    }
    this.#lastMs = ms;
  }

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
