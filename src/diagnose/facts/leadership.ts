import { isServingState } from "../../logs/timeline/server-states.ts";
import { groupBy, sidsOf, sortUnique } from "../../trace/lists.ts";
import type { ServerLog } from "../evidence/server-log/summary.ts";
import type { Leadership } from "../model/diagnosis.ts";
import { isKnownSid } from "../model/member.ts";
import { findServerAbsence, isServerGone, maxClockSkewMs } from "./down-servers.ts";
import { type Facts, graceMs } from "./facts.ts";
import { lastLogs } from "./logs.ts";
import { currentResponses } from "./responses.ts";

/** A server logs FOLLOWING before it connects to its leader. After this many failures, success is no longer assumed. */
const minRepeatedFailures = 2;

function hasFollowers({ sid, roles }: ServerLog, facts: Facts): boolean {
  return roles.isSynchronised || (roles.synchronised.size > 0 && hasQuorum(facts, [sid, ...roles.synchronised]));
}

/** Finds the other followers in one follower's log. A client session proves that the leader really got a quorum. */
function findFellowFollowers({ sid, roles, peersWithLeader, leaderFoundMs, lastSessionMs }: ServerLog): number[] {
  if (lastSessionMs <= leaderFoundMs || !roles.isSynchronised) return [];
  return [...peersWithLeader].flatMap(([peer, { leader }]) => (leader === roles.leader && peer !== sid ? [peer] : []));
}

/**
 * The roles at the end of the input, from the leader's log, the logs of at least two followers, or status responses.
 */
export function determineLeadership(facts: Facts): Leadership {
  const leadership = findLeaderAndFollowers(facts);
  const observing = leadership.following.filter((sid) => isObserver(sid, facts));
  return observing.length === 0 ? leadership : { ...leadership, observing };
}

/** The server's own log or status response takes precedence over the server list. */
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
    .filter((log) => facts.states.finalState(log.sid) !== "silent" && !hasSuccessor(log, current, facts))
    .filter((log) => !isDeserted(log, current))
    .sort((a, b) => b.until - a.until)[0];
  const sinceMs = (leading?.roles.terms.at(-1)?.from.ms ?? Number.NEGATIVE_INFINITY) - maxClockSkewMs;
  // A server enters FOLLOWING before it connects to the leader, so the state alone is not enough.
  const followers = current.filter(
    ({ sid, state, roles, until }) =>
      (state === "FOLLOWING" || state === "OBSERVING") &&
      (roles.isSynchronised || (leading !== undefined && roles.failures < minRepeatedFailures)) &&
      until >= sinceMs &&
      !isServerGone(sid, facts) &&
      isServingState(facts.states.finalState(sid)) !== false &&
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
  const presumed = followersWithoutLogs.filter((sid) => !leading || !mayStillSynchronize(sid, leading));
  const following = sortUnique(new Set([...shown, ...presumed]));
  // A removed server may keep following a leader that has no quorum.
  const memberFollowers = following.filter((sid) => !facts.lists.isNonMember(sid));
  const isShown =
    leading !== undefined ||
    (leaderSid !== null && memberFollowers.length > 1 && hasQuorum(facts, [leaderSid, ...memberFollowers]));
  const known = new Set([...current.map(({ sid }) => sid), ...answers.flatMap(({ sid }) => sid ?? []), ...quiet]);
  // A server answers "leader" only while it has a quorum.
  const responses = current.length === 0 ? answers : currentResponses(facts);
  const reportedLeader =
    responses.find(({ mode }) => mode === "leader")?.sid ?? responses.find((one) => one.leader)?.leader ?? null;
  // If no follower confirms the leader in the logs, status responses are the better evidence.
  const isUnconfirmed = isShown && shown.length === 0 && responses.length > 0 && !isLosingQuorum(leading, facts);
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
    // Some leaders' logs never name their followers. Such a leader is assumed to work.
    isSeen: isShown && (following.length > 0 || namedByLeader.length === 0) && !isLosingQuorum(leading, facts),
    following,
    missing: isShown ? missing : [],
    missingSince: isShown ? findMissingSince(missing, facts) : null,
    unlogged: sortUnique(new Set([...members.sids, ...followersWithoutLogs].filter((sid) => !known.has(sid)))),
  };
}

/** Compares epochs, because the clocks of two servers may differ. */
function votedAfterTermBegan({ votedEpoch }: ServerLog, leader: ServerLog): boolean {
  const epoch = leader.roles.terms.at(-1)?.epoch;
  return epoch !== undefined && votedEpoch !== undefined && votedEpoch >= epoch;
}

function hasSuccessor(leader: ServerLog, logs: readonly ServerLog[], facts: Facts): boolean {
  return logs.some(
    (log) =>
      log !== leader && log.state === "LEADING" && votedAfterTermBegan(log, leader) && !isServerGone(log.sid, facts),
  );
}

/** Whether every other server with a log left this leader after its log ended. A working leader logs each loss. */
export function isDeserted(leader: ServerLog, logs: readonly ServerLog[]): boolean {
  const hasLeft = (log: ServerLog) => {
    if (log.looking) return (log.looking.since.ms ?? 0) > leader.until + graceMs && !hearsLeader(log, leader.sid);
    const followsAnother = log.state === "FOLLOWING" && (log.roles.leader ?? leader.sid) !== leader.sid;
    return followsAnother && log.roles.isSynchronised && votedAfterTermBegan(log, leader);
  };
  const others = logs.filter((log) => log !== leader);
  return others.some((log) => leader.roles.connectedFollowers.has(log.sid)) && others.every(hasLeft);
}

function hearsLeader({ looking }: ServerLog, leader: number): boolean {
  return [...(looking?.peersWithLeader.values() ?? [])].some((peer) => peer.leader === leader);
}

/** The leader's log shows that a follower connects again after a timeout, but not whether it gets in sync this time. */
function mayStillSynchronize(sid: number, { roles }: ServerLog): boolean {
  return (roles.followerTimeouts?.loading.has(sid) ?? false) && !roles.synchronised.has(sid);
}

function connectedFollowersOf({ sid, roles }: ServerLog): number[] {
  const { connectedFollowers, synchronised, departed, terms } = roles;
  const all = new Set([...connectedFollowers, ...synchronised, ...(terms.at(-1)?.sids ?? [])]);
  return [...all].filter((one) => one !== sid && !departed.has(one));
}

/** Whether so many followers have disconnected that the leader is about to step down. */
function isLosingQuorum(leading: ServerLog | undefined, facts: Facts): boolean {
  const { connectedFollowers, departed } = leading?.roles ?? {};
  if (!leading || !connectedFollowers || !departed || departed.size === 0) return false;
  return !hasQuorum(facts, [leading.sid, ...connectedFollowers]);
}

/** A server is trusted to run on after its last line if a connected peer would log its loss, or no log goes further. */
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
 * Whether the first log is from the follower's leader, which now follows, or restarted after the follower's log ended.
 */
function contradictsFollower({ sid, state, start, isStarting, until }: ServerLog, follower: ServerLog): boolean {
  const startedMs = (isStarting ? until : start?.ms) ?? Number.NEGATIVE_INFINITY;
  const hasRestarted = state !== "LEADING" && startedMs > follower.until;
  return sid === follower.roles.leader && (state === "FOLLOWING" || hasRestarted);
}

/** Typical of a log that begins after the last election. */
function hasUnknownState(
  { sid, stream, state, start, isStarting, leaderFoundMs, longestLooking, roles }: ServerLog,
  facts: Facts,
): boolean {
  const hasFailed = facts.lives.some((one) => one.stream === stream && one.ends.size > 0) || isServerGone(sid, facts);
  const followsUnknownLeader = state === "FOLLOWING" && roles.leader === null && roles.failures === 0;
  const isUnknown = followsUnknownLeader || (state === undefined && !Number.isFinite(leaderFoundMs));
  return isUnknown && !start && !isStarting && !longestLooking && !hasFailed;
}

/** Whether a server is still in its first attempt to follow the leader when the logs end. */
function isJoining({ sid, state, roles, leaderFoundMs }: ServerLog, facts: Facts): boolean {
  const { states, endMs } = facts;
  const wasDropped = states.timeouts.some((one) => one.follower === sid && !states.servedAfter(sid, one.evidence.ms));
  const isUnderWay = states.finalState(sid) === "synchronizing" || endMs - leaderFoundMs < graceMs;
  const isFirstAttempt = !roles.isSynchronised && roles.failures < minRepeatedFailures && !wasDropped;
  return (state === "FOLLOWING" || state === "OBSERVING") && isUnderWay && isFirstAttempt && !isServerGone(sid, facts);
}

/** Whether a follower's log is too old to prove that it follows the current leader. */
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
  const leaders = up
    .filter((log) => log.state === "LEADING" && !isDeserted(log, current))
    .sort((a, b) => b.leaderFoundMs - a.leaderFoundMs);
  // A log that ends before the latest election can still say LEADING.
  const [leading, ...others] = leaders.filter(({ until }) => until >= (leaders[0]?.leaderFoundMs ?? 0));
  return leading && others.length === 0 && !up.some(({ looking }) => looking) ? leading.sid : null;
}

function hasQuorum({ members }: Facts, sids: readonly number[]): boolean {
  const { have, need } = members.supportOf(sids);
  return have >= need;
}

/** Returns the servers in `sids` that may have a leader among themselves, or none if they are too few for a quorum. */
export function serversPossiblyServingElsewhere(sids: readonly number[], facts: Facts): number[] {
  const perhaps = sids.filter((sid) => isServingState(facts.states.finalState(sid)) !== false);
  return hasQuorum(facts, perhaps) ? perhaps : [];
}
