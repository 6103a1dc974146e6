import type { LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, type Occurrence } from "../../model/occurrence.ts";

/** How often one failure message occurs in one server log. `signature` names the message, such as "slow-fsync". */
export interface FailureCount extends Occurrence {
  readonly signature: string;
  readonly sid: number;
  /** The id of the server log that contains the counted messages (`LogRecord.stream`). */
  readonly stream: number;
  /** The values parsed from the first occurrence of the log message, such as an address or a duration, by name. */
  readonly args: Readonly<Record<string, string>>;
  readonly cause: string;
}

/** Maximum number of distinct messages that are counted, which limits the memory used for a damaged log. */
const maxEntries = 2000;

/** Counts how often each failure message occurs in each server log. */
export class FailureCounts {
  readonly #all = new Map<string, FailureCount>();

  add({ entry, sid, stream, cause = "" }: LogRecord, evidence: Evidence): void {
    if (entry.kind !== "failure") return;
    let key = `${entry.signature} ${stream}`;
    // A line break is a safe separator in the key, because no value in `args` contains one.
    for (const name in entry.args) if (name !== "text" && name !== "ms") key += `\n${name} ${entry.args[name]}`;
    const known = this.#all.get(key);
    if (known) countOccurrence(known, evidence);
    else if (this.#all.size < maxEntries) {
      const first = countOccurrence(undefined, evidence);
      this.#all.set(key, { ...first, signature: entry.signature, sid, stream, args: entry.args, cause });
    }
  }

  /** Returns a copy of these error counts that leaves out some logs. `streams` has the ids of those logs. */
  without(streams: ReadonlySet<number>): FailureCounts {
    const rest = new FailureCounts();
    for (const [key, tally] of this.#all) if (!streams.has(tally.stream)) rest.#all.set(key, tally);
    return rest;
  }

  /**
   * Returns how often certain errors were logged, in order of first occurrence. Each signature is the name of an error
   * pattern in `src/logs/patterns`, such as "slow-fsync".
   */
  of(...signatures: string[]): FailureCount[] {
    return [...this.#all.values()].filter(({ signature }) => signatures.includes(signature));
  }
}
