import { memoize } from "../../../logs/memoize.ts";
import type { LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { recoverableErrorNames } from "../../model/finding-types/general.ts";
import { countOccurrence, msOf, type Occurrence } from "../../model/occurrence.ts";

/** How often one failure message occurs in one log. `signature` is its name in `src/real-ensembles/logs/patterns`. */
export interface FailureCount extends Occurrence {
  readonly signature: string;
  readonly sid: number;
  readonly stream: number;
  /** From the first occurrence. */
  readonly args: Readonly<Record<string, string>>;
  readonly cause: string;
  /** The start of the process that logged the last occurrence, if the log shows it. */
  start: Evidence | undefined;
}

/** Whether the server was started again between the two messages, so that `earlier` says nothing about `later`. */
export function hasRestartedBetween(earlier: Occurrence, later: FailureCount): boolean {
  return later.start !== undefined && msOf(later.start) > msOf(earlier.last);
}

/** Keeps, for each log, the messages of the last process that has any. An earlier one may have failed in another way. */
export function keepLatestProcess(tallies: readonly FailureCount[]): FailureCount[] {
  return tallies.filter(
    (one) => !tallies.some((other) => other.stream === one.stream && hasRestartedBetween(one, other)),
  );
}

/** Limits the memory used for a damaged log. It applies to each signature, so that a flood hides no other message. */
const maxEntries = 2000;

/** Only the exception says what went wrong, so each exception is counted separately. */
const signaturesWithCause: ReadonlySet<string> = new Set([
  "database",
  "aborted",
  "invalid-config",
  "cannot-listen",
  "cannot-bind",
  "client-store",
  "sasl-failed",
  "challenge",
  "netty-exception",
  "peer-exception",
  "learner-broken",
]);

/** Zxids, ports and addresses vary between repeats. */
const withoutNumbers = memoize((cause) => cause.replace(/0x[0-9a-f]+|\d+/g, ""));

/** Each line of these is an event of its own. An error that can keep a server out of the quorum is not one. */
const eventSignatures: ReadonlySet<string> = new Set([
  ...recoverableErrorNames,
  "too-many-connections",
  "client-refused",
  "client-handshake",
  "command-blocked",
  "voter-left",
  "zxid-rollover",
  "client-ahead",
]);

export class FailureCounts {
  readonly #all = new Map<string, FailureCount>();
  /** By signature. */
  readonly #sizes = new Map<string, number>();
  /** By message. A log may be cut between a message and its exception, and the message then counts as a repeat. */
  readonly #lastCauses = new Map<string, string>();

  /** @param start the line at which the process that logged the record was started */
  add({ entry, sid, stream, cause = "" }: LogRecord, evidence: Evidence, start: Evidence | undefined): void {
    if (entry.kind !== "failure") return;
    let key = `${entry.signature} ${stream}`;
    // Each snapshot has another zxid, so a long log would use up `maxEntries`. Only an empty one is of interest.
    const isRoutine = entry.signature === "snapshot" && entry.args["zxid"] !== "0x0";
    // No value in `args` contains a line break.
    for (const name in entry.args)
      if (name !== "text" && name !== "ms" && !isRoutine) key += `\n${name} ${entry.args[name]}`;
    if (signaturesWithCause.has(entry.signature)) key += `\n${this.#identifyCause(key, cause)}`;
    const known = this.#all.get(key);
    if (known) {
      countOccurrence(known, evidence);
      known.start = start;
      return;
    }
    const size = this.#sizes.get(entry.signature) ?? 0;
    if (size >= maxEntries) return;
    this.#sizes.set(entry.signature, size + 1);
    const first = countOccurrence(undefined, evidence);
    this.#all.set(key, { ...first, signature: entry.signature, sid, stream, args: entry.args, cause, start });
  }

  #identifyCause(message: string, cause: string): string {
    if (cause === "") return this.#lastCauses.get(message) ?? "";
    const identity = withoutNumbers(cause);
    if (this.#lastCauses.size < maxEntries) this.#lastCauses.set(message, identity);
    return identity;
  }

  forgetEvents(stream: number): void {
    for (const [key, { stream: own, signature }] of this.#all) {
      if (own !== stream || !eventSignatures.has(signature)) continue;
      this.#all.delete(key);
      this.#sizes.set(signature, (this.#sizes.get(signature) ?? 1) - 1);
    }
  }

  /** In order of first occurrence. */
  of(...signatures: string[]): FailureCount[] {
    return [...this.#all.values()].filter(({ signature }) => signatures.includes(signature));
  }
}
