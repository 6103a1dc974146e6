/** Which server leads at the end of a trace. Every view and both explanations get the answer from here. */

import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import type { ElectionTracker } from "./election-tracker.ts";
import type { VoteTracker } from "./vote-tracker.ts";

/** Returns the leader at the end, or null. Logs may show a leader without showing the quorum that follows it. */
export function findFinalLeader(tracker: ElectionTracker): number | null {
  const { result, header } = tracker;
  if (!result) return findLeaderByStates(tracker);
  return result.event.leader ?? (header.source === "log" ? findLeaderByStates(tracker) : null);
}

/** Returns the server that is LEADING. If there are several, it returns the one that decided last. */
function findLeaderByStates(tracker: ElectionTracker): number | null {
  // If a log has no event of a server, it does not show that the server is still in its first state.
  const isShown = ({ changed }: VoteTracker) => changed !== undefined || tracker.header.source === "simulation";
  const leading = [...tracker.standings.values()].filter((one) => one.state === "LEADING" && isShown(one));
  const decidedAt = ({ sid, changed }: VoteTracker) => tracker.electionOf(sid)?.decide.line ?? changed?.line ?? 0;
  const [last] = leading.sort((a, b) => decidedAt(b) - decidedAt(a));
  if (last) return last.sid;
  // The leader's own events may be missing. Then it is the server that a quorum follows.
  const silent = [...tracker.standings.values()].filter(({ changed }) => changed === undefined).map(({ sid }) => sid);
  return silent.find((sid) => tracker.electionOf(sid) && isFollowedByQuorum(tracker, sid)) ?? null;
}

/** Returns whether a server and those that decided to follow it are a quorum. */
export function isFollowedByQuorum({ header, standings }: ElectionTracker, leader: number): boolean {
  const followers = [...standings.values()].filter(
    ({ state, decision }) => state === "FOLLOWING" && decision?.event.leader === leader,
  );
  return isQuorum(supportOf(header.cluster, [leader, ...followers.map(({ sid }) => sid)]));
}

/**
 * Returns whether logs leave it possible that a quorum follows a leader at the end. Servers whose state or leader is
 * unknown count as its followers.
 *
 * @param leader null for any server that the logs do not rule out
 */
export function mayHaveQuorum(tracker: ElectionTracker, leader: number | null): boolean {
  const { header, standings } = tracker;
  if (header.source !== "log") return false;
  // A leader that is missing from the member list counts its quorum by another list.
  if (leader !== null && !header.cluster.servers.some(({ sid, member }) => sid === leader && member !== false))
    return true;
  const isUnknown = (sid: number) => tracker.isUnknownAt(sid, Number.POSITIVE_INFINITY);
  const mayLead = (sid: number) =>
    leader === null ? isUnknown(sid) || standings.get(sid)?.state === "LEADING" : sid === leader;
  const possible = [...standings.values()].filter(({ sid, state, changed, decision }) => {
    if (isUnknown(sid) || mayLead(sid)) return true;
    // Logs show a crash only indirectly. A serving leader that had lost its quorum by it would log that itself.
    const isGone = changed?.event.reason === "crash" && changed.event.from === "FOLLOWING";
    if (isGone) return leader !== null && standings.get(leader)?.hasServed === true;
    const chosen = changed ? decision?.event.leader : header.cluster.leader;
    // After a reconfiguration, servers follow the new leader without deciding on it.
    return state === "FOLLOWING" && (chosen == null || mayLead(chosen) || tracker.hasChangedMembers);
  });
  const support = supportOf(
    header.cluster,
    possible.map(({ sid }) => sid),
  );
  return isQuorum(support) || (support.guessed !== undefined && possible.length > 0);
}
