/** Determines which server leads at the end of a trace. */

import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import type { ElectionTracker } from "./election-tracker.ts";
import type { VoteTracker } from "./vote-tracker.ts";

/**
 * Returns the leader at the end of a trace, or null. For real logs, a LEADING server is returned even if the logs do
 * not show its quorum.
 */
export function findFinalLeader(tracker: ElectionTracker): number | null {
  const { result, header } = tracker;
  if (!result) return findLeaderByStates(tracker);
  return result.event.leader ?? (header.source === "log" ? findLeaderByStates(tracker) : null);
}

/**
 * Returns the server that is LEADING. If there are several, returns the one that decided last. If there is none,
 * returns an elected server that a quorum follows, but whose own state was never logged.
 */
function findLeaderByStates(tracker: ElectionTracker): number | null {
  // For real logs, trust a server's state only if an event shows it. The initial state in the trace header may be
  // outdated.
  const isShown = ({ changed }: VoteTracker) => changed !== undefined || tracker.header.source === "simulation";
  const leading = [...tracker.standings.values()].filter((one) => one.state === "LEADING" && isShown(one));
  const decidedAt = ({ sid, changed }: VoteTracker) => tracker.electionOf(sid)?.decide.line ?? changed?.line ?? 0;
  const [last] = leading.sort((a, b) => decidedAt(b) - decidedAt(a));
  if (last) return last.sid;
  // No log shows a LEADING server, but the leader's own log may be missing. Check whether a quorum follows one of the
  // servers whose state was never logged.
  const withoutStateEvents = [...tracker.standings.values()]
    .filter(({ changed }) => changed === undefined)
    .map(({ sid }) => sid);
  return withoutStateEvents.find((sid) => tracker.electionOf(sid) && isFollowedByQuorum(tracker, sid)) ?? null;
}

/** Checks whether a server and its followers form a quorum. */
export function isFollowedByQuorum({ header, standings }: ElectionTracker, leader: number): boolean {
  const followers = [...standings.values()].filter(
    ({ state, decision }) => state === "FOLLOWING" && decision?.event.leader === leader,
  );
  return isQuorum(supportOf(header.cluster, [leader, ...followers.map(({ sid }) => sid)]));
}

/**
 * Checks whether `leader` could have a quorum at the end of incomplete logs. If the logs do not show whom a server
 * follows, the server is assumed to follow `leader`. Always false for a simulation.
 *
 * @param leader a sid, or null to ask whether any server could have a quorum
 */
export function mayHaveQuorum(tracker: ElectionTracker, leader: number | null): boolean {
  const { header, standings } = tracker;
  if (header.source !== "log") return false;
  // A leader that is missing from the known member list must be using a different configuration. Its quorum cannot be
  // checked, so assume that it has one.
  if (leader !== null && !header.cluster.servers.some(({ sid, member }) => sid === leader && member !== false))
    return true;
  const isUnknown = (sid: number) => tracker.isUnknownAt(sid, Number.POSITIVE_INFINITY);
  const mayLead = (sid: number) =>
    leader === null ? isUnknown(sid) || standings.get(sid)?.state === "LEADING" : sid === leader;
  const possible = [...standings.values()].filter(({ sid, state, changed, decision }) => {
    if (isUnknown(sid) || mayLead(sid)) return true;
    // The logs may wrongly suggest that a follower has crashed. A leader can only serve clients with a quorum. So if
    // the leader has served, treat this follower as a possible member of its quorum.
    const seemsCrashed = changed?.event.reason === "crash" && changed.event.from === "FOLLOWING";
    if (seemsCrashed) return leader !== null && standings.get(leader)?.hasServed === true;
    const chosen = changed ? decision?.event.leader : header.cluster.leader;
    // A reconfiguration can give a follower a new leader without an election, so the leader that it last chose may be
    // outdated. After a reconfiguration, any follower may therefore belong to this leader's quorum.
    return state === "FOLLOWING" && (chosen == null || mayLead(chosen) || tracker.hasChangedMembers);
  });
  const support = supportOf(
    header.cluster,
    possible.map(({ sid }) => sid),
  );
  return isQuorum(support) || (support.guessed !== undefined && possible.length > 0);
}
