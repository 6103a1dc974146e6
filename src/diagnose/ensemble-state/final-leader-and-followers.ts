/** Determines which server is the leader and which servers are followers when the logs end. */

import { sidsOf, sortUnique } from "../../trace/cluster/sort-server-ids.ts";
import { groupBy } from "../../trace/query/group-array-by-key.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import { lookingDurationMs } from "../evidence/server-log/time-in-looking-state.ts";
import type { StatusResponse } from "../evidence/status/status-response-type.ts";
import type { Leadership } from "../model/diagnosis.ts";
import type { Evidence } from "../model/finding.ts";
import { isKnownSid } from "../model/placeholder-for-unknown-server-id.ts";
import { mayBeRefused, parseSyncedSids } from "../parse/java-errors.ts";
import { type Facts, graceMs } from "./build-facts-about-ensemble.ts";
import { findChangedAddress } from "./changed-server-addresses.ts";
import { findServerAbsence, wasLookingWhileUnreachable } from "./find-down-servers.ts";

/** How far the clocks of servers may differ, in ms. */
const maxClockSkewMs = 60_000;

/** After this many failed attempts to join a leader, logging FOLLOWING no longer proves that a server has joined. */
const minRepeatedFailures = 2;

/**
 * Returns the most recent log of each server. Ignores the log of a duplicate process that exited because its port was
 * in use.
 */
export function lastLogs(logs: readonly ServerLog[]): ServerLog[] {
  return groupBy(logs, ({ sid }) => String(sid)).map((group) => {
    const own = group.filter((log) => !isSecondProcess(log));
    return (own.length > 0 ? own : group).reduce((last, log) => (log.until >= last.until ? log : last));
  });
}

const inUse = /Address already in use/;

function isSecondProcess({ exit, lastErrors }: ServerLog): boolean {
  return exit !== undefined && lastErrors.some(({ errorLine, reason }) => inUse.test(`${errorLine.text} ${reason}`));
}

/**
 * Returns whether a server is down at the end of the logs. The evidence is an exit in the server's own log, or broken
 * or failed connections in its peers' logs.
 */
export function isServerGone(sid: number, facts: Facts): boolean {
  const { logs } = facts;
  const gone = logs.some(({ unreachable }) => unreachable.has(sid)) ? undefined : findServerAbsence(sid, facts);
  if (gone?.since && !gone.until && (isLostByAll(sid, gone.since.ms ?? 0, facts) || hasLeft(sid, facts))) return true;
  const connectedLeaders = logs.filter(
    ({ state, roles, broken }) =>
      state === "LEADING" && roles.isSynchronised && roles.connectedFollowers.has(sid) && !broken.has(sid),
  );
  return logs.some((log) => {
    if (log.sid === sid) return log.exit !== undefined && !isSecondProcess(log);
    const failedConnection = log.unreachable.get(sid);
    // Server `sid` is not down if the leader was still connected to it after a peer last failed to reach it.
    if (connectedLeaders.some(({ until }) => until >= (failedConnection?.seen.last.ms ?? 0))) return false;
    // A failed connection does not prove that the server is down if the network is partitioned or the address has
    // changed.
    if (
      failedConnection &&
      (isCutOff(log, sid, logs) || findChangedAddress(sid, failedConnection.address, facts) !== null)
    )
      return false;
    // Server `sid` is down if a peer failed to connect to it, unless its own log shows that it was still running.
    return (
      failedConnection !== undefined &&
      !logs.some(
        (own) =>
          own.sid === sid &&
          (continuesAfter(own, failedConnection.seen.last) || wasLookingWhileUnreachable(own, failedConnection.seen)),
      )
    );
  });
}

/** Returns whether a log continues after a given line. Compares timestamps first, then line numbers. */
function continuesAfter({ until, last }: ServerLog, { ms, file, line }: Evidence): boolean {
  return until > (ms ?? 0) || (until === ms && last.file === file && last.line > line);
}

/**
 * Returns whether all other servers lost their connection to the server `sid`. Ignores servers whose logs end by
 * `sinceMs`.
 */
function isLostByAll(sid: number, sinceMs: number, { logs }: Facts): boolean {
  return logs.every((log) => log.sid === sid || log.until <= sinceMs || log.broken.has(sid));
}

/**
 * Returns whether the server `sid` disconnected from a leader that is still leading. Returns false if the input has no
 * log of that server.
 */
function hasLeft(sid: number, { logs }: Facts): boolean {
  const isLogged = logs.some((log) => log.sid === sid);
  return isLogged && logs.some(({ state, roles }) => state === "LEADING" && roles.departed.has(sid));
}

/**
 * Returns whether connections to a peer time out because of a network partition, rather than because the peer is down.
 */
function isCutOff(log: ServerLog, peer: number, logs: readonly ServerLog[]): boolean {
  if (log.unreachable.get(peer)?.cause !== "timeout") return false;
  return logs.some((own) => own.sid === peer && (isMutual(log, own) || wasPartitionedFrom(log, own, logs)));
}

/** Returns whether a peer's connections to server `sid` timed out too. `peerLog` is the peer's log. */
function isMutual({ sid, first, until }: ServerLog, peerLog: ServerLog): boolean {
  const reverseFailure = peerLog.unreachable.get(sid);
  const ms = reverseFailure?.seen.last.ms ?? 0;
  return reverseFailure?.cause === "timeout" && ms >= (first.ms ?? 0) && ms <= until;
}

/**
 * Returns whether two servers were on opposite sides of a partition: the first stayed with the leader, and the second
 * lost the leader.
 */
function wasPartitionedFrom({ sid, looking }: ServerLog, { roles }: ServerLog, logs: readonly ServerLog[]): boolean {
  const { leaderTimeouts: silent } = roles;
  const quorumLoss = logs.find((log) => log.sid === silent?.leader)?.roles.quorumLost;
  if (!silent || !quorumLoss || !looking) return false;
  const isNear = Math.abs((looking.since.ms ?? 0) - (silent.last.ms ?? 0)) < maxClockSkewMs;
  return isNear && parseSyncedSids(quorumLoss.reason)?.includes(sid) === true;
}

/**
 * Returns the status responses that the user pasted below the logs, in the same file. The list is empty unless they
 * show a healthy ensemble.
 */
export function closingResponses({ logs, answers }: Pick<Facts, "logs" | "answers">): readonly StatusResponse[] {
  const [first] = logs;
  if (!first || logs.some(({ last }) => last.file !== first.last.file)) return [];
  const line = Math.max(...logs.map(({ last }) => last.line));
  const below = answers.filter(({ evidence }) => evidence.file === first.last.file && evidence.line > line);
  // Whether the pasted status responses come from the same server that wrote the logs.
  const areFromSameServer = logs.every((log) =>
    below.some(({ since }) => since !== undefined && log.first.line >= since),
  );
  return showOneLeader(below) && (areFromSameServer || below.some(({ mode }) => mode === "follower")) ? below : [];
}

/** Returns whether exactly one status response says "leader", and all others show a healthy server. */
function showOneLeader(answers: readonly StatusResponse[]): boolean {
  const leading = answers.filter(({ mode }) => mode === "leader");
  return leading.length === 1 && answers.every(({ mode }) => /^(?:leader|follower|observer|alive|running)$/.test(mode));
}

/**
 * Returns the status responses that are still up to date. A response may be outdated if a log shows a server down or
 * stuck in an election.
 */
export function currentResponses(facts: Pick<Facts, "logs" | "answers" | "members">): readonly StatusResponse[] {
  const { logs, answers } = facts;
  if (logs.length === 0) return answers;
  const logsLookHealthy = logs.every(
    (log) => !log.exit && !isStuckLooking(log, answers) && !hasLostPeers(log, answers),
  );
  if (logsLookHealthy && showOneLeader(answers)) return answers;
  const closing = closingResponses(facts);
  return closing.length > 0 ? closing : responsesOfServingPeers(facts);
}

/**
 * Returns the `srvr` responses of servers that still work, when all the given logs are from servers stuck in LOOKING.
 */
export function responsesOfServingPeers(facts: Pick<Facts, "logs" | "answers" | "members">): readonly StatusResponse[] {
  const { logs, answers, members } = facts;
  const serving = answers.filter(({ mode }) => mode === "leader" || mode === "follower" || mode === "observer");
  const isLooking = logs.length > 0 && lastLogs(logs).every(({ looking, exit }) => looking && !exit);
  const leaders = new Set(serving.flatMap(({ mode, sid, host }) => (mode === "leader" ? [sid ?? host] : [])));
  if (!isLooking || serving.length === 0 || leaders.size > 1 || closingResponses(facts).length > 0) return [];
  // A status response may be outdated if the logs show its server as LOOKING, or as refusing connections.
  const isOld = ({ sid, host, evidence }: StatusResponse) =>
    logs.some((log) => {
      if (log.sid === sid || (host === "" && log.last.file === evidence.file)) return true;
      return [...log.unreachable].some(
        ([peer, { cause, address }]) =>
          mayBeRefused(cause) && (sid === undefined ? host !== "" && address.includes(host) : peer === sid),
      );
    });
  const others = members.participants.filter((sid) => !logs.some((log) => log.sid === sid));
  const { have, need, guessed } = members.supportOf(others);
  return serving.some(isOld) || (have < need && !guessed) ? [] : serving;
}

/**
 * Returns whether a server is stuck in an election when its log ends. It is not stuck if the election has only just
 * begun and the server answers a status command.
 */
function isStuckLooking({ sid, looking }: ServerLog, answers: readonly StatusResponse[]): boolean {
  return looking !== undefined && (lookingDurationMs(looking) >= graceMs || !areAnswering([sid], answers));
}

/** Returns whether a server cannot connect to a peer that seems to be down, rather than just slow to start. */
function hasLostPeers({ unreachable, heard }: ServerLog, answers: readonly StatusResponse[]): boolean {
  const gone = [...unreachable.keys()];
  return gone.some((peer) => heard.has(peer)) || !areAnswering(gone, answers);
}

function areAnswering(sids: readonly number[], answers: readonly StatusResponse[]): boolean {
  const silent = sids.filter((sid) => !answers.some((answer) => answer.sid === sid));
  return silent.length <= answers.filter(({ sid }) => sid === undefined).length;
}

/** Returns whether a leader logged that it has a quorum, or logged enough synchronized followers. */
function hasFollowers({ sid, roles }: ServerLog, facts: Facts): boolean {
  return roles.isSynchronised || (roles.synchronised.size > 0 && hasQuorum(facts, [sid, ...roles.synchronised]));
}

/**
 * Returns the other followers that one follower's log names. The log counts only after a client was served, which
 * proves a quorum.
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
  // Find the servers that have really joined a leader. FOLLOWING does not prove that, because a server logs it before
  // joining.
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
  // Whether no follower's log confirms the leader, so that the `srvr` responses are the better evidence.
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
    // The leader counts as working if a follower is known, or if its log does not name followers at all.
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
 * Returns whether the leader's log ends with too few connected followers for a quorum, so the leader is about to step
 * down.
 */
function isLosingQuorum(leading: ServerLog | undefined, facts: Facts): boolean {
  const { connectedFollowers, departed } = leading?.roles ?? {};
  if (!leading || !connectedFollowers || !departed || departed.size === 0) return false;
  return !hasQuorum(facts, [leading.sid, ...connectedFollowers]);
}

/**
 * Returns whether the logs would reveal that server `sid` has stopped. This is true if a peer is connected to the
 * server, or if the server's log ends last.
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
 * Returns whether a follower's log is outdated, because the leader that it names has since restarted or become a
 * follower.
 */
function contradictsFollower({ sid, state, start, isStarting, until }: ServerLog, follower: ServerLog): boolean {
  const startedMs = (isStarting ? until : start?.ms) ?? Number.NEGATIVE_INFINITY;
  const hasRestarted = state !== "LEADING" && startedMs > follower.until;
  return sid === follower.roles.leader && (state === "FOLLOWING" || hasRestarted);
}

/**
 * Returns whether a leader has been replaced: a follower stopped hearing from it, and then became leader itself. After
 * a pause or a partition, the old leader's log may still end in LEADING.
 */
export function isReplacedAsLeader({ sid, leaderFoundMs }: ServerLog, logs: readonly ServerLog[]): boolean {
  return logs.some(({ roles: { leaderTimeouts, terms }, start }) => {
    // The time at which this follower last timed out waiting for the leader.
    const leftMs =
      (leaderTimeouts && (leaderTimeouts.leader ?? sid) === sid && leaderTimeouts.last.ms) || Number.NEGATIVE_INFINITY;
    // Check that the follower became leader after it timed out. If it restarted since, it may lead a different
    // ensemble.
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
 * Returns whether a follower's log ends too early to show its current state. Either it ends under a previous leader, or
 * the current leader lost this follower afterwards.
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
  // Keep only the LEADING servers whose logs continue until the newest leader was elected.
  const [leading, ...others] = leaders.filter(({ until }) => until >= (leaders[0]?.leaderFoundMs ?? 0));
  return leading && others.length === 0 && !up.some(({ looking }) => looking) ? leading.sid : null;
}

function hasQuorum({ members }: Facts, sids: readonly number[]): boolean {
  const { have, need } = members.supportOf(sids);
  return have >= need;
}

/**
 * Returns those of the given servers that may have formed a quorum of their own. The list is empty if they are too few.
 */
export function serversPossiblyServingElsewhere(sids: readonly number[], facts: Facts): number[] {
  const silent = sids.filter((sid) => !facts.logs.some((log) => log.sid === sid && (log.looking || log.exit)));
  const ended = new Set(facts.lives.filter(({ hasExited }) => hasExited).map(({ sid }) => sid));
  const perhaps = silent.filter((sid) => !ended.has(sid));
  return hasQuorum(facts, perhaps) ? perhaps : [];
}
