/** When a server may have been off, as its log shows: a time without a line proves nothing but where a process begins after it. */
import type { LogRecord } from "../../../logs/model/record.ts";

/** A time, in ms since 1970. */
export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

/** A broken log may have any number of starts; more than this are not kept. */
const most = 1000;

export class UptimeTracker {
  readonly #absences: TimeSpan[] = [];
  #lastMs = Number.POSITIVE_INFINITY;
  /** Before it last began to look for a leader. */
  #calm: TimeSpan | undefined;

  add({ entry, ms }: LogRecord): void {
    const before = { from: this.#lastMs, to: ms };
    if (entry.kind === "start") {
      // Where only votes show it, it has said by then that it looks.
      const away = entry.isUnsaid ? (this.#calm ?? before) : before;
      if (away.to > away.from && this.#absences.length < most) this.#absences.push(away);
    }
    if (entry.kind === "state" || entry.kind === "start") {
      this.#calm = entry.kind === "state" && entry.state === "LOOKING" ? before : undefined;
    }
    this.#lastMs = ms;
  }

  /** What is left of a time without those in which it may have been off. */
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
