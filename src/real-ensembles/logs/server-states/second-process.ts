/**
 * A server that is started again while it runs. Both processes write to one log:
 *
 *   second   Starting quorum peer
 *   first    Committing global session 0x…
 *   second   binding to port /0.0.0.0:2181
 *   second   Unexpected exception, exiting abnormally: java.net.BindException: Address already in use
 *   first    Notification time out: 3200 ms
 *   second   Exiting JVM with code 1
 *
 * Only the error tells whose lines these are. So the records from a start on are held until that error would have come.
 */

import { pushAll } from "../../../core/lists.ts";
import type { Entry, LogRecord } from "../records.ts";

/** A process opens its client port within this time of "Starting quorum peer", because it loads its data only later. */
const maxBindMs = 60_000;

/** Limits the memory used for a busy log. */
const maxHeldRecords = 10_000;

/** A server logs these between "Starting quorum peer" and the failure to open its client port. */
const beforeBinding: ReadonlySet<string> = new Set(["begins", "client-port"]);

/** Sets `isPortTaken` on the start, the error and the exit of each process that finds its client port in use. */
export async function* markTakenPorts(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  const starts = new OpenStarts();
  for await (const records of batches) {
    const ready: LogRecord[] = [];
    for (const record of records) starts.add(record, ready);
    const isPaused = records.length === 0;
    if (isPaused) starts.releaseAll(ready);
    if (ready.length > 0) yield ready;
    if (isPaused) yield [];
  }
  const rest: LogRecord[] = [];
  starts.releaseAll(rest);
  if (rest.length > 0) yield rest;
}

/** Keeps the order of all records, also of those from other streams. */
class OpenStarts {
  #held: LogRecord[] = [];
  /** By stream: the start that may still fail. It is among the held records. */
  readonly #starts = new Map<number, LogRecord>();
  /** The streams in which a process has found its port in use, and has not logged its exit yet. */
  readonly #exiting = new Set<number>();

  /** Appends to `ready` the records whose process is known. */
  add(record: LogRecord, ready: LogRecord[]): void {
    const { entry, stream } = record;
    this.#closeStarts(record, ready);
    const start = this.#starts.get(stream);
    let isPortTaken = false;
    if (entry.kind === "start") {
      this.#starts.set(stream, record);
      this.#exiting.delete(stream);
    } else if (entry.kind === "exit") {
      isPortTaken = this.#exiting.delete(stream);
    } else if (start && isAbortedByTakenPort(record)) {
      this.#markHeld(start);
      this.#exiting.add(stream);
      isPortTaken = true;
    }
    const destination = this.#starts.size > 0 ? this.#held : ready;
    destination.push(isPortTaken ? mark(record) : record);
  }

  releaseAll(ready: LogRecord[]): void {
    pushAll(ready, this.#held);
    this.#held = [];
    this.#starts.clear();
  }

  #closeStarts({ entry, stream, ms }: LogRecord, ready: LogRecord[]): void {
    if (this.#starts.size === 0) return;
    if (entry.kind === "start" || entry.kind === "exit") this.#starts.delete(stream);
    for (const start of this.#starts.values()) if (ms - start.ms > maxBindMs) this.#starts.delete(start.stream);
    if (this.#starts.size === 0 || this.#held.length >= maxHeldRecords) this.releaseAll(ready);
  }

  #markHeld(start: LogRecord): void {
    const from = this.#held.lastIndexOf(start);
    const isOwn = ({ stream, entry }: LogRecord) => stream === start.stream && isOfStart(entry);
    this.#held = this.#held.map((record, at) => (at >= from && isOwn(record) ? mark(record) : record));
  }
}

function mark(record: LogRecord): LogRecord {
  return { ...record, isPortTaken: true };
}

function isOfStart(entry: Entry): boolean {
  return entry.kind === "start" || (entry.kind === "failure" && beforeBinding.has(entry.signature));
}

export function isAbortedByTakenPort({ entry, cause = "" }: LogRecord): boolean {
  const isAborted = entry.kind === "failure" && entry.signature === "aborted";
  return isAborted && cause.includes("BindException: Address already in use");
}
