import type { LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { recoverableErrorNames } from "../../model/finding-types/process-problems.ts";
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

/** Each line of these is an event of its own. An error that can keep a server out of the quorum is not one. */
const eventSignatures: ReadonlySet<string> = new Set([
  ...recoverableErrorNames,
  ...["too-many-connections", "client-refused", "client-handshake", "command-blocked"],
  ...["voter-left", "zxid-rollover", "client-ahead"],
]);

export class FailureCounts {
  readonly #all = new Map<string, FailureCount>();

  add({ entry, sid, stream, cause = "" }: LogRecord, evidence: Evidence): void {
    if (entry.kind !== "failure") return;
    let key = `${entry.signature} ${stream}`;
    // Each snapshot has another zxid, so a long log would use up `maxEntries`. Only an empty one is of interest.
    const isRoutine = entry.signature === "snapshot" && entry.args["zxid"] !== "0x0";
    // No value in `args` contains a line break.
    for (const name in entry.args)
      if (name !== "text" && name !== "ms" && !isRoutine) key += `\n${name} ${entry.args[name]}`;
    const known = this.#all.get(key);
    if (known) countOccurrence(known, evidence);
    else if (this.#all.size < maxEntries) {
      const first = countOccurrence(undefined, evidence);
      this.#all.set(key, { ...first, signature: entry.signature, sid, stream, args: entry.args, cause });
    }
  }

  forgetEvents(stream: number): void {
    for (const [key, one] of this.#all)
      if (one.stream === stream && eventSignatures.has(one.signature)) this.#all.delete(key);
  }

  /** In order of first occurrence. */
  of(...signatures: string[]): FailureCount[] {
    return [...this.#all.values()].filter(({ signature }) => signatures.includes(signature));
  }
}
