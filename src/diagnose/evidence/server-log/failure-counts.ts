import type { LogRecord } from "../../../logs/model/record.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, type Occurrence } from "../../model/occurrence.ts";

/** Messages of one failure on one server, about the same thing. */
export interface FailureCount extends Occurrence {
  readonly signature: string;
  readonly sid: number;
  /** In which log. */
  readonly stream: number;
  /** Of the first of them. */
  readonly args: Readonly<Record<string, string>>;
  readonly cause: string;
}

/** A broken log may name ever new things; more than this are not told apart. */
const most = 2000;

/** Failures that are told by their messages alone, counted. */
export class FailureCounts {
  readonly #all = new Map<string, FailureCount>();

  add({ entry, sid, stream, cause = "" }: LogRecord, evidence: Evidence): void {
    if (entry.kind !== "failure") return;
    let key = `${entry.signature} ${stream}`;
    // No text of a log has a line break.
    for (const name in entry.args) if (name !== "text" && name !== "ms") key += `\n${name} ${entry.args[name]}`;
    const known = this.#all.get(key);
    if (known) countOccurrence(known, evidence);
    else if (this.#all.size < most) {
      const first = countOccurrence(undefined, evidence);
      this.#all.set(key, { ...first, signature: entry.signature, sid, stream, args: entry.args, cause });
    }
  }

  /** The same without what these streams say. */
  without(streams: ReadonlySet<number>): FailureCounts {
    const rest = new FailureCounts();
    for (const [key, tally] of this.#all) if (!streams.has(tally.stream)) rest.#all.set(key, tally);
    return rest;
  }

  /** Those of these signatures, in the order in which they first came. */
  of(...signatures: string[]): FailureCount[] {
    return [...this.#all.values()].filter(({ signature }) => signatures.includes(signature));
  }
}
