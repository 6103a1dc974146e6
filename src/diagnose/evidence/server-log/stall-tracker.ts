/** Tracks how long a server takes to load or save its data, and to return to LOOKING after leading or following. */
import type { LogRecord } from "../../../logs/model/record.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceOf } from "../../model/repeated-log-message.ts";

const pairMs = 1000;

/** The kinds of record that show that the server is active again after it gave up a role. */
const activityKinds: ReadonlySet<string> = new Set([
  "start",
  "state",
  "timeout",
  "notification",
  "phase",
  "sync",
  "quorum",
  "learner",
]);

interface Standstill {
  readonly from: Evidence;
  readonly to: Evidence;
  readonly ms: number;
}

/** Keeps the longest stall of each kind in one server's log. */
export class StallTracker {
  /** The longest time that the server logged for loading or saving its data. */
  data: Standstill | undefined;
  /** The longest time between the end of leading or following and the next LOOKING state. */
  leaving: Standstill | undefined;
  #left: Evidence | undefined;

  note(record: LogRecord): void {
    const { entry, ms } = record;
    const isSlow = entry.kind === "failure" && entry.signature === "slow-data";
    const tookMs = entry.kind === "loaded" ? entry.tookMs : isSlow ? Number(entry.args["ms"]) : undefined;
    if (tookMs !== undefined) {
      const to = evidenceOf(record);
      this.data = longer(this.data, { from: to, to, ms: tookMs });
    }
    // A server logs two lines when it gives up a role, so keep the first of them.
    if (entry.kind === "left" && !(ms - (this.#left?.ms ?? 0) < pairMs)) this.#left = evidenceOf(record);
    const isBack = entry.kind === "look" || (entry.kind === "state" && entry.state === "LOOKING") || isSlow;
    if (this.#left && isBack) {
      const to = evidenceOf(record);
      this.leaving = longer(this.leaving, { from: this.#left, to, ms: ms - (this.#left.ms ?? ms) });
    }
    if (isBack || activityKinds.has(entry.kind)) this.#left = undefined;
  }
}

function longer(one: Standstill | undefined, other: Standstill): Standstill {
  return one && one.ms >= other.ms ? one : other;
}
