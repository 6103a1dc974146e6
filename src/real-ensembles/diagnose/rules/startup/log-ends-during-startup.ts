import { findServersReportedAbsent } from "../../analysis/causes.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs, graceMs, singleOccurrence } from "../../facts/facts.ts";
import { lastLogs } from "../../facts/logs.ts";
import type { FindingOf } from "../../model/finding.ts";

export const startUnfinishedRule: Rule<"start-unfinished"> = {
  kind: "start-unfinished",
  summary: "A server's log ends during startup, while the other logs continue.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "inferred",
  needsOwnLog: true,
  stage: "dependent",
  check: (facts, earlier) => findUnfinishedStarts(facts, findServersReportedAbsent(earlier)),
};

function findUnfinishedStarts(facts: Facts, reported: ReadonlySet<number>): FindingOf<"start-unfinished">[] {
  const current = lastLogs(facts.logs);
  // The user probably collected the logs while the servers were starting.
  if (current.every(({ state, exit }) => state === undefined && !exit)) return [];
  // In logs of a few seconds, clock differences could make one seem to end early.
  if (current.every(({ first, until }) => until - (first.ms ?? until) < graceMs)) return [];
  // Logs with exactly the same number of lines were probably shortened, for example with `head`.
  const [length, ...lengths] = new Set(current.map((log) => log.length));
  if (current.length > 1 && length !== undefined && lengths.length === 0) return [];
  return current.flatMap(
    ({ sid, start, state, exit, until, last, hasInfoLines, isEndMissing }): FindingOf<"start-unfinished">[] => {
      if (!start?.at || state !== undefined || exit || !hasInfoLines || isEndMissing || reported.has(sid)) return [];
      if (facts.endMs - until < graceMs) return [];
      const seen =
        last.line === start.line ? [singleOccurrence(start)] : [singleOccurrence(start), singleOccurrence(last)];
      return [findingFromLogs("warning", [sid], seen, { kind: "start-unfinished", since: start.at })];
    },
  );
}
