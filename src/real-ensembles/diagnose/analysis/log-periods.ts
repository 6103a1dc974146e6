import { groupBy } from "../../../core/lists.ts";
import { isKnownSid } from "../../logs/membership/member.ts";
import { daysFromCivil } from "../../logs/time/time-zone.ts";
import type { ServerLog } from "../evidence/server-log/summary.ts";
import type { Facts } from "../facts/facts.ts";

/** A shorter gap is normal, because idle servers log nothing and clocks differ. */
const maxGapMs = 600_000;

/** The log parser gives the year 2000 to logs that have only the time of day. */
const firstDatedMs = daysFromCivil(2001, 1, 1) * 86_400_000;

function groupByPeriod(logs: readonly ServerLog[]): ServerLog[][] {
  const all: ServerLog[][] = [];
  let endMs = Number.NEGATIVE_INFINITY;
  for (const log of [...logs].sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0))) {
    if ((log.first.ms ?? 0) > endMs + maxGapMs) all.push([]);
    all.at(-1)?.push(log);
    endMs = Math.max(endMs, log.until);
  }
  return all;
}

export function findNonOverlappingLogs({ logs }: Pick<Facts, "logs">): ServerLog[] {
  // A log with only warnings can have gaps of hours.
  const dated = logs.filter(
    ({ sid, first, hasInfoLines }) => isKnownSid(sid) && hasInfoLines && (first.ms ?? 0) > firstDatedMs,
  );
  const periods = groupByPeriod(dated);
  const last = groupBy(dated, ({ sid }) => String(sid)).map((group) => group.at(-1) ?? group[0]);
  const sharePeriod = (a: number, b: number) =>
    periods.some((some) => [a, b].every((sid) => some.some((log) => log.sid === sid)));
  return last.some((one) => last.some((other) => !sharePeriod(one.sid, other.sid))) ? last : [];
}

/** The middle of each time between logs that do not overlap. Such a time may only be a difference of time zones. */
export function findBreaksMs(facts: Facts): number[] {
  const periods = groupByPeriod(findNonOverlappingLogs(facts));
  const ends = periods.map((logs) => Math.max(...logs.map(({ until }) => until)));
  return periods.slice(1).map(([next], at) => ((ends[at] ?? 0) + (next?.first.ms ?? 0)) / 2);
}
