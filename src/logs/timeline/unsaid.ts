/** What the lines of a log show and none of them says, as where somebody kept some of them with grep. */
import type { LogRecord } from "../model/record.ts";
import { StateInference } from "./state-inference.ts";

/** So many records wait for the next ones: that an election is the first of a process, a vote some lines later shows. */
const ahead = 100;

/**
 * The records of a log, with those that say that its server starts, looks for a leader or has found one, where the others show that
 * and the log has no such lines.
 */
export async function* addInferredStates(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  /** By stream. */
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
    waiting = isPaused ? [] : ready.splice(-ahead);
    const all = taken(ready);
    if (all.length > 0) yield all;
    if (isPaused) yield [];
  }
  const last = [...taken(waiting), ...[...courses.values()].flatMap((course) => course.finish())];
  if (last.length > 0) yield last;
}
