import { type ServerStates, sameTimeoutMs } from "../../logs/server-states/server-states.ts";
import type { TimeSpan } from "../../logs/server-states/state-context.ts";
import type { StateChange, Timeout } from "../../logs/server-states/state-recorder.ts";
import { graceMs } from "../facts/facts.ts";
import { type Finding, ofKind } from "../model/finding.ts";
import type { Incident } from "../model/incident.ts";
import type { Step } from "./incident-events.ts";
import type { Gap } from "./service-gaps.ts";

type Cause = Incident["cause"];

export function findOutageCause(
  gap: Gap,
  steps: readonly Step[],
  states: ServerStates,
  findings: readonly Finding[],
): Cause {
  const hasStalled = steps.some(({ kind }) => kind === "stalled");
  if (hasStalled && findings.some((finding) => blocksVotes(finding, gap))) return "network";
  if (beginsWithPartition(gap, steps, findings)) return "network";
  return dropOutdatedStop(findCauseInSteps(gap, steps, states), gap, steps, states);
}

export function findAbsenceCause(
  gap: Gap,
  steps: readonly Step[],
  states: ServerStates,
  findings: readonly Finding[],
): Cause {
  if (beginsWithPartition(gap, steps, findings)) return "network";
  const cause = findCauseInSteps(gap, steps, states) ?? (wasMostlyDown(gap, states) ? "stopped" : null);
  if (cause === "stopped" && mostlyFailedToJoin(gap, states)) return null;
  return dropOutdatedStop(cause, gap, steps, states);
}

/** Whether the server spent most of a long absence on repeated attempts to synchronize. */
function mostlyFailedToJoin({ start: { sid }, from, to }: Gap, states: ServerStates): boolean {
  const [first, second] = states.changesWithin(sid, { from, to }).filter(({ state }) => state === "synchronizing");
  return first !== undefined && second !== undefined && to - first.ms > Math.max(graceMs, first.ms - from);
}

/** A stop does not explain why an incident lasts, once the stopped servers have had the time to join again. */
function dropOutdatedStop(cause: Cause, gap: Gap, steps: readonly Step[], states: ServerStates): Cause {
  if (cause !== "stopped" || gap.end) return cause;
  const stopped = steps.filter(({ change }) => change.state === "down").map(({ change }) => change.sid);
  const isBack = (sid: number) => {
    const start = states.changesOf(sid).findLast(({ state }) => state === "starting" || state === "down");
    return start?.state === "starting" && gap.to - start.ms >= graceMs && !states.isOut(sid);
  };
  return stopped.every(isBack) ? null : cause;
}

export function findCauseInSteps(span: TimeSpan, steps: readonly Step[], states: ServerStates): Cause {
  if (isMainlySlowSync(span, steps)) return "slow-sync";
  const triggers = findTriggers(span, steps);
  const silences = triggers.filter(({ kind }) => kind === "silent" || kind === "cut-off");
  if (silences.some(({ change }) => isMutual(change, states))) return "network";
  if (silences.length > 0) return "silent";
  return triggers.some(({ change }) => change.state === "down") ? "stopped" : null;
}

/** The steps at the start of the incident. A server that was already out only made the incident possible. */
function findTriggers({ from }: TimeSpan, steps: readonly Step[]): Step[] {
  return steps.filter(({ change }) => Math.abs(change.ms - from) <= sameTimeoutMs);
}

/** A server may be stopped first, and then fail to synchronize. The cause is what still lasts, or else took longer. */
function isMainlySlowSync({ from, to }: TimeSpan, steps: readonly Step[]): boolean {
  if (!steps.some(({ kind }) => kind === "sync-timeout")) return false;
  if (steps.at(-1)?.kind === "sync-timeout") return true;
  const restartMs = steps.findLast(({ kind }) => kind === "started")?.change.ms ?? from;
  const stoppedMs = restartMs - from;
  const synchronizingMs = to - restartMs;
  return synchronizingMs > stoppedMs;
}

/** A follower and its leader timed out on each other at once, so both were running. A frozen process logs later. */
function isMutual({ sid, state, evidence }: StateChange, { timeouts }: ServerStates): boolean {
  const simultaneous = timeouts.filter((one) => Math.abs(one.evidence.ms - evidence.ms) <= sameTimeoutMs);
  // Only the timeout of a leader names a follower.
  const ofLeaders = simultaneous.filter(({ follower }) => follower !== undefined);
  const ofFollowers = simultaneous.filter(({ follower }) => follower === undefined);
  const involvesServer = ({ by, follower }: Timeout) => follower === sid || (state === "silent" && by === sid);
  return ofLeaders.filter(involvesServer).some(({ follower }) => ofFollowers.some(({ by }) => by === follower));
}

/**
 * Timeouts alone cannot tell a partition from a pause. A `partition` finding with a leader can: that leader kept some of
 * its followers, so it was not paused.
 */
function beginsWithPartition(span: TimeSpan, steps: readonly Step[], findings: readonly Finding[]): boolean {
  const triggers = findTriggers(span, steps).filter(({ change }) => change.state !== "down");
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

/** As when a server lost its leader first, and was stopped a little later. */
function wasMostlyDown({ start: { sid }, from, to }: Gap, states: ServerStates): boolean {
  const changes = states.changesWithin(sid, { from, to });
  return changes.some(({ state, ms }, at) => state === "down" && (changes[at + 1]?.ms ?? to) - ms > (to - from) / 2);
}
