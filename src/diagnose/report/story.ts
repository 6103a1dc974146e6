/** Decides which incidents the report shows, and which findings stand under them. */

import { graceMs } from "../facts/facts.ts";
import type { Diagnosis } from "../model/diagnosis.ts";
import { type Finding, includesAny } from "../model/finding.ts";
import type { Incident, IncidentEvent } from "../model/incident.ts";
import { rules } from "../rules/index.ts";

export interface Chapter {
  readonly incident: Incident;
  readonly findings: readonly Finding[];
  /** A stop that neither a finding nor an earlier chapter accounts for. */
  readonly unexplainedStop: IncidentEvent | undefined;
}

export interface Story {
  /** The incidents that last come first. The others are in time order. */
  readonly chapters: readonly Chapter[];
  /** The incidents that are only counted. */
  readonly omitted: readonly Incident[];
  /** The findings that belong to no chapter. */
  readonly others: readonly Finding[];
}

/** How many finished incidents of each kind are shown. */
const maxShown = 5;

export function arrangeStory({ incidents, findings, explained }: Diagnosis): Story {
  const finished = incidents.filter(({ to }) => to !== null);
  const longest = (kind: Incident["kind"]) =>
    finished
      .filter((one) => one.kind === kind)
      .sort((a, b) => b.ms - a.ms)
      .slice(0, maxShown);
  // A finding goes under an outage if it can, because every outage is also an absence of each server.
  const shown = [...longest("outage"), ...longest("absence")];
  const homes = new Map(findings.map((finding) => [finding, findHome(finding, shown, finished)]));
  const exits = [...findings, ...explained].filter((one) => one.kind === "killed" || rules.hasTag(one, "process-down"));
  const told = new Set<string>();
  const findUnexplainedStop = ({ events }: Incident) => {
    const stop = events.find(({ kind, at }) => kind === "stopped" && !told.has(at));
    for (const { kind, at } of events) if (kind === "stopped") told.add(at);
    return stop && exits.every(({ sids }) => sids.length > 0 && !includesAny(sids, stop.sids)) ? stop : undefined;
  };
  const inOrder = [...incidents.filter(({ to }) => to === null), ...finished.filter((one) => shown.includes(one))];
  return {
    chapters: inOrder.map((incident) => ({
      incident,
      findings: findings.filter((finding) => homes.get(finding) === incident),
      unexplainedStop: findUnexplainedStop(incident),
    })),
    omitted: finished.filter((one) => !shown.includes(one)),
    others: findings.filter((finding) => homes.get(finding) === undefined),
  };
}

/** A finding that repeats belongs to an incident only if its last line is also from one that is over. */
function findHome(finding: Finding, shown: readonly Incident[], finished: readonly Incident[]): Incident | undefined {
  const { first, last } = finding;
  if (!isPartOfIncidents(finding) || !finished.some((one) => happenedDuring(one, finding, last?.ms))) return undefined;
  return (
    shown.find((one) => happenedDuring(one, finding, first?.ms) && happenedDuring(one, finding, last?.ms)) ??
    shown.find((one) => happenedDuring(one, finding, first?.ms) || happenedDuring(one, finding, last?.ms))
  );
}

/** Errors that last, lost data and servers that are still missing stay at the top of the report. */
function isPartOfIncidents(finding: Finding): boolean {
  if (finding.past) return true;
  if (finding.severity !== "warning" || rules.absent(finding).length > 0) return false;
  const isInterruption = rules.hasTag(finding, "blocks-leading") || rules.hasTag(finding, "process-down");
  return isInterruption || rules.rank(finding) === "symptom" || finding.kind === "partition";
}

function happenedDuring(
  { kind, sids, fromMs, ms }: Incident,
  finding: Finding,
  at: number | null | undefined,
): boolean {
  const involved = finding.kind === "follower-silent" ? finding.followers : rules.involved(finding);
  if (kind === "absence" && !includesAny(involved, sids)) return false;
  // An error comes before the stop that it causes, and a deposed leader notices its loss after the outage.
  return typeof at === "number" && at >= fromMs - graceMs / 2 && at <= fromMs + ms + graceMs / 2;
}
