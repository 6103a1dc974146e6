/** Tracks when a server may have been down: from the last line of one process until the start of the next. */
import type { LogRecord } from "../../../logs/model/record.ts";

/** A span of time, in ms since 1970. */
export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

/** Maximum number of downtimes that are kept, which limits the memory used for a damaged log. */
const maxAbsences = 1000;

export class UptimeTracker {
  readonly #absences: TimeSpan[] = [];
  #lastMs = Number.POSITIVE_INFINITY;
  /** The time span without log lines before the last LOOKING line. */
  #calm: TimeSpan | undefined;

  add({ entry, ms }: LogRecord): void {
    const before = { from: this.#lastMs, to: ms };
    if (entry.kind === "start") {
      // If the restart was inferred from votes, the server has already logged LOOKING. The downtime is then the gap
      // before the LOOKING line.
      const away = entry.isInferred ? (this.#calm ?? before) : before;
      if (away.to > away.from && this.#absences.length < maxAbsences) this.#absences.push(away);
    }
    if (entry.kind === "state" || entry.kind === "start") {
      this.#calm = entry.kind === "state" && entry.state === "LOOKING" ? before : undefined;
    }
    this.#lastMs = ms;
  }

  /** Returns the parts of a span in which the server was not down. */
  within({ from, to }: TimeSpan): TimeSpan[] {
    let left = to > from ? [{ from, to }] : [];
    for (const away of this.#absences) {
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
