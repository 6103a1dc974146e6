import { findServersReportedAbsent } from "../../analysis/absent-servers.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs, graceMs, singleOccurrence } from "../../facts/facts.ts";
import { lastLogs } from "../../facts/leadership.ts";
import type { FindingOf } from "../../model/finding-helpers.ts";

export const startUnfinishedRule: Rule<"start-unfinished"> = {
  kind: "start-unfinished",
  summary: "A server's log ends during startup, while the other logs continue.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "inferred",
  stage: "dependent",
  check: (facts, earlier) => findUnfinishedStarts(facts, findServersReportedAbsent(earlier)),
};

/** @param reported servers that another finding already reports as absent */
function findUnfinishedStarts(facts: Facts, reported: ReadonlySet<number>): FindingOf<"start-unfinished">[] {
  const current = lastLogs(facts.logs);
  // If no log gets further, they were all cut at that point.
  if (current.every(({ state, exit }) => state === undefined && !exit)) return [];
  // If no log covers that long by its own clock, the difference may be one between clocks.
  if (current.every(({ first, until }) => until - (first.ms ?? until) < graceMs)) return [];
  // Logs of equal length were all cut to a number of lines.
  const [length, ...lengths] = new Set(current.map((log) => log.length));
  if (current.length > 1 && length !== undefined && lengths.length === 0) return [];
  return current.flatMap(({ sid, start, state, exit, until, last, isFull, isCut }): FindingOf<"start-unfinished">[] => {
    if (!start?.at || state !== undefined || exit || !isFull || isCut || reported.has(sid)) return [];
    if (facts.endMs - until < graceMs) return [];
    const seen =
      last.line === start.line ? [singleOccurrence(start)] : [singleOccurrence(start), singleOccurrence(last)];
    return [findingFromLogs("warning", [sid], seen, { kind: "start-unfinished", since: start.at })];
  });
}
