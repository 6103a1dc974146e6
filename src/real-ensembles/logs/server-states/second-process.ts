import { pushAll } from "../../../core/lists.ts";
import type { Entry, LogRecord } from "../records.ts";

const portTaken = /BindException: Address already in use/;

/**
 * Drops the records of a process whose port was in use. Usually the user started a server that was already running, so
 * the failure must not mark that server as down.
 */
export async function* dropDuplicateStarts(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  /** The records of each starting process, held until the start succeeds or fails. */
  const starting = new Map<number, LogRecord[]>();
  /** The logs in which a second process has just failed. Its exit record comes next, and is dropped too. */
  const failedStreams = new Set<number>();
  const pass = (record: LogRecord, all: LogRecord[]) => {
    const { entry, stream } = record;
    const held = starting.get(stream);
    if (held && isAborted(entry)) {
      starting.delete(stream);
      if (isAbortedByTakenPort(record)) failedStreams.add(stream);
      else pushAll(all, [...held, record]);
    } else if (entry.kind === "start") {
      pushAll(all, held ?? []);
      starting.set(stream, [record]);
    } else if (held && !isAfterStartup(entry)) held.push(record);
    else {
      pushAll(all, held ?? []);
      starting.delete(stream);
      if (!(failedStreams.delete(stream) && entry.kind === "exit")) all.push(record);
    }
  };
  for await (const records of batches) {
    const all: LogRecord[] = [];
    for (const record of records) pass(record, all);
    const isPaused = records.length === 0;
    if (isPaused) pushAll(all, drain(starting));
    if (all.length > 0) yield all;
    if (isPaused) yield [];
  }
  const rest = drain(starting);
  if (rest.length > 0) yield rest;
}

function drain(starting: Map<number, LogRecord[]>): LogRecord[] {
  const records = [...starting.values()].flat();
  starting.clear();
  return records;
}

export function isAbortedByTakenPort({ entry, cause = "" }: LogRecord): boolean {
  return isAborted(entry) && portTaken.test(cause);
}

function isAborted(entry: Entry): boolean {
  return entry.kind === "failure" && entry.signature === "aborted";
}

function isAfterStartup({ kind }: Entry): boolean {
  return kind !== "member" && kind !== "interval" && kind !== "failure";
}
