/** Removes the log records of a second ZooKeeper process that was started while the server was already running. */
import type { Entry, LogRecord } from "../model/log-record-types.ts";

const portTaken = /BindException: Address already in use/;

/**
 * Drops the log records of a process that could not start because its port was in use. Usually the user started a
 * server that was already running, so the failure must not mark that server as down.
 */
export async function* dropDuplicateStarts(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  /** For each log, the records of a process that is starting. They are held until the start succeeds or fails. */
  const starting = new Map<number, LogRecord[]>();
  /**
   * The logs in which a second ZooKeeper process has just failed with "Address already in use". That process logs its
   * exit next. The exit record is dropped, because it would make the running server appear to have stopped.
   */
  const failedStreams = new Set<number>();
  for await (const records of batches) {
    const all: LogRecord[] = [];
    for (const record of records) {
      const { entry, stream } = record;
      const held = starting.get(stream);
      if (held && isAborted(entry)) {
        starting.delete(stream);
        if (portTaken.test(record.cause ?? "")) failedStreams.add(stream);
        else all.push(...held, record);
      } else if (entry.kind === "start") {
        all.push(...(held ?? []));
        starting.set(stream, [record]);
      } else if (held && !isAfterStartup(entry)) held.push(record);
      else {
        all.push(...(held ?? []));
        starting.delete(stream);
        if (!(failedStreams.delete(stream) && entry.kind === "exit")) all.push(record);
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

/** Checks whether a log message shows that the process is past its startup phase. */
function isAfterStartup({ kind }: Entry): boolean {
  return kind !== "member" && kind !== "interval" && kind !== "failure";
}
