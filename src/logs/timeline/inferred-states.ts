/** Infers the state changes that are missing from a log, for example because it was filtered with grep. */
import type { LogRecord } from "../model/record.ts";
import { StateInference } from "./state-inference.ts";

/**
 * How many log records are read ahead when missing states are inferred. For example, a restart without a start line can
 * only be recognized from a later vote.
 */
const lookaheadRecords = 100;

/**
 * Adds records for the process starts, elections and state changes whose lines are missing from a log. These events are
 * inferred from the other lines.
 */
export async function* addInferredStates(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  /** One `StateInference` for each server in the log, keyed by `LogRecord.stream`. */
  const courses = new Map<number, StateInference>();
  const courseOf = ({ stream, sid }: LogRecord): StateInference => {
    if (!courses.has(stream)) courses.set(stream, new StateInference(sid));
    return courses.get(stream) as StateInference;
  };
  const taken = (records: readonly LogRecord[]): LogRecord[] => {
    const all: LogRecord[] = [];
    for (const record of records) courseOf(record).take(record, all);
    return all;
  };
  let waiting: LogRecord[] = [];
  for await (const records of batches) {
    for (const record of records) courseOf(record).expect(record);
    const isPaused = records.length === 0;
    const ready = waiting.concat(records);
    waiting = isPaused ? [] : ready.splice(-lookaheadRecords);
    const all = taken(ready);
    if (all.length > 0) yield all;
    if (isPaused) yield [];
  }
  const last = [...taken(waiting), ...[...courses.values()].flatMap((course) => course.finish())];
  if (last.length > 0) yield last;
}
