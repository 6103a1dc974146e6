/** Lists the outages and the long absences in the record of the servers' states. */

import {
  isOutState,
  isServingState,
  isSilenceState,
  type ServerStates,
  sameTimeoutMs,
  timestampOf,
} from "../../logs/timeline/server-states.ts";
import type { TimeSpan } from "../../logs/timeline/state-context.ts";
import type { StateChange } from "../../logs/timeline/state-recorder.ts";
import { outOfOrderMs } from "../../logs/timeline/timed-record.ts";
import { sidsOf, sortUnique } from "../../trace/lists.ts";
import { cached, type Facts, graceMs } from "../facts/facts.ts";
import { determineLeadership } from "../facts/leadership.ts";
import { type Finding, ofKind } from "../model/finding.ts";
import type { Incident } from "../model/incident.ts";
import { findCause, listEvents, listSteps, type Step } from "./incident-events.ts";

/** A time without service. It ends at the end of the logs if `end` is undefined. */
interface Gap extends TimeSpan {
  readonly start: StateChange;
  readonly end: StateChange | undefined;
  readonly isLowerBound: boolean;
  /** Whether the logs show service at some earlier time. */
  readonly followsService: boolean;
}

/** In time order. `findings` are needed only to name a cause. */
export function findIncidents(facts: Facts, findings: readonly Finding[]): Incident[] {
  const { states, members } = facts;
  const sids = states.sids.filter((sid) => members.has(sid) && !facts.misnamed.has(sid));
  const changes = sids.flatMap((sid) => states.changesOf(sid)).sort((a, b) => a.ms - b.ms);
  const withoutQuorum = findGaps(changes, ({ ms }) => states.quorumAt(ms), facts);
  const outages = withoutQuorum.filter((gap) => isOutage(gap, sids, facts));
  const absences = sids.flatMap((sid) =>
    findGaps(states.changesOf(sid), ({ state }) => isServingState(state), facts).filter((gap) =>
      isAbsence(gap, withoutQuorum, facts),
    ),
  );
  const incidents = [
    ...outages.map((gap) => describeOutage(gap, sids, facts, findings)),
    ...absences.map((gap) => describeAbsence(gap, facts, findings)),
  ];
  // The server whose loss begins an outage is absent a moment before it.
  const orderMs = ({ kind, fromMs }: Incident) => (kind === "outage" ? fromMs - outOfOrderMs : fromMs);
  return incidents.sort((a, b) => orderMs(a) - orderMs(b));
}

/** A gap continues through a short time in which `isServing` is unknown. A longer one ends it. */
function findGaps(
  changes: readonly StateChange[],
  isServing: (change: StateChange) => boolean | undefined,
  { states, endMs }: Facts,
): Gap[] {
  const gaps: Gap[] = [];
  let open: Pick<Gap, "start" | "isLowerBound" | "followsService"> | undefined;
  let followsService = false;
  let wasServing = false;
  const close = (end: StateChange | undefined, isEndKnown: boolean) => {
    if (!open) return;
    const from = open.start.ms;
    const to = end?.ms ?? Math.max(endMs, from);
    gaps.push({ ...open, from, to, end, isLowerBound: open.isLowerBound || !isEndKnown });
    open = undefined;
  };
  const known = changes.filter(({ ms }) => ms >= states.completeSinceMs);
  let unknownSince: StateChange | undefined;
  for (const change of known) {
    const serves = isServing(change);
    if (unknownSince && change.ms - unknownSince.ms > graceMs) close(unknownSince, false);
    unknownSince = serves === undefined ? (unknownSince ?? change) : undefined;
    if (serves) close(change, true);
    else if (serves === false)
      open ??= { start: change, followsService, isLowerBound: !wasServing || change.bound === "latest" };
    wasServing = serves === true;
    followsService ||= wasServing;
  }
  close(unknownSince, false);
  return gaps;
}

/** The time until the first leader of a new ensemble is no outage. */
function isOutage(gap: Gap, sids: readonly number[], facts: Facts): boolean {
  const { states } = facts;
  const isLong = gap.to - gap.from >= graceMs;
  // If the logs end at once, they may end in a normal election, or the whole ensemble may have been shut down.
  if (!gap.end && (!isLong || determineLeadership(facts).isSeen)) return false;
  // The log of a server that has not started yet is unknown, so the ensemble can seem to serve a moment too early.
  if (!isLong && !states.changeBefore(gap.start)) return false;
  return gap.followsService || (isLong && !sids.some((sid) => states.changesOf(sid)[0]?.state === "starting"));
}

function isAbsence(gap: Gap, withoutQuorum: readonly Gap[], facts: Facts): boolean {
  const { states } = facts;
  const { sid } = gap.start;
  const { leader, following, isSeen } = cached(determineLeadership, facts);
  if (gap.end && gap.to - gap.from < graceMs) return false;
  if (!gap.end && isSeen && (sid === leader || following.includes(sid))) return false;
  // A server that has never served may be waiting for the others to start.
  if (!gap.followsService && states.quorumAt(gap.to - graceMs) !== true) return false;
  // The others log nothing more after they have lost a server, so the logs may end right there.
  if (!gap.end && isSeen && isOutState(states.finalState(sid))) return true;
  const sharedMs = withoutQuorum.reduce((sum, outage) => sum + overlapMs(outage, gap), 0);
  return gap.to - gap.from - sharedMs >= graceMs;
}

function overlapMs(a: TimeSpan, b: TimeSpan): number {
  return Math.max(0, Math.min(a.to, b.to) - Math.max(a.from, b.from));
}

function describeOutage(gap: Gap, logged: readonly number[], facts: Facts, findings: readonly Finding[]): Incident {
  const { states, members } = facts;
  const steps = listSteps(gap, logged, facts);
  const out = sortUnique(sidsOf(steps.filter(({ change }) => isOutState(change.state)).map(({ change }) => change)));
  const idle = logged.filter((sid) => isServingState(states.stateAt(sid, gap.from)) === false);
  const hadTooFew = steps.some(({ change }) => {
    const ms = Math.max(change.ms, gap.from);
    const { have, need } = members.supportOf(
      members.participants.filter((sid) => !isOutState(states.stateAt(sid, ms))),
    );
    return have < need;
  });
  const isBlocked = steps.some(({ kind }) => kind === "stalled") && findings.some((one) => blocksVotes(one, gap));
  return {
    kind: "outage",
    ...describeGap(gap),
    ...(beginsAtTimeout(gap, states) && { isLowerBound: true }),
    sids: out.length > 0 ? out : sortUnique(idle),
    cause: isBlocked || beginsWithPartition(gap, steps, findings) ? "network" : findCause(gap, steps, states),
    ...(hadTooFew && { hadTooFew }),
    events: listEvents(withoutRoutine(steps, gap, states)),
  };
}

/** Writes stop when a silence begins, which is syncLimit before anyone logs it. */
function beginsAtTimeout({ start, from }: Gap, { timeouts }: ServerStates): boolean {
  if (isSilenceState(start.state)) return start.bound === "latest";
  return timeouts.some(({ evidence }) => Math.abs(evidence.ms - from) <= sameTimeoutMs);
}

/** A leader that keeps some of its followers is not paused, so the `partition` finding knows more than the timeouts. */
function beginsWithPartition({ from }: Gap, steps: readonly Step[], findings: readonly Finding[]): boolean {
  const triggers = steps.filter(({ change }) => Math.abs(change.ms - from) <= sameTimeoutMs && change.state !== "down");
  return ofKind("partition", findings).some(({ leader, sids, first, last }) => {
    if (leader === null || !first?.ms || !last?.ms) return false;
    const times = [first.ms, last.ms];
    return triggers.some(
      ({ change: { sid, evidence } }) =>
        sids.includes(sid) && times.some((ms) => Math.abs(ms - evidence.ms) <= sameTimeoutMs),
    );
  });
}

function blocksVotes(finding: Finding, { from, to }: TimeSpan): boolean {
  const { kind, first, last } = finding;
  const isBetweenRunning = kind === "one-way" || kind === "partition" || (kind === "unreachable" && finding.peerRuns);
  return isBetweenRunning && (first?.ms ?? to) < to && (last?.ms ?? from) > from;
}

/** In an outage, every server loses its leader and joins the next. Those steps are shown only if no others are. */
function withoutRoutine(steps: readonly Step[], gap: Gap, states: ServerStates): Step[] {
  const hasSilent = steps.some(({ kind }) => kind === "silent");
  const hasCause = findCause(gap, steps, states) !== null;
  const hasNewLeader = steps.some(({ kind, change }) => kind === "serving" && change.isLeader);
  return steps.filter(({ kind, change }) => {
    if (kind === "cut-off") return !hasSilent;
    if (kind === "left") return !hasCause;
    return kind !== "serving" || change.isLeader || !hasNewLeader;
  });
}

function describeAbsence(gap: Gap, facts: Facts, findings: readonly Finding[]): Incident {
  const sids = [gap.start.sid];
  const steps = listSteps(gap, sids, facts);
  const trigger = beginsWithPartition(gap, steps, findings) ? "network" : findCause(gap, steps, facts.states);
  const cause = trigger ?? (wasMostlyDown(gap, facts.states) ? "stopped" : null);
  return { kind: "absence", ...describeGap(gap), sids, cause, events: listEvents(steps) };
}

/** As when a server lost its leader first, and was stopped a little later. */
function wasMostlyDown({ start: { sid }, from, to }: Gap, states: ServerStates): boolean {
  const changes = states.changesWithin(sid, { from, to });
  return changes.some(({ state, ms }, at) => state === "down" && (changes[at + 1]?.ms ?? to) - ms > (to - from) / 2);
}

function describeGap({ start, end, from, to, isLowerBound }: Gap) {
  return {
    from: timestampOf(start),
    to: end ? timestampOf(end) : null,
    fromMs: from,
    ms: to - from,
    ...(isLowerBound && { isLowerBound }),
  };
}
