/** Logs that have no time in common: what one of them shows says nothing of the others. */
import { daysFromCivil } from "../../../logs/time/zone.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { ServerLog } from "../../evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";
import { isKnownSid } from "../../model/server-id.ts";

/** A server may have nothing to log for so long, in ms; and clocks differ. */
const quietMs = 600_000;
/** Times without a date are told as of the year 2000. */
const undated = daysFromCivil(2001, 1, 1) * 86_400_000;

/** Stretches of time that the logs cover, each with a gap before the next. */
function stretches(logs: readonly ServerLog[]): ServerLog[][] {
  const all: ServerLog[][] = [];
  let endMs = Number.NEGATIVE_INFINITY;
  for (const log of [...logs].sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0))) {
    if ((log.first.ms ?? 0) > endMs + quietMs) all.push([]);
    all.at(-1)?.push(log);
    endMs = Math.max(endMs, log.until);
  }
  return all;
}

/** The last log of each server, where those of some have no time in common with those of others; else none. */
export function findNonOverlappingLogs({ logs }: Pick<Facts, "logs">): ServerLog[] {
  // One that has warnings alone may have none for hours.
  const dated = logs.filter(({ sid, first, isFull }) => isKnownSid(sid) && isFull && (first.ms ?? 0) > undated);
  const together = stretches(dated);
  const last = groupBy(dated, ({ sid }) => String(sid)).map((group) => group.at(-1) ?? group[0]);
  const meet = (a: number, b: number) =>
    together.some((some) => [a, b].every((sid) => some.some((log) => log.sid === sid)));
  return last.some((one) => last.some((other) => !meet(one.sid, other.sid))) ? last : [];
}

export function timeFindings(about: Facts): Finding[] {
  const apart = findNonOverlappingLogs(about).sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0));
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
