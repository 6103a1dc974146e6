/**
 * Matches the error of a second process that is started while the server is running, and exits because its port is
 * taken.
 */
import type { Entry, LogRecord } from "../model/record.ts";

const portTaken = /BindException: Address already in use/;

/**
 * Drops the records of processes that exited at startup because a port was in use, as the running server is unaffected.
 * If another program has the port, the server is really down, and the other servers' logs show that.
 */
export async function* dropDuplicateStarts(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  /**
   * For each server log: the first records of a new process, held back until it is clear whether its start succeeded.
   */
  const starting = new Map<number, LogRecord[]>();
  /** The server logs whose next "exit" record belongs to a duplicate process that found its port in use. */
  const ending = new Set<number>();
  for await (const records of batches) {
    const all: LogRecord[] = [];
    for (const record of records) {
      const { entry, stream } = record;
      const held = starting.get(stream);
      if (held && isAborted(entry)) {
        starting.delete(stream);
        if (portTaken.test(record.cause ?? "")) ending.add(stream);
        else all.push(...held, record);
      } else if (entry.kind === "start") {
        all.push(...(held ?? []));
        starting.set(stream, [record]);
      } else if (held && !isAfterStartup(entry)) held.push(record);
      else {
        all.push(...(held ?? []));
        starting.delete(stream);
        if (!(ending.delete(stream) && entry.kind === "exit")) all.push(record);
      }
    }
    const isPaused = records.length === 0;
    if (isPaused) all.push(...drain(starting));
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

function isAborted(entry: Entry): boolean {
  return entry.kind === "failure" && entry.signature === "aborted";
}

/** Checks whether a log message is written only after a process has opened its ports, or when it exits. */
function isAfterStartup({ kind }: Entry): boolean {
  return kind !== "member" && kind !== "interval" && kind !== "failure";
}
