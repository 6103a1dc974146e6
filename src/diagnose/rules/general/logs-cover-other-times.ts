import { daysFromCivil } from "../../../logs/time/zone.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../ensemble-state/ensemble-state.ts";
import type { ServerLog } from "../../evidence/server-log/server-log.ts";
import type { FindingOf } from "../../model/finding-helpers.ts";
import { isKnownSid } from "../../model/server-id.ts";

export const otherTimesRule: Rule<"other-times"> = {
  kind: "other-times",
  summary: "Some logs have no period of time in common.",
  severities: ["note"],
  needs: ["server logs"],
  basis: "observed",
  check: findSeparatePeriods,
};

/**
 * Two logs cover different periods if the gap between them exceeds this many ms. The value allows for idle servers and
 * clock differences.
 */
const quietMs = 600_000;

/**
 * Detects timestamps that had no date. The log reader places those in the year 2000, so they are earlier than this
 * value.
 */
const undated = daysFromCivil(2001, 1, 1) * 86_400_000;

/** Groups logs into periods that are separated by gaps. */
function groupByPeriod(logs: readonly ServerLog[]): ServerLog[][] {
  const all: ServerLog[][] = [];
  let endMs = Number.NEGATIVE_INFINITY;
  for (const log of [...logs].sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0))) {
    if ((log.first.ms ?? 0) > endMs + quietMs) all.push([]);
    all.at(-1)?.push(log);
    endMs = Math.max(endMs, log.until);
  }
  return all;
}

/**
 * Checks whether some pair of servers has logs that do not overlap in time. If so, returns the last log of every
 * server. Otherwise returns an empty list.
 */
function findNonOverlappingLogs({ logs }: Pick<Facts, "logs">): ServerLog[] {
  // Skip logs without dates, and logs with only warnings, which may have no line for hours.
  const dated = logs.filter(({ sid, first, isFull }) => isKnownSid(sid) && isFull && (first.ms ?? 0) > undated);
  const together = groupByPeriod(dated);
  const last = groupBy(dated, ({ sid }) => String(sid)).map((group) => group.at(-1) ?? group[0]);
  const meet = (a: number, b: number) =>
    together.some((some) => [a, b].every((sid) => some.some((log) => log.sid === sid)));
  return last.some((one) => last.some((other) => !meet(one.sid, other.sid))) ? last : [];
}

function findSeparatePeriods(facts: Facts): FindingOf<"other-times">[] {
  const apart = findNonOverlappingLogs(facts).sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0));
  if (apart.length === 0) return [];
  const spans = apart.map(({ sid, first, last }) => ({ sid, from: first.at ?? "", to: last.at ?? "" }));
  const seen = apart.map(({ first }) => singleOccurrence(first));
  return [
    findingFromLogs(
      "note",
      apart.map(({ sid }) => sid),
      seen,
      { kind: "other-times", spans },
    ),
  ];
}
