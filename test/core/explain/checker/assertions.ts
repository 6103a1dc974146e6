/**
 * Assertions for checking an explanation's claims against its trace. They avoid `expect`, because one run makes
 * thousands of them.
 */
import type { TraceEvent } from "../../../../src/core/trace/format/events.ts";
import { stringifySorted } from "../../election/step-results.ts";
import type { ReferenceModel } from "./reference-model.ts";

export type EventOf<T extends TraceEvent["type"]> = Extract<TraceEvent, { type: T }>;

/** A trace event with its line number. */
export interface NumberedEvent<T extends TraceEvent["type"]> {
  readonly line: number;
  readonly event: EventOf<T>;
}

/**
 * Asserts that a claim is true.
 *
 * @throws Error with the text `what` if it is false
 */
export function assertTrue(claim: boolean, what: string): asserts claim {
  if (!claim) throw new Error(what);
}

/**
 * Asserts that the explanation's value equals the expected one.
 *
 * @throws Error showing both values if they differ
 */
export function assertEqual(found: unknown, expected: unknown, what: string): void {
  const [a, b] = [stringifySorted({ found }), stringifySorted({ found: expected })];
  if (a !== b) throw new Error(`${what}: said ${a.slice(9, -1)}, is ${b.slice(9, -1)}`);
}

/**
 * Checks that the trace lines that a claim cites are lines of events, in ascending order.
 *
 * @param orResult whether the claim may also cite the trace's result line
 */
export function checkLines(lines: readonly number[], reading: ReferenceModel, orResult = false): void {
  for (const [at, line] of lines.entries()) {
    const result = orResult && reading.lines[line - 1]?.type === "result";
    assertTrue(result || reading.eventAt(line) !== undefined, `line ${line} is an event`);
    assertTrue(at === 0 || (lines[at - 1] ?? 0) < line, `lines ${lines} ascend`);
  }
}

/** Returns the events of the given type among the trace lines that a claim cites. */
export function findCitedEvents<T extends TraceEvent["type"]>(
  lines: readonly number[],
  reading: ReferenceModel,
  type: T,
  fits: (event: EventOf<T>) => boolean = () => true,
): NumberedEvent<T>[] {
  return lines.flatMap((line) => {
    const event = reading.eventAt(line);
    return event?.type === type && fits(event as EventOf<T>) ? [{ line, event: event as EventOf<T> }] : [];
  });
}

/**
 * Returns the last event of the given type among the trace lines that a claim cites. This is the event that the claim
 * is about.
 */
export function findLastCitedEvent<T extends TraceEvent["type"]>(
  lines: readonly number[],
  reading: ReferenceModel,
  type: T,
  fits: (event: EventOf<T>) => boolean,
): NumberedEvent<T> {
  const found = findCitedEvents(lines, reading, type, fits).at(-1);
  assertTrue(found !== undefined, `a ${type} that proves it is among lines ${lines}`);
  return found;
}
