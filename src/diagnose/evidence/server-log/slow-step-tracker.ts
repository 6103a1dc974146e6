import type { LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceOf } from "../../model/occurrence.ts";

const duplicateLineWindowMs = 1000;

/** These show that a server is active again after it stopped leading or following. */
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

/** Finds the slowest load or save of data, and the longest time from the end of a role to the next election. */
export class StallTracker {
  slowestDataAccess: Stall | undefined;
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
    // A server logs two lines when it stops leading or following. The shutdown begins at the first.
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
