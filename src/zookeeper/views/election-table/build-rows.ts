/**
 * Finds the rows of the election table in a trace. For `--fail 3,5`, the step's events form three groups, and each
 * group becomes a row:
 *
 *   S1, S2 and S4 become LOOKING and vote   ->  "S3 and S5 fail, round 1"
 *   S1 and S4 change their votes            ->  "round 2"
 *   all three decide                        ->  "S2 is elected"
 */
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/trace-view.ts";
import { timelineOf } from "../../timeline/timeline.ts";
import { dropRepeatedElections, findElections, findRepetition } from "./elections.ts";
import { buildEventRow } from "./event-rows.ts";
import { type EventGroup, groupEvents } from "./group-events.ts";
import { adaptRowsToLogs } from "./log-rows.ts";
import type { Row, RowTime, StepRows } from "./row.ts";
import { takeSnapshot } from "./snapshot.ts";
import { buildStepRow, findStepCause, sharesStepRow } from "./step-row.ts";

export function buildStepRows(view: ZooKeeperView): StepRows[] {
  // A segment is the part of the trace that belongs to one step.
  if (view.segments.length === 0) return buildIdleStep(view);
  const steps = view.segments.map((segment) => buildStep(segment, view));
  return view.trace.header.source === "log" ? adaptRowsToLogs(steps, view) : steps;
}

function buildStep(segment: ZooKeeperSegment, view: ZooKeeperView): StepRows {
  const elections = findElections(segment, view);
  const groups = groupEvents(segment, elections, timelineOf(view));
  const repetition = findRepetition(segment, view);
  if (!repetition) return { segment, elections, rows: buildRows(segment, groups, view) };

  // The step never ends, so each election is shown once, and a last row says that they repeat.
  const distinct = dropRepeatedElections(elections);
  const shown = groups.filter(({ election }) => !election || distinct.includes(election));
  const repeats = takeSnapshot({ kind: "repeats", ms: repetition.ms }, segment.to, view);
  return { segment, elections: distinct, repetition, rows: [...buildRows(segment, shown, view), repeats] };
}

function buildRows(segment: ZooKeeperSegment, groups: readonly EventGroup[], view: ZooKeeperView): Row[] {
  const initial = segment.from === 0 ? buildInitialRows(view) : [];
  // The step's own row already shows the crashes that the step causes.
  const effects = segment.step && groups[0]?.kind === "down" ? groups.slice(1) : groups;
  return [...initial, ...hideRoundJumps(buildStepAndEffects(segment, effects, view))];
}

/** The row "at first". There is none if no server runs yet. */
function buildInitialRows(view: ZooKeeperView): Row[] {
  const row = takeSnapshot({ kind: "first" }, 0, view);
  const isAnyRunning = [...row.cellStates.values()].some(({ kind }) => kind !== "off" && kind !== "unknown");
  return isAnyRunning ? [row] : [];
}

/** The step's own row, and then one row for each group of events. The step may share the row of the first group. */
function buildStepAndEffects(segment: ZooKeeperSegment, groups: readonly EventGroup[], view: ZooKeeperView): Row[] {
  const rows: Row[] = [];
  const [firstGroup] = groups;
  const stepCause = findStepCause(segment, view);
  const isShared = stepCause !== undefined && sharesStepRow(stepCause, firstGroup, segment);
  if (stepCause && !isShared) rows.push(buildStepRow(stepCause, firstGroup, segment, view));

  let previousRowMs = segment.start;
  for (const [at, group] of groups.entries()) {
    const row = buildEventRow(group, {
      view,
      time: timeOfGroup(group, previousRowMs),
      stepCause: isShared && group === firstGroup ? stepCause : undefined,
      above: rows.at(-1),
      next: groups[at + 1],
      changeGroups: groups.filter(({ kind, election }) => kind === "change" && election === group.election),
    });
    if (!row) continue;
    rows.push(row);
    previousRowMs = group.lastMs;
  }
  return rows;
}

function timeOfGroup({ first }: EventGroup, previousRowMs: number): RowTime {
  const afterMs = first.t - previousRowMs;
  return first.at === undefined ? { afterMs } : { afterMs, at: first.at };
}

/** Turns "round 3" after "round 1" into "next round". It is not renumbered, because `--rounds 3` must still match. */
function hideRoundJumps(rows: readonly Row[]): Row[] {
  let lastShown = 0;
  return rows.map((row) => {
    const { cause } = row;
    if (cause.kind === "step" || cause.kind === "looking") lastShown = row.isFirstRound ? 1 : 0;
    if (cause.kind !== "round") return row;
    if (cause.round !== lastShown + 1)
      return { ...row, cause: { kind: "next-round", newElectionEpoch: cause.newElectionEpoch } };
    lastShown = cause.round;
    return row;
  });
}

/** A trace without events has only the row "at first", with the servers' zxids below it. */
function buildIdleStep(view: ZooKeeperView): StepRows[] {
  const [initial] = buildInitialRows(view);
  if (!initial) return [];
  const lastWrites = new Map(view.trace.header.cluster.servers.map(({ sid, zxid }) => [sid, zxid]));
  const hasWrites = [...lastWrites.values()].some((zxid) => zxid > 0n);
  return [{ segment: emptySegment, elections: [], rows: [hasWrites ? { ...initial, lastWrites } : initial] }];
}

const emptySegment: ZooKeeperSegment = {
  step: undefined,
  number: 0,
  events: [],
  from: 0,
  to: 0,
  start: 0,
  end: 0,
  lineOf: () => 1,
  settled: undefined,
};
