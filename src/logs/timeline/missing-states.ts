import type { LogRecord } from "../model/log-record-types.ts";
import { StateInference } from "./state-from-votes.ts";

/** A line can often be interpreted only with the help of later lines. */
const lookaheadRecords = 100;

/** Adds the starts, elections and state changes that a log lacks, for example because it was filtered with grep. */
export async function* addInferredStates(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  const inferences = new Map<number, StateInference>();
  const inferenceFor = ({ stream, sid }: LogRecord): StateInference => {
    if (!inferences.has(stream)) inferences.set(stream, new StateInference(sid));
    return inferences.get(stream) as StateInference;
  };
  const withInferred = (records: readonly LogRecord[]): LogRecord[] => {
    const all: LogRecord[] = [];
    for (const record of records) inferenceFor(record).take(record, all);
    return all;
  };
  let waiting: LogRecord[] = [];
  for await (const records of batches) {
    for (const record of records) inferenceFor(record).preview(record);
    const isPaused = records.length === 0;
    const ready = waiting.concat(records);
    waiting = isPaused ? [] : ready.splice(-lookaheadRecords);
    const all = withInferred(ready);
    if (all.length > 0) yield all;
    if (isPaused) yield [];
  }
  const last = [...withInferred(waiting), ...[...inferences.values()].flatMap((inference) => inference.finish())];
  if (last.length > 0) yield last;
}
