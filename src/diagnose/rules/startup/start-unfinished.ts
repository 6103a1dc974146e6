/** Servers whose logs end while they start, though the others go on. */
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { lastLogs } from "../../facts/leadership.ts";
import type { Finding } from "../../model/finding.ts";

/** So long the others must go on, in ms: servers write all the time until they look for a leader. */
const goesOnMs = 5000;

/** @param told servers of which something else says that they are away */
export function unfinishedStartFindings(about: Facts, told: ReadonlySet<number>): Finding[] {
  const current = lastLogs(about.logs);
  // Where none goes further they were all cut off there.
  if (current.every(({ state, exit }) => state === undefined && !exit)) return [];
  // Equally long logs were all cut by a number of lines.
  const [length, ...lengths] = new Set(current.map((log) => log.length));
  if (current.length > 1 && length !== undefined && lengths.length === 0) return [];
  return current.flatMap(({ sid, start, state, exit, until, last, isFull, isCut }): Finding[] => {
    if (!start?.at || state !== undefined || exit || !isFull || isCut || told.has(sid)) return [];
    if (about.endMs - until < goesOnMs) return [];
    const seen =
      last.line === start.line ? [singleOccurrence(start)] : [singleOccurrence(start), singleOccurrence(last)];
    return [findingFromLogs("warning", [sid], seen, { kind: "start-unfinished", since: start.at })];
  });
}
