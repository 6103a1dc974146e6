import type { OwnEvent } from "../../trace/format/protocol-events.ts";
import type { Span } from "../../trace/query/leadership-periods.ts";
import { parseSidList } from "../../trace/trackers/leadership-tracker.ts";
import type { ElectionTableContext, StepRows } from "./scenario-step-rows.ts";

/** Who leads at the end, as a clause without a capital letter or full stop. */
export function describeOutcome<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  { view, extension, protocolWords }: ElectionTableContext<E>,
): string {
  const end = chapters.at(-1)?.segment.to ?? view.trace.events.length;
  const leaders = view.leadersAt(end).map(({ sid }) => sid);
  const [leader] = leaders;
  if (leader === undefined) return protocolWords.nobody(extension.leaderTitle);
  if (leaders.length > 1) return protocolWords.several(extension.leaderTitle, leaders);
  const elected = chapters.flatMap((chapter) => [...chapter.elected].reverse());
  if (elected.length === 0) return protocolWords.stays(extension.leaderTitle, leader);
  return elected.length === 1
    ? protocolWords.becomes(extension.leaderTitle, leader)
    : protocolWords.isInTheEnd(extension.leaderTitle, leader);
}

/** Undefined unless the table shows exactly one step. */
export function describeStepForHeadline<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  { view, extension, words, protocolWords }: ElectionTableContext<E>,
): string | undefined {
  const steps = chapters.filter(({ segment }) => segment.step);
  const [only] = steps;
  if (!only || steps.length > 1) return undefined;
  const failed = parseSidList(only.segment.step?.action["fail"]);
  const leaders = view.leadersAt(only.segment.from).map(({ sid }) => sid);
  const leader = failed.find((sid) => leaders.includes(sid));
  if (leader === undefined) return words.subject(only.label);
  return protocolWords.failsInOffice(
    extension.leaderTitle,
    leader,
    failed.filter((sid) => sid !== leader),
  );
}

export function describeLeaderOverlaps<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  context: ElectionTableContext<E>,
): string[] {
  const { view, extension, protocolWords } = context;
  const overlapsByLeaders = new Map<string, { readonly sids: readonly number[]; ms: number | undefined }>();
  for (const overlap of view.overlaps.filter(endsIn(chapters, context))) {
    const sids = overlap.leaderships.map(({ sid }) => sid);
    const ms = lengthOf(overlap);
    const known = overlapsByLeaders.get(sids.join());
    if (!known) overlapsByLeaders.set(sids.join(), { sids, ms });
    else known.ms = known.ms === undefined || ms === undefined ? undefined : known.ms + ms;
  }
  return [...overlapsByLeaders.values()]
    .slice(0, 2)
    .map(({ sids, ms }) => protocolWords.overlap(extension.leaderTitle, sids, ms));
}

export function describeLeaderlessTime<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  context: ElectionTableContext<E>,
): string | undefined {
  const { view, extension, protocolWords } = context;
  const times = view.vacancies.filter(endsIn(chapters, context)).map(lengthOf);
  if (times.includes(undefined)) return protocolWords.vacantFromThen(extension.leaderTitle);
  return times.length === 0 ? undefined : protocolWords.vacancy(extension.leaderTitle, times as number[]);
}

/** A span that never ends counts for the trace's last step. */
function endsIn<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  { view }: ElectionTableContext<E>,
): (span: Span) => boolean {
  const [from, to] = [chapters[0]?.segment.from ?? 0, chapters.at(-1)?.segment.to ?? 0];
  return ({ ended }) => (ended ? ended.index >= from && ended.index < to : to === view.trace.events.length);
}

/** Undefined if the span lasts to the end of the trace. */
function lengthOf({ began, ended }: Span): number | undefined {
  return ended && ended.event.t - (began?.event.t ?? 0);
}
