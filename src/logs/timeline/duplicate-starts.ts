/** A server that is started while it runs: the second process finds a port in use, and ends before it takes part in anything. */
import type { Entry, LogRecord } from "../model/record.ts";

const portTaken = /BindException: Address already in use/;

/**
 * The records of a log without those of such processes, for the server goes on as before. Where another program has the port, the
 * server is gone all the same, and others tell that.
 */
export async function* dropDuplicateStarts(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  /** By stream: the first records of a process, until it shows whether it goes on. */
  const starting = new Map<number, LogRecord[]>();
  /** Streams of which the next end was that of a second process. */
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
      } else if (held && !goesOn(entry)) held.push(record);
      else {
        all.push(...(held ?? []));
        starting.delete(stream);
        if (!(ending.delete(stream) && entry.kind === "exit")) all.push(record);
      }
    }
    const isPaused = records.length === 0;
    if (isPaused) all.push(...allOf(starting));
    if (all.length > 0) yield all;
    if (isPaused) yield [];
  }
  const rest = allOf(starting);
  if (rest.length > 0) yield rest;
}

function allOf(starting: Map<number, LogRecord[]>): LogRecord[] {
  const records = [...starting.values()].flat();
  starting.clear();
  return records;
}

function isAborted(entry: Entry): boolean {
  return entry.kind === "failure" && entry.signature === "aborted";
}

/** Whether a process says that only after it has its ports, or as it ends. */
function goesOn({ kind }: Entry): boolean {
  return kind !== "member" && kind !== "interval" && kind !== "failure";
}
