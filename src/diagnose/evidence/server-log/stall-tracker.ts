/** For how long a server reads or writes its data, or shuts down, by its log. */
import type { LogRecord } from "../../../logs/model/record.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceOf } from "../../model/occurrence.ts";

const pairMs = 1000;

/** What a server says that has gone on meanwhile, though the line is not there that says it looks for a leader. */
const busy: ReadonlySet<string> = new Set([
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

/** What one server's log tells of such times: the longest of each kind. */
export class StallTracker {
  /** With its data, as one line says. */
  data: Standstill | undefined;
  /** From the moment when it left its office, or its leader, until it looks for a leader again. */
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
    // Two lines say it.
    if (entry.kind === "left" && !(ms - (this.#left?.ms ?? 0) < pairMs)) this.#left = evidenceOf(record);
    const isBack = entry.kind === "look" || (entry.kind === "state" && entry.state === "LOOKING") || isSlow;
    if (this.#left && isBack) {
      const to = evidenceOf(record);
      this.leaving = longer(this.leaving, { from: this.#left, to, ms: ms - (this.#left.ms ?? ms) });
    }
    if (isBack || busy.has(entry.kind)) this.#left = undefined;
  }
}

function longer(one: Standstill | undefined, other: Standstill): Standstill {
  return one && one.ms >= other.ms ? one : other;
}
