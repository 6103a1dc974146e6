/** Finds the times in which two leaders served at once, each with followers of its own. */

import { isServingLeader, type ServerStates, type SplitBrain } from "./server-states.ts";
import type { StateChange } from "./state-recorder.ts";

/** A leader's first followers begin to serve within this time of it, even if their clocks differ a little. */
const sameStartMs = 5000;

/**
 * Two quorums without a common server need two member lists, so the newer side must have been started for this term.
 * Each side needs a follower's log too, because a pause or a wrong clock makes one leader's log overlap with the next.
 */
export function findSplitBrains(states: ServerStates): SplitBrain[] {
  const terms = states.sids.flatMap((sid) => states.changesOf(sid).filter(isServingLeader));
  return terms.flatMap((newer): SplitBrain | [] => {
    if (!isFirstService(newer, states)) return [];
    const kept = states.findLastingService(newer.ms).filter(({ ms }) => ms < newer.ms - sameStartMs);
    const older = kept.find(isServingLeader);
    const joined = findFirstFollowers(newer, states);
    if (!older || kept.length < 2 || joined.length === 0) return [];
    return { older, newer, olderSide: kept.map(({ sid }) => sid), newerSide: [newer.sid, ...joined] };
  });
}

function findFirstFollowers({ ms }: StateChange, states: ServerStates): number[] {
  const span = { from: ms - sameStartMs, to: ms + sameStartMs };
  const joins = (change: StateChange) =>
    change.state === "serving" && !change.isLeader && isFirstService(change, states);
  return states.sids.filter((sid) => states.changesWithin(sid, span).some(joins));
}

/** Whether the process has not served clients before `change`. */
function isFirstService(change: StateChange, states: ServerStates): boolean {
  let before = states.changeBefore(change);
  while (before?.state === "looking" || before?.state === "synchronizing") before = states.changeBefore(before);
  return before?.state === "starting";
}
