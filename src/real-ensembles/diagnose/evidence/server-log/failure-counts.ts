import type { LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, type Occurrence } from "../../model/occurrence.ts";

/** How often one failure message occurs in one log. `signature` is its name in `src/real-ensembles/logs/patterns`. */
export interface FailureCount extends Occurrence {
  readonly signature: string;
  readonly sid: number;
  readonly stream: number;
  /** From the first occurrence. */
  readonly args: Readonly<Record<string, string>>;
  readonly cause: string;
}

/** Limits the memory used for a damaged log. */
const maxEntries = 2000;

export class FailureCounts {
  readonly #all = new Map<string, FailureCount>();

  add({ entry, sid, stream, cause = "" }: LogRecord, evidence: Evidence): void {
    if (entry.kind !== "failure") return;
    let key = `${entry.signature} ${stream}`;
    // No value in `args` contains a line break.
    for (const name in entry.args) if (name !== "text" && name !== "ms") key += `\n${name} ${entry.args[name]}`;
    const known = this.#all.get(key);
    if (known) countOccurrence(known, evidence);
    else if (this.#all.size < maxEntries) {
      const first = countOccurrence(undefined, evidence);
      this.#all.set(key, { ...first, signature: entry.signature, sid, stream, args: entry.args, cause });
    }
  }

  /** In order of first occurrence. */
  of(...signatures: string[]): FailureCount[] {
    return [...this.#all.values()].filter(({ signature }) => signatures.includes(signature));
  }
}
