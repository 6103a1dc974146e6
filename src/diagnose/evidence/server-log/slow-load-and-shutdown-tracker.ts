/** Measures how long a server takes to load or save its data, and to shut down its leader or follower role. */
import type { LogRecord } from "../../../logs/model/log-record-types.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceOf } from "../../model/repeated-log-message.ts";

const duplicateLineWindowMs = 1000;

/** Log entries of these kinds show that a server is active again after it stopped leading or following. */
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

interface Stall {
  readonly from: Evidence;
  readonly to: Evidence;
  readonly ms: number;
}

/**
 * Reads one server's log, and finds its slowest load or save of data and its slowest shutdown as a leader or follower.
 */
export class StallTracker {
  /** The server's slowest load or save of its data. */
  slowestDataAccess: Stall | undefined;
  /** The server's slowest shutdown of its leader or follower role, measured until the next election starts. */
  slowestShutdown: Stall | undefined;
  #roleEndLine: Evidence | undefined;

  add(record: LogRecord): void {
    const { entry, ms } = record;
    const isSlow = entry.kind === "failure" && entry.signature === "slow-data";
    const tookMs = entry.kind === "loaded" ? entry.tookMs : isSlow ? Number(entry.args["ms"]) : undefined;
    if (tookMs !== undefined) {
      const to = evidenceOf(record);
      this.slowestDataAccess = longer(this.slowestDataAccess, { from: to, to, ms: tookMs });
    }
    // A server logs two lines when it stops leading or following. Measure from the first line.
    if (entry.kind === "left" && !(ms - (this.#roleEndLine?.ms ?? 0) < duplicateLineWindowMs))
      this.#roleEndLine = evidenceOf(record);
    const endsShutdown = entry.kind === "look" || (entry.kind === "state" && entry.state === "LOOKING") || isSlow;
    if (this.#roleEndLine && endsShutdown) {
      const to = evidenceOf(record);
      this.slowestShutdown = longer(this.slowestShutdown, {
        from: this.#roleEndLine,
        to,
        ms: ms - (this.#roleEndLine.ms ?? ms),
      });
    }
    if (endsShutdown || activityKinds.has(entry.kind)) this.#roleEndLine = undefined;
  }
}

function longer(one: Stall | undefined, other: Stall): Stall {
  return one && one.ms >= other.ms ? one : other;
}
