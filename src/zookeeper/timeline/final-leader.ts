/** Determines which server leads at the end of a trace. All output formats use this module, so that they agree. */

import { isQuorum, supportOf } from "../../trace/cluster/count-votes-toward-quorum.ts";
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

/** Returns the server that is LEADING. If there are several, it returns the one that decided last. */
function findLeaderByStates(tracker: ElectionTracker): number | null {
  // For real logs, trust a server's state only if an event shows it. The initial state in the trace header may be
  // outdated.
  const isShown = ({ changed }: VoteTracker) => changed !== undefined || tracker.header.source === "simulation";
  const leading = [...tracker.standings.values()].filter((one) => one.state === "LEADING" && isShown(one));
  const decidedAt = ({ sid, changed }: VoteTracker) => tracker.electionOf(sid)?.decide.line ?? changed?.line ?? 0;
  const [last] = leading.sort((a, b) => decidedAt(b) - decidedAt(a));
  if (last) return last.sid;
  // The leader's own log may be missing, so look for a server that has no logged state but is followed by a quorum.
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
 * Real logs often leave out some servers. Checks whether `leader` could have a quorum at the end, assuming that all
 * servers with an unknown leader follow it.
 *
 * @param leader a sid, or null to ask whether any server could have a quorum
 */
export function mayHaveQuorum(tracker: ElectionTracker, leader: number | null): boolean {
  const { header, standings } = tracker;
  if (header.source !== "log") return false;
  // Assume that a leader outside the known member list has a quorum, because it must be using another configuration.
  if (leader !== null && !header.cluster.servers.some(({ sid, member }) => sid === leader && member !== false))
    return true;
  const isUnknown = (sid: number) => tracker.isUnknownAt(sid, Number.POSITIVE_INFINITY);
  const mayLead = (sid: number) =>
    leader === null ? isUnknown(sid) || standings.get(sid)?.state === "LEADING" : sid === leader;
  const possible = [...standings.values()].filter(({ sid, state, changed, decision }) => {
    if (isUnknown(sid) || mayLead(sid)) return true;
    // A follower that only seems to have crashed still counts if the leader has served clients, because that needs a
    // quorum.
    const seemsCrashed = changed?.event.reason === "crash" && changed.event.from === "FOLLOWING";
    if (seemsCrashed) return leader !== null && standings.get(leader)?.hasServed === true;
    const chosen = changed ? decision?.event.leader : header.cluster.leader;
    // After a reconfiguration, count every follower, because a follower can then switch leaders without logging it.
    return state === "FOLLOWING" && (chosen == null || mayLead(chosen) || tracker.hasChangedMembers);
  });
  const support = supportOf(
    header.cluster,
    possible.map(({ sid }) => sid),
  );
  return isQuorum(support) || (support.guessed !== undefined && possible.length > 0);
}
