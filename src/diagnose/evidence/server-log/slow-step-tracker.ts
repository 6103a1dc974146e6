/** Measures how long a server takes to load or save its data, and to shut down its leader or follower role. */
import type { LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceOf } from "../../model/occurrence.ts";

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
 * Finds the longest delays in one server's log. Two things are measured:
 * - how long the server took to load or save its data
 * - how long it took to start an election after it stopped leading or following
 */
export class StallTracker {
  /** The server's slowest load or save of its data. */
  slowestDataAccess: Stall | undefined;
  /** The longest time that the server took to start an election after it stopped leading or following. */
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
    // A server logs two lines when it stops leading or following. The shutdown begins at the first line, so ignore the
    // second.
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
