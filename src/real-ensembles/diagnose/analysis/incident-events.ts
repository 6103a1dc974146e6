import { groupBy, sortUnique } from "../../../core/lists.ts";
import { isQuorum } from "../../../core/trace/cluster/quorum.ts";
import { isOutState, isSilenceState, type ServerStates } from "../../logs/server-states/server-states.ts";
import type { TimeSpan } from "../../logs/server-states/state-context.ts";
import type { StateChange } from "../../logs/server-states/state-recorder.ts";
import { type Facts, graceMs } from "../facts/facts.ts";
import type { IncidentEvent } from "../model/incident.ts";

/** A change of state that matters to an incident. `listEvents` merges steps into the events that the report shows. */
export interface Step {
  readonly kind: IncidentEvent["kind"];
  readonly change: StateChange;
  readonly sids: readonly number[];
}

/** Servers log the same event within this many ms of each other. */
const togetherMs = 1000;

/** A start belongs to the stop before it, unless it takes longer than this. */
export const maxStartMs = 60_000;

/** In time order. It includes an earlier stop or silence that lasts into the span. */
export function listSteps(span: TimeSpan, sids: readonly number[], facts: Facts): Step[] {
  const { states } = facts;
  const changes = sids.flatMap((sid) => {
    const before = states.changeAt(sid, span.from - 1);
    const within = states.changesWithin(sid, span);
    return before && isOutState(before.state) ? [before, ...within] : within;
  });
  const steps = changes.flatMap((change) => toStep(change, states.changeBefore(change)) ?? []);
  const all = [...steps, ...findSyncTimeouts(span, sids, states), ...findStall(span, sids, facts)];
  // Followers can begin to look a moment before a peer logs the stop of their leader.
  const orderMs = ({ kind, change }: Step) => (kind === "stalled" ? change.ms + togetherMs : change.ms);
  return all.sort((a, b) => orderMs(a) - orderMs(b));
}

function toStep(change: StateChange, before: StateChange | undefined): Step | undefined {
  const kind = kindOf(change, before);
  if (!kind) return undefined;
  // A server that begins to serve is shown with its new role. Any other step is shown with the role that it ends.
  const role = kind === "serving" ? change : before;
  return { kind, change: { ...change, isLeader: role?.isLeader ?? false }, sids: [change.sid] };
}

function kindOf({ state, bound }: StateChange, before: StateChange | undefined): Step["kind"] | undefined {
  switch (state) {
    case "down":
      // With a bound, no peer saw the stop. Its time is then that of the last line, or of the first sign of the absence.
      if (bound === undefined) return "stopped";
      return bound === "earliest" ? "last-line" : "found-down";
    case "starting":
      return "started";
    case "looking":
      if (before?.state === "silent") return "resumed";
      return before?.state === "serving" ? "left" : undefined;
    case "silent":
    case "cut-off":
    case "serving":
      return state;
    default:
      return undefined;
  }
}

function findSyncTimeouts({ from, to }: TimeSpan, sids: readonly number[], states: ServerStates): Step[] {
  return states.timeouts.flatMap(({ follower: sid, evidence }): Step[] => {
    const { ms } = evidence;
    if (sid === undefined || ms < from || ms > to || !sids.includes(sid)) return [];
    if (states.wasSynchronizingAt(sid, ms) !== true) return [];
    return [{ kind: "sync-timeout", change: { sid, state: "synchronizing", ms, evidence }, sids: [sid] }];
  });
}

/** Finds the first time at which a quorum looked for a leader in vain. */
function findStall(span: TimeSpan, logged: readonly number[], { states, membersAt }: Facts): Step[] {
  const members = membersAt(span.to);
  const voters = members.participants.filter((sid) => logged.includes(sid));
  const changes = voters.flatMap((sid) => states.changesWithin(sid, span));
  for (const change of changes.filter(({ state }) => state === "looking").sort((a, b) => a.ms - b.ms)) {
    const laterMs = change.ms + graceMs;
    const sids = voters.filter((sid) => {
      const own = states.changeAt(sid, change.ms);
      return own?.state === "looking" && states.changeAt(sid, laterMs) === own;
    });
    const support = members.supportOf(sids);
    if (isQuorum(support) && !support.guessed && laterMs <= span.to) return [{ kind: "stalled", change, sids }];
  }
  return [];
}

interface CountedStep extends Step {
  readonly count: number;
}

export function listEvents(steps: readonly Step[], states: ServerStates): IncidentEvent[] {
  return mergeSimultaneous(countRepeats(foldFailedStarts(steps, states))).map((step) => toEvent(step, states));
}

/** A failed start is one step, and no further stop. If the steps begin after one, the stop before it comes first. */
function foldFailedStarts(steps: readonly Step[], states: ServerStates): Step[] {
  const earlierStops: Step[] = [];
  const folded: Step[] = [];
  const seen = new Set<number>();
  for (const step of steps) {
    const { sid, ms, state } = step.change;
    // A step has a copy of its change, with another role.
    const change = states.changesWithin(sid, { from: ms, to: ms }).find((one) => one.state === state);
    const failed = change && findFailedStart(change, states);
    if (!failed) folded.push(step);
    else if (step.kind === "started") folded.push({ ...step, kind: "failed-start" });
    if (failed && !seen.has(sid)) earlierStops.push(...findStopBefore(failed, states));
    seen.add(sid);
  }
  return [...earlierStops, ...folded];
}

/** If `change` begins or ends a process that failed to start, returns its start. */
function findFailedStart(change: StateChange, states: ServerStates): StateChange | undefined {
  let start: StateChange | undefined = change;
  if (change.state === "down") start = states.changeBefore(change);
  if (start?.state === "looking") start = states.changeBefore(start);
  return start?.state === "starting" && hasFailed(start, states) ? start : undefined;
}

function hasFailed(start: StateChange, states: ServerStates): boolean {
  // Such logs do not show how far a process got.
  if (states.context.hasOnlyWarnings || states.context.excerpts.has(start.sid)) return false;
  const next = states.changeAfter(start);
  if (next?.state !== "looking") return next?.state === "down";
  // A server that cannot open its election port exits only after it has begun to look for a leader.
  const end = states.changeAfter(next);
  return end?.isExit === true && end.ms - start.ms <= maxStartMs;
}

function findStopBefore(failedStart: StateChange, states: ServerStates): Step[] {
  let start: StateChange | undefined = failedStart;
  let stop: StateChange | undefined;
  while (start) {
    stop = states.changeBefore(start);
    start = stop?.state === "down" ? findFailedStart(stop, states) : undefined;
  }
  const step = stop?.state === "down" ? toStep(stop, states.changeBefore(stop)) : undefined;
  return step ? [step] : [];
}

/** A step that a server repeats is listed once, at its first time. */
function countRepeats(steps: readonly Step[]): CountedStep[] {
  const groups = groupBy(steps, ({ kind, sids, change }) => `${kind} ${sids} ${change.isLeader}`);
  return groups.map((repeats) => ({ ...repeats[0], count: repeats.length }));
}

function mergeSimultaneous(steps: readonly CountedStep[]): CountedStep[] {
  const merged: CountedStep[] = [];
  for (const step of steps) {
    const last = merged.at(-1);
    if (last && isSameEvent(last, step)) {
      merged[merged.length - 1] = { ...last, sids: sortUnique([...last.sids, ...step.sids]) };
    } else {
      merged.push(step);
    }
  }
  return merged;
}

function isSameEvent(earlier: CountedStep, later: CountedStep): boolean {
  // The report names a leader's role, so a leader needs its own line.
  if (earlier.change.isLeader || later.change.isLeader) return false;
  return (
    earlier.kind === later.kind && earlier.count === later.count && later.change.ms - earlier.change.ms < togetherMs
  );
}

function toEvent({ kind, sids, change, count }: CountedStep, states: ServerStates): IncidentEvent {
  const beganEarlier = isSilenceState(change.state) && change.bound === "latest";
  return {
    kind,
    sids,
    isLeader: change.isLeader ?? false,
    at: states.timestampOf(change),
    ...(beganEarlier && { beganEarlier }),
    count,
    file: change.evidence.file,
    line: change.evidence.line,
  };
}
