import { type ServerStates, sameTimeoutMs } from "../../logs/timeline/server-states.ts";
import type { TimeSpan } from "../../logs/timeline/state-context.ts";
import type { StateChange } from "../../logs/timeline/state-recorder.ts";
import { type Finding, ofKind } from "../model/finding.ts";
import type { Incident } from "../model/incident.ts";
import type { Step } from "./incident-events.ts";
import type { Gap } from "./service-gaps.ts";

export function findCause({ from, to }: TimeSpan, steps: readonly Step[], states: ServerStates): Incident["cause"] {
  const syncTimeouts = steps.filter(({ kind }) => kind === "sync-timeout");
  const lastStartMs = steps.findLast(({ kind }) => kind === "started")?.change.ms ?? from;
  const isMainReason = to - lastStartMs > lastStartMs - from || steps.at(-1)?.kind === "sync-timeout";
  if (syncTimeouts.length > 0 && isMainReason) return "slow-sync";
  // A server that was already out only made the incident possible.
  const triggers = steps.filter(({ change }) => Math.abs(change.ms - from) <= sameTimeoutMs);
  const silences = triggers.filter(({ kind }) => kind === "silent" || kind === "cut-off");
  if (silences.length > 0) return silences.some(({ change }) => isMutual(change, states)) ? "network" : "silent";
  return triggers.some(({ change }) => change.state === "down") ? "stopped" : null;
}

/** A follower and its leader timed out on each other at once, so both were running. A frozen process logs later. */
function isMutual({ sid, state, evidence }: StateChange, { timeouts }: ServerStates): boolean {
  const near = timeouts.filter((one) => Math.abs(one.evidence.ms - evidence.ms) <= sameTimeoutMs);
  const hasOwn = (follower: number) => near.some((one) => one.by === follower && one.follower === undefined);
  const isAboutServer = (by: number, follower: number) => follower === sid || (state === "silent" && by === sid);
  return near.some(({ by, follower }) => follower !== undefined && isAboutServer(by, follower) && hasOwn(follower));
}

/** A leader that keeps some of its followers is not paused, so the `partition` finding knows more than the timeouts. */
export function beginsWithPartition({ from }: Gap, steps: readonly Step[], findings: readonly Finding[]): boolean {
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

export function blocksVotes(finding: Finding, { from, to }: TimeSpan): boolean {
  const { kind, first, last } = finding;
  const isBetweenRunning = kind === "one-way" || kind === "partition" || (kind === "unreachable" && finding.peerRuns);
  return isBetweenRunning && (first?.ms ?? to) < to && (last?.ms ?? from) > from;
}

/** As when a server lost its leader first, and was stopped a little later. */
export function wasMostlyDown({ start: { sid }, from, to }: Gap, states: ServerStates): boolean {
  const changes = states.changesWithin(sid, { from, to });
  return changes.some(({ state, ms }, at) => state === "down" && (changes[at + 1]?.ms ?? to) - ms > (to - from) / 2);
}
