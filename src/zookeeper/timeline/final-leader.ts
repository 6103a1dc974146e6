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
