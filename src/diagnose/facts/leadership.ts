/** Determines which server is the leader and which servers are followers when the logs end. */

import { groupBy, sidsOf, sortUnique } from "../../trace/lists.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import type { Leadership } from "../model/diagnosis.ts";
import { isKnownSid } from "../model/unknown-sid.ts";
import { currentResponses } from "./current-responses.ts";
import { isServerGone, maxClockSkewMs } from "./down-at-end.ts";
import { type Facts, graceMs } from "./facts.ts";
import { findServerAbsence } from "./find-down-servers.ts";
import { lastLogs } from "./last-logs.ts";

/**
 * A server logs FOLLOWING before it has connected to its leader, and the connection usually succeeds. After this many
 * failed attempts, success is no longer assumed.
 */
const minRepeatedFailures = 2;

/** Returns whether a leader logged that it has a quorum, or logged enough synchronized followers. */
function hasFollowers({ sid, roles }: ServerLog, facts: Facts): boolean {
  return roles.isSynchronised || (roles.synchronised.size > 0 && hasQuorum(facts, [sid, ...roles.synchronised]));
}

/**
 * Uses one follower's log to find the other followers of the same leader.
 *
 * Returns [] unless this follower has served a client since the election. Serving a client proves that the leader
 * really got a quorum.
 */
function findFellowFollowers({ sid, roles, peersWithLeader, leaderFoundMs, lastSessionMs }: ServerLog): number[] {
  if (lastSessionMs <= leaderFoundMs || !roles.isSynchronised) return [];
  return [...peersWithLeader].flatMap(([peer, { leader }]) => (leader === roles.leader && peer !== sid ? [peer] : []));
}

/**
 * Determines the leader and its followers at the end of the input. The evidence is the leader's own log, the logs of at
 * least two followers, or status responses.
 */
export function determineLeadership(facts: Facts): Leadership {
  const leadership = findLeaderAndFollowers(facts);
  const observing = leadership.following.filter((sid) => isObserver(sid, facts));
  return observing.length === 0 ? leadership : { ...leadership, observing };
}

/**
 * Returns whether a server is an observer. The server's own log or status response takes precedence over the server
 * list.
 */
function isObserver(sid: number, { logs, answers, members }: Facts): boolean {
  const state = lastLogs(logs).find((log) => log.sid === sid)?.state;
  if (state === "FOLLOWING" || state === "OBSERVING") return state === "OBSERVING";
  const mode = answers.findLast((answer) => answer.sid === sid && /^(?:follower|observer)$/.test(answer.mode))?.mode;
  return mode ? mode === "observer" : members.has(sid) && !members.participants.includes(sid);
}

function findLeaderAndFollowers(facts: Facts): Leadership {
  const { members, answers, quiet } = facts;
  const current = lastLogs(facts.logs).filter(({ sid }) => isKnownSid(sid));
  const leading = current
    .filter((log) => log.state === "LEADING" && hasFollowers(log, facts) && !isServerGone(log.sid, facts))
    .filter((log) => !isReplacedAsLeader(log, current) && !hasSuccessor(log, current, facts))
    .sort((a, b) => b.until - a.until)[0];
  // The time at which the current leader took over, minus a margin for clock differences.
  const sinceMs = (leading?.roles.terms.at(-1)?.from.ms ?? Number.NEGATIVE_INFINITY) - maxClockSkewMs;
  // Find the servers that have really joined a leader. A server enters the FOLLOWING state before it connects to the
  // leader, so the state alone is not enough.
  const followers = current.filter(
    ({ sid, state, roles, until }) =>
      (state === "FOLLOWING" || state === "OBSERVING") &&
      (roles.isSynchronised || (leading !== undefined && roles.failures < minRepeatedFailures)) &&
      until >= sinceMs &&
      !isServerGone(sid, facts) &&
      (leading !== undefined || wouldExitBeNoticed(sid, current)),
  );
  const byLeader = groupBy(
    followers.filter((one) => one.roles.leader !== null && !current.some((log) => contradictsFollower(log, one))),
    ({ roles }) => String(roles.leader),
  );
  const largest = [...byLeader].sort((a, b) => b.length - a.length)[0] ?? [];
  const leaderSid = leading?.sid ?? largest[0]?.roles.leader ?? null;
  const followersOfLeader = followers.filter(
    (log) =>
      log.sid !== leaderSid && (leading ? !endsUnderEarlierLeader(log, leading) : log.roles.leader === leaderSid),
  );
  // The time at which the current leader took over, in ms.
  const beginsMs = leading?.roles.terms.at(-1)?.from.ms ?? Number.NEGATIVE_INFINITY;
  const seenByLeader = current
    .filter(
      ({ sid, until, exit }) =>
        sid !== leaderSid && !exit && until < beginsMs && leading?.roles.connectedFollowers.has(sid),
    )
    .filter((log) => !leading || !votedAfterTermBegan(log, leading));
  const fellowFollowers = leading
    ? []
    : followersOfLeader.flatMap(findFellowFollowers).filter((sid) => sid !== leaderSid && !isServerGone(sid, facts));
  const logged = new Set(current.map(({ sid }) => sid));
  const shown = sortUnique(
    new Set([...sidsOf([...followersOfLeader, ...seenByLeader]), ...fellowFollowers.filter((sid) => !logged.has(sid))]),
  );
  const namedByLeader = leading ? connectedFollowersOf(leading) : [];
  const followersWithoutLogs = namedByLeader.filter((sid) => !logged.has(sid) && !isServerGone(sid, facts));
  const following = sortUnique(new Set([...shown, ...followersWithoutLogs]));
  // Count only current members toward the quorum. A removed server may keep following a leader that has no quorum.
  const memberFollowers = following.filter((sid) => !facts.lists.isNonMember(sid));
  const isShown =
    leading !== undefined ||
    (leaderSid !== null && memberFollowers.length > 1 && hasQuorum(facts, [leaderSid, ...memberFollowers]));
  const known = new Set([...current.map(({ sid }) => sid), ...answers.flatMap(({ sid }) => sid ?? []), ...quiet]);
  // Status responses (`srvr`) can identify the leader too, because a server answers "leader" only while it has a
  // quorum.
  const responses = current.length === 0 ? answers : currentResponses(facts);
  const reportedLeader =
    responses.find(({ mode }) => mode === "leader")?.sid ?? responses.find((one) => one.leader)?.leader ?? null;
  // True if the logs show a leader, but nothing from the followers' side confirms it. The `srvr` responses are then the
  // better evidence.
  const isUnconfirmed = isShown && shown.length === 0 && responses.length > 0 && !isLosingQuorum(leading, facts);
  // If the logs do not confirm a leader, take the leader and followers from status responses (`srvr`) instead.
  if ((!isShown || isUnconfirmed) && (reportedLeader !== null || (current.length > 0 && responses.length > 0))) {
    const others = responses.flatMap(({ sid, mode }) =>
      mode === "follower" || mode === "observer" ? (sid ?? []) : [],
    );
    const notResponding = members.sids.filter((sid) => sid !== reportedLeader && !others.includes(sid));
    const missing = notResponding.filter((sid) => current.some((log) => log.sid === sid));
    return {
      leader: reportedLeader,
      elected: null,
      isSeen: true,
      following: sortUnique(others),
      missing: reportedLeader === null ? [] : missing,
      missingSince: findMissingSince(missing, facts),
      unlogged: notResponding.filter((sid) => !missing.includes(sid)),
    };
  }
  const missing = sidsOf(current.filter((log) => !hasUnknownState(log, facts) && !isJoining(log, facts))).filter(
    (sid) => sid !== leaderSid && !following.includes(sid) && members.has(sid),
  );
  return {
    leader: isShown ? leaderSid : null,
    elected: isShown ? null : findElectedServer(current, facts),
    // The leader counts as working if at least one follower is known. Some leaders' logs never name their followers,
    // and such a leader is assumed to be working.
    isSeen: isShown && (following.length > 0 || namedByLeader.length === 0) && !isLosingQuorum(leading, facts),
    following,
    missing: isShown ? missing : [],
    missingSince: isShown ? findMissingSince(missing, facts) : null,
    unlogged: sortUnique(new Set([...members.sids, ...followersWithoutLogs].filter((sid) => !known.has(sid)))),
  };
}

/**
 * Returns whether a server voted after `leader` last became leader. Compares epochs, because the clocks of two servers
 * may differ.
 */
function votedAfterTermBegan({ votedEpoch }: ServerLog, leader: ServerLog): boolean {
  const epoch = leader.roles.terms.at(-1)?.epoch;
  return epoch !== undefined && votedEpoch !== undefined && votedEpoch >= epoch;
}

/** Returns whether another running server was elected after `leader`. */
function hasSuccessor(leader: ServerLog, logs: readonly ServerLog[], facts: Facts): boolean {
  return logs.some(
    (log) =>
      log !== leader && log.state === "LEADING" && votedAfterTermBegan(log, leader) && !isServerGone(log.sid, facts),
  );
}

/** Returns the followers that joined a leader and have not left, according to its log. */
function connectedFollowersOf({ sid, roles }: ServerLog): number[] {
  const { connectedFollowers, synchronised, departed, terms } = roles;
  const all = new Set([...connectedFollowers, ...synchronised, ...(terms.at(-1)?.sids ?? [])]);
  return [...all].filter((one) => one !== sid && !departed.has(one));
}

/**
 * Returns true if the leader is about to step down at the end of its log. Followers have disconnected, and too few
 * remain for a quorum.
 */
function isLosingQuorum(leading: ServerLog | undefined, facts: Facts): boolean {
  const { connectedFollowers, departed } = leading?.roles ?? {};
  if (!leading || !connectedFollowers || !departed || departed.size === 0) return false;
  return !hasQuorum(facts, [leading.sid, ...connectedFollowers]);
}

/**
 * Returns true if we can trust that server `sid` kept running after its last log line.
 *
 * This holds if a connected peer would have logged the loss of `sid`. It also holds if no other log continues past that
 * line, because the diagnosis ends there.
 */
function wouldExitBeNoticed(sid: number, current: readonly ServerLog[]): boolean {
  const others = current.filter((log) => log.sid !== sid);
  const untilMs = Math.max(...current.map(({ until }) => until));
  return (
    others.length === 0 ||
    others.some((log) => log.wouldNoticeExit(sid)) ||
    current.some((log) => log.sid === sid && log.until === untilMs)
  );
}

/**
 * Returns true if a follower's supposed leader is no longer leading. The first argument is that leader's log. It may
 * show that the server is now a follower, or that it restarted after the follower's log ended.
 */
function contradictsFollower({ sid, state, start, isStarting, until }: ServerLog, follower: ServerLog): boolean {
  const startedMs = (isStarting ? until : start?.ms) ?? Number.NEGATIVE_INFINITY;
  const hasRestarted = state !== "LEADING" && startedMs > follower.until;
  return sid === follower.roles.leader && (state === "FOLLOWING" || hasRestarted);
}

/**
 * Returns true if another server has taken over from this leader. The sign is that a follower timed out waiting for
 * this leader, and later became leader.
 *
 * The old leader's own log may not show this: after a pause or a partition, it can still end in LEADING.
 */
export function isReplacedAsLeader({ sid, leaderFoundMs }: ServerLog, logs: readonly ServerLog[]): boolean {
  return logs.some(({ roles: { leaderTimeouts, terms }, start }) => {
    // The time at which this follower last timed out waiting for the leader.
    const leftMs =
      (leaderTimeouts && (leaderTimeouts.leader ?? sid) === sid && leaderTimeouts.last.ms) || Number.NEGATIVE_INFINITY;
    // Return true if the follower timed out on the old leader (at `leftMs`), and later became leader itself. Ignore a
    // follower that restarted in between, because a new configuration may have put it in a different ensemble.
    return leftMs > Math.max(leaderFoundMs, start?.ms ?? leaderFoundMs) && (terms.at(-1)?.from.ms ?? leftMs) > leftMs;
  });
}

/**
 * Returns whether a log says nothing about its server's state: no role, no start and no failure. This is typical of a
 * log that begins after the last election.
 */
function hasUnknownState(
  { sid, stream, state, start, isStarting, leaderFoundMs, longestLooking, roles }: ServerLog,
  facts: Facts,
): boolean {
  const hasFailed = facts.lives.some((one) => one.stream === stream && one.ends.size > 0) || isServerGone(sid, facts);
  const followsUnknownLeader = state === "FOLLOWING" && roles.leader === null && roles.failures === 0;
  const isUnknown = followsUnknownLeader || (state === undefined && !Number.isFinite(leaderFoundMs));
  return isUnknown && !start && !isStarting && !longestLooking && !hasFailed;
}

/** Returns whether a server chose its leader just before the logs end, and is not synchronized yet. */
function isJoining({ sid, state, roles, leaderFoundMs }: ServerLog, facts: Facts): boolean {
  const isFirstAttempt =
    !roles.isSynchronised && roles.failures < minRepeatedFailures && facts.endMs - leaderFoundMs < graceMs;
  return (state === "FOLLOWING" || state === "OBSERVING") && isFirstAttempt && !isServerGone(sid, facts);
}

/**
 * Returns true if a follower's log is too old to prove that it follows the current leader (`leading`).
 *
 * This is the case if the leader logged the follower's disconnection after the follower's log ended. It is also the
 * case if the log ends under a previous leader, and the current leader's list of followers omits this server.
 */
function endsUnderEarlierLeader({ sid, roles, until }: ServerLog, leading: ServerLog): boolean {
  const { connectedFollowers, terms, departed } = leading.roles;
  if (until <= (departed.get(sid)?.last.ms ?? Number.NEGATIVE_INFINITY)) return true;
  const isOther = roles.leader !== null && roles.leader !== leading.sid;
  return isOther && connectedFollowers.size > 0 && !connectedFollowers.has(sid) && until < (terms.at(-1)?.from.ms ?? 0);
}

function findMissingSince(missing: readonly number[], facts: Facts): string | null {
  const wasThere = (sid: number) => facts.logs.some((log) => log.sid === sid && log.state !== undefined);
  const since = missing.map((sid) => (wasThere(sid) ? findServerAbsence(sid, facts)?.since : undefined));
  const [first] = since.toSorted((a, b) => (a?.ms ?? 0) - (b?.ms ?? 0));
  return since.includes(undefined) ? null : (first?.at ?? null);
}

function findElectedServer(current: readonly ServerLog[], facts: Facts): number | null {
  const up = current.filter(({ sid }) => !isServerGone(sid, facts));
  const leaders = up.filter(({ state }) => state === "LEADING").sort((a, b) => b.leaderFoundMs - a.leaderFoundMs);
  // A log that ends before the latest election can still say LEADING, although that is out of date. Ignore such logs.
  const [leading, ...others] = leaders.filter(({ until }) => until >= (leaders[0]?.leaderFoundMs ?? 0));
  return leading && others.length === 0 && !up.some(({ looking }) => looking) ? leading.sid : null;
}

function hasQuorum({ members }: Facts, sids: readonly number[]): boolean {
  const { have, need } = members.supportOf(sids);
  return have >= need;
}

/**
 * Servers that seem to be missing may in fact be running, and have a leader among themselves. Returns the servers in
 * `sids` for which this is possible, or [] if there are not enough for a quorum.
 */
export function serversPossiblyServingElsewhere(sids: readonly number[], facts: Facts): number[] {
  const silent = sids.filter((sid) => !facts.logs.some((log) => log.sid === sid && (log.looking || log.exit)));
  const ended = new Set(facts.lives.filter(({ hasExited }) => hasExited).map(({ sid }) => sid));
  const perhaps = silent.filter((sid) => !ended.has(sid));
  return hasQuorum(facts, perhaps) ? perhaps : [];
}
