/** Determines which server leads when the logs end, which servers follow, and what shows it. */

import { sidsOf, sortUnique } from "../../trace/cluster/sids.ts";
import { groupBy } from "../../trace/view/group-by.ts";
import { lookingDurationMs } from "../evidence/server-log/looking-period.ts";
import type { ServerLog } from "../evidence/server-log/server-log.ts";
import type { StatusResponse } from "../evidence/status/status-response.ts";
import type { Leadership } from "../model/diagnosis.ts";
import type { Evidence } from "../model/finding.ts";
import { isKnownSid } from "../model/server-id.ts";
import { mayBeRefused, parseSyncedSids } from "../parse/java-errors.ts";
import { findChangedAddress } from "./changed-addresses.ts";
import { type Facts, graceMs } from "./facts.ts";
import { findServerAbsence, wasLookingWhileUnreachable } from "./liveness.ts";

/** How far the clocks of servers may differ, in ms. */
const slackMs = 60_000;

/** After this many failures to follow a leader, another attempt does not count as following. */
const manyFailures = 2;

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
  return exit !== undefined && lastErrors.some(({ said, reason }) => inUse.test(`${said.text} ${reason}`));
}

/**
 * Returns whether a server is down at the end of the logs: it logged its exit, or its peers lost it or cannot connect
 * to it.
 */
export function isServerGone(sid: number, facts: Facts): boolean {
  const { logs } = facts;
  // If no log has a failed connection to the server, look for connections to it that broke.
  const gone = logs.some(({ unreachable }) => unreachable.has(sid)) ? undefined : findServerAbsence(sid, facts);
  if (gone?.since && !gone.until && (isLostByAll(sid, gone.since.ms ?? 0, facts) || hasLeft(sid, facts))) return true;
  const keeps = logs.filter(
    ({ state, service, broken }) =>
      state === "LEADING" && service.isDone && service.present.has(sid) && !broken.has(sid),
  );
  return logs.some((log) => {
    if (log.sid === sid) return log.exit !== undefined && !isSecondProcess(log);
    const refused = log.unreachable.get(sid);
    // The server is not down if its leader is still connected to it after the failed connection.
    if (keeps.some(({ until }) => until >= (refused?.seen.last.ms ?? 0))) return false;
    // A failed connection proves nothing if the network is cut, or if it went to an old address of the server.
    if (refused && (isCutOff(log, sid, logs) || findChangedAddress(sid, refused.address, facts) !== null)) return false;
    // The server is down only if its own log does not show it running after the failed connection.
    return (
      refused !== undefined &&
      !logs.some(
        (own) =>
          own.sid === sid && (continuesAfter(own, refused.seen.last) || wasLookingWhileUnreachable(own, refused.seen)),
      )
    );
  });
}

/**
 * Returns whether a log continues after a given line. If the times are equal, it compares line numbers in the same
 * file.
 */
function continuesAfter({ until, last }: ServerLog, { ms, file, line }: Evidence): boolean {
  return until > (ms ?? 0) || (until === ms && last.file === file && last.line > line);
}

/** Returns whether every other server that still logs after `sinceMs` has lost its connection to the server `sid`. */
function isLostByAll(sid: number, sinceMs: number, { logs }: Facts): boolean {
  return logs.every((log) => log.sid === sid || log.until <= sinceMs || log.broken.has(sid));
}

/** Returns whether a server that has a log disconnected from a leader that is still leading. */
function hasLeft(sid: number, { logs }: Facts): boolean {
  const isLogged = logs.some((log) => log.sid === sid);
  return isLogged && logs.some(({ state, service }) => state === "LEADING" && service.departed.has(sid));
}

/**
 * Returns whether connections to a peer time out because the network between the two is cut, while the peer keeps
 * running.
 */
function isCutOff(log: ServerLog, peer: number, logs: readonly ServerLog[]): boolean {
  if (log.unreachable.get(peer)?.cause !== "timeout") return false;
  return logs.some((own) => own.sid === peer && (isMutual(log, own) || wasPartitionedFrom(log, own, logs)));
}

/**
 * Returns whether the peer, whose log is `own`, also had connection timeouts to this server while this server was
 * running.
 */
function isMutual({ sid, first, until }: ServerLog, own: ServerLog): boolean {
  const back = own.unreachable.get(sid);
  const ms = back?.seen.last.ms ?? 0;
  return back?.cause === "timeout" && ms >= (first.ms ?? 0) && ms <= until;
}

/**
 * Returns whether a partition separated two servers: the second timed out on a leader with which the first was still
 * synchronized.
 */
function wasPartitionedFrom({ sid, looking }: ServerLog, { service }: ServerLog, logs: readonly ServerLog[]): boolean {
  const { leaderSilent: silent } = service;
  const before = logs.find((log) => log.sid === silent?.leader)?.service.quorumLost;
  if (!silent || !before || !looking) return false;
  const isNear = Math.abs((looking.since.ms ?? 0) - (silent.last.ms ?? 0)) < slackMs;
  return isNear && parseSyncedSids(before.reason)?.includes(sid) === true;
}

/**
 * Returns the status responses that follow all log lines in one pasted text, if they show a healthy ensemble. Otherwise
 * returns an empty list.
 */
export function closingResponses({ logs, answers }: Pick<Facts, "logs" | "answers">): readonly StatusResponse[] {
  const [first] = logs;
  if (!first || logs.some(({ last }) => last.file !== first.last.file)) return [];
  const line = Math.max(...logs.map(({ last }) => last.line));
  const below = answers.filter(({ evidence }) => evidence.file === first.last.file && evidence.line > line);
  // Require a follower's response too, unless all the log lines are from the same server as the responses.
  const isOwn = logs.every((log) => below.some(({ since }) => since !== undefined && log.first.line >= since));
  return showOneLeader(below) && (isOwn || below.some(({ mode }) => mode === "follower")) ? below : [];
}

/** Returns whether exactly one status response says "leader", and all others show a healthy server. */
function showOneLeader(answers: readonly StatusResponse[]): boolean {
  const leading = answers.filter(({ mode }) => mode === "leader");
  return leading.length === 1 && answers.every(({ mode }) => /^(?:leader|follower|observer|alive|running)$/.test(mode));
}

/**
 * Returns the status responses that describe the current state. Responses are ignored if a log shows a server that is
 * down or stuck LOOKING, unless they were pasted after the logs.
 */
export function currentResponses(facts: Pick<Facts, "logs" | "answers" | "members">): readonly StatusResponse[] {
  const { logs, answers } = facts;
  if (logs.length === 0) return answers;
  const isCalm = logs.every((log) => !log.exit && !isSearching(log, answers) && !hasLostPeers(log, answers));
  if (isCalm && showOneLeader(answers)) return answers;
  const closing = closingResponses(facts);
  return closing.length > 0 ? closing : responsesOfServingPeers(facts);
}

/**
 * Returns the status responses of servers that lead or follow, if every log is from another server that is still
 * LOOKING. Returns an empty list if the logs show that the responses are outdated.
 */
export function responsesOfServingPeers(facts: Pick<Facts, "logs" | "answers" | "members">): readonly StatusResponse[] {
  const { logs, answers, members } = facts;
  const led = answers.filter(({ mode }) => mode === "leader" || mode === "follower" || mode === "observer");
  const isLooking = logs.length > 0 && lastLogs(logs).every(({ looking, exit }) => looking && !exit);
  const leaders = new Set(led.flatMap(({ mode, sid, host }) => (mode === "leader" ? [sid ?? host] : [])));
  if (!isLooking || led.length === 0 || leaders.size > 1 || closingResponses(facts).length > 0) return [];
  // A response may be outdated if it is from a server that is now LOOKING, or that now refuses connections.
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
  return led.some(isOld) || (have < need && !guessed) ? [] : led;
}

/**
 * Returns whether a server is LOOKING at the end of its log, and either has been for a long time or has no status
 * response.
 */
function isSearching({ sid, looking }: ServerLog, answers: readonly StatusResponse[]): boolean {
  return looking !== undefined && (lookingDurationMs(looking) >= graceMs || !areAnswering([sid], answers));
}

/**
 * Returns whether a server cannot reach a peer that voted before, or that has no status response. Other failed
 * connections are normal while servers start.
 */
function hasLostPeers({ unreachable, heard }: ServerLog, answers: readonly StatusResponse[]): boolean {
  const gone = [...unreachable.keys()];
  return gone.some((peer) => heard.has(peer)) || !areAnswering(gone, answers);
}

function areAnswering(sids: readonly number[], answers: readonly StatusResponse[]): boolean {
  const silent = sids.filter((sid) => !answers.some((answer) => answer.sid === sid));
  return silent.length <= answers.filter(({ sid }) => sid === undefined).length;
}

/** Returns whether a leader logged that it has a quorum, or logged enough synchronized followers. */
function hasFollowers({ sid, service }: ServerLog, facts: Facts): boolean {
  return service.isDone || (service.synchronised.size > 0 && hasQuorum(facts, [sid, ...service.synchronised]));
}

/**
 * Returns the peers that already supported this follower's leader when it joined. Returns an empty list unless the
 * follower has created a client session since, which proves that the leader has a quorum.
 */
function findFellowFollowers({ sid, service, together, foundMs, servedMs }: ServerLog): number[] {
  if (servedMs <= foundMs || !service.isDone) return [];
  return [...together].flatMap(([peer, { leader }]) => (leader === service.leader && peer !== sid ? [peer] : []));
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

/** Returns whether a server is an observer. Its own log or status response counts for more than a server list. */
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
    .filter((log) => !isDeposed(log, current) && !hasSuccessor(log, current, facts))
    .sort((a, b) => b.until - a.until)[0];
  // Ignore followers whose logs end before this leader's term began, with a margin for clock differences.
  const sinceMs = (leading?.service.terms.at(-1)?.from.ms ?? Number.NEGATIVE_INFINITY) - slackMs;
  // A server counts as following once it is synchronized. If the leader's log shows a quorum, FOLLOWING is enough,
  // unless the server has repeatedly failed to follow.
  const followers = current.filter(
    ({ sid, state, service, until }) =>
      (state === "FOLLOWING" || state === "OBSERVING") &&
      (service.isDone || (leading !== undefined && service.failures < manyFailures)) &&
      until >= sinceMs &&
      !isServerGone(sid, facts) &&
      (leading !== undefined || wouldExitBeNoticed(sid, current)),
  );
  const byLeader = groupBy(
    followers.filter((one) => one.service.leader !== null && !current.some((log) => contradictsFollower(log, one))),
    ({ service }) => String(service.leader),
  );
  const largest = [...byLeader].sort((a, b) => b.length - a.length)[0] ?? [];
  const led = leading?.sid ?? largest[0]?.service.leader ?? null;
  const own = followers.filter(
    (log) => log.sid !== led && (leading ? !endsUnderEarlierLeader(log, leading) : log.service.leader === led),
  );
  // A server whose log ends before the leader's term still counts as following if the leader's log shows that it
  // joined.
  const beginsMs = leading?.service.terms.at(-1)?.from.ms ?? Number.NEGATIVE_INFINITY;
  const come = current
    .filter(({ sid, until, exit }) => sid !== led && !exit && until < beginsMs && leading?.service.present.has(sid))
    .filter((log) => !leading || !votedAfterTermBegan(log, leading));
  const found = leading
    ? []
    : own.flatMap(findFellowFollowers).filter((sid) => sid !== led && !isServerGone(sid, facts));
  const logged = new Set(current.map(({ sid }) => sid));
  const shown = sortUnique(new Set([...sidsOf([...own, ...come]), ...found.filter((sid) => !logged.has(sid))]));
  const named = leading ? connectedFollowersOf(leading) : [];
  const kept = named.filter((sid) => !logged.has(sid) && !isServerGone(sid, facts));
  const following = sortUnique(new Set([...shown, ...kept]));
  // Count only members for the quorum, because a removed server may still follow a leader that has lost its quorum.
  const heard = following.filter((sid) => !facts.lists.lacks(sid));
  const isShown = leading !== undefined || (led !== null && heard.length > 1 && hasQuorum(facts, [led, ...heard]));
  const known = new Set([...current.map(({ sid }) => sid), ...answers.flatMap(({ sid }) => sid ?? []), ...quiet]);
  // A server answers "leader" only while it has a quorum, so a status response can identify the leader too.
  const given = current.length === 0 ? answers : currentResponses(facts);
  const reportedLeader =
    given.find(({ mode }) => mode === "leader")?.sid ?? given.find((one) => one.leader)?.leader ?? null;
  // If the leader's log is the only log that shows the quorum, prefer the status responses, which are probably newer.
  const isAlone = isShown && shown.length === 0 && given.length > 0 && !isLosingQuorum(leading, facts);
  // Use the status responses. The leader may stay null, because a host name does not always show the server id.
  if ((!isShown || isAlone) && (reportedLeader !== null || (current.length > 0 && given.length > 0))) {
    const others = given.flatMap(({ sid, mode }) => (mode === "follower" || mode === "observer" ? (sid ?? []) : []));
    const away = members.sids.filter((sid) => sid !== reportedLeader && !others.includes(sid));
    const missing = away.filter((sid) => current.some((log) => log.sid === sid));
    return {
      leader: reportedLeader,
      elected: null,
      isSeen: true,
      following: sortUnique(others),
      missing: reportedLeader === null ? [] : missing,
      missingSince: findMissingSince(missing, facts),
      unlogged: away.filter((sid) => !missing.includes(sid)),
    };
  }
  const missing = sidsOf(current.filter((log) => !hasUnknownState(log, facts) && !isJoining(log, facts))).filter(
    (sid) => sid !== led && !following.includes(sid) && members.has(sid),
  );
  return {
    leader: isShown ? led : null,
    elected: isShown ? null : findElectedServer(current, facts),
    // Require a known follower, unless the leader's log reports a quorum without naming its members.
    isSeen: isShown && (following.length > 0 || named.length === 0) && !isLosingQuorum(leading, facts),
    following,
    missing: isShown ? missing : [],
    missingSince: isShown ? findMissingSince(missing, facts) : null,
    unlogged: sortUnique(new Set([...members.sids, ...kept].filter((sid) => !known.has(sid)))),
  };
}

/**
 * Returns whether a server voted after a leader's last term began. It compares epochs instead of timestamps, because
 * the clocks of the two servers may differ.
 */
function votedAfterTermBegan({ votedEpoch }: ServerLog, leader: ServerLog): boolean {
  const epoch = leader.service.terms.at(-1)?.epoch;
  return epoch !== undefined && votedEpoch !== undefined && votedEpoch >= epoch;
}

/** Returns whether another running server won an election after this leader's last term began. */
function hasSuccessor(leader: ServerLog, logs: readonly ServerLog[], facts: Facts): boolean {
  return logs.some(
    (log) =>
      log !== leader && log.state === "LEADING" && votedAfterTermBegan(log, leader) && !isServerGone(log.sid, facts),
  );
}

/** Returns the followers that joined a leader and have not left, according to its log. */
function connectedFollowersOf({ sid, service }: ServerLog): number[] {
  const { present, synchronised, departed, terms } = service;
  const all = new Set([...present, ...synchronised, ...(terms.at(-1)?.sids ?? [])]);
  return [...all].filter((one) => one !== sid && !departed.has(one));
}

/** Returns whether the leader has lost so many followers by the end of its log that it must step down. */
function isLosingQuorum(leading: ServerLog | undefined, facts: Facts): boolean {
  const { present, departed } = leading?.service ?? {};
  if (!leading || !present || !departed || departed.size === 0) return false;
  return !hasQuorum(facts, [leading.sid, ...present]);
}

/**
 * Returns whether the logs would show it if the server had stopped: a peer is connected to it, or its own log ends
 * last.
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
 * Returns whether the first log is from the follower's supposed leader, and shows that this server follows another one
 * or has restarted since.
 */
function contradictsFollower({ sid, state, start, isStarting, until }: ServerLog, follower: ServerLog): boolean {
  const startedMs = (isStarting ? until : start?.ms) ?? Number.NEGATIVE_INFINITY;
  const hasRestarted = state !== "LEADING" && startedMs > follower.until;
  return sid === follower.service.leader && (state === "FOLLOWING" || hasRestarted);
}

/**
 * Returns whether a follower timed out on this leader and then became the leader itself. The old leader's log may still
 * end in LEADING, if it was paused or cut off.
 */
export function isDeposed({ sid, foundMs }: ServerLog, logs: readonly ServerLog[]): boolean {
  return logs.some(({ service: { leaderSilent, terms }, start }) => {
    // A follower whose log begins after the election does not name its leader, which may then be this one.
    const leftMs =
      (leaderSilent && (leaderSilent.leader ?? sid) === sid && leaderSilent.last.ms) || Number.NEGATIVE_INFINITY;
    // Ignore a follower that restarted after the timeout, because it may now lead a second ensemble with another server
    // list.
    return leftMs > Math.max(foundMs, start?.ms ?? foundMs) && (terms.at(-1)?.from.ms ?? leftMs) > leftMs;
  });
}

/**
 * Returns whether a log shows neither a state, a start nor a failure of its server, as when it begins after the last
 * election.
 */
function hasUnknownState(
  { sid, stream, state, start, isStarting, foundMs, longest, service }: ServerLog,
  facts: Facts,
): boolean {
  const hasFailed = facts.lives.some((one) => one.stream === stream && one.ends.size > 0) || isServerGone(sid, facts);
  const followsUnknownLeader = state === "FOLLOWING" && service.leader === null && service.failures === 0;
  const isUnknown = followsUnknownLeader || (state === undefined && !Number.isFinite(foundMs));
  return isUnknown && !start && !isStarting && !longest && !hasFailed;
}

/** Returns whether a server chose its leader just before the logs end, and is not synchronized yet. */
function isJoining({ sid, state, service, foundMs }: ServerLog, facts: Facts): boolean {
  const isFirstAttempt = !service.isDone && service.failures < manyFailures && facts.endMs - foundMs < graceMs;
  return (state === "FOLLOWING" || state === "OBSERVING") && isFirstAttempt && !isServerGone(sid, facts);
}

/**
 * Returns whether a follower's log is too old to show that it follows this leader: it ends under a previous leader, or
 * before this leader lost the follower.
 */
function endsUnderEarlierLeader({ sid, service, until }: ServerLog, leading: ServerLog): boolean {
  const { present, terms, departed } = leading.service;
  if (until <= (departed.get(sid)?.last.ms ?? Number.NEGATIVE_INFINITY)) return true;
  const isOther = service.leader !== null && service.leader !== leading.sid;
  return isOther && present.size > 0 && !present.has(sid) && until < (terms.at(-1)?.from.ms ?? 0);
}

function findMissingSince(missing: readonly number[], facts: Facts): string | null {
  const wasThere = (sid: number) => facts.logs.some((log) => log.sid === sid && log.state !== undefined);
  const since = missing.map((sid) => (wasThere(sid) ? findServerAbsence(sid, facts)?.since : undefined));
  const [first] = since.toSorted((a, b) => (a?.ms ?? 0) - (b?.ms ?? 0));
  return since.includes(undefined) ? null : (first?.at ?? null);
}

function findElectedServer(current: readonly ServerLog[], facts: Facts): number | null {
  const up = current.filter(({ sid }) => !isServerGone(sid, facts));
  const leaders = up.filter(({ state }) => state === "LEADING").sort((a, b) => b.foundMs - a.foundMs);
  // Ignore leaders whose logs end before the most recent leader was elected.
  const [leading, ...others] = leaders.filter(({ until }) => until >= (leaders[0]?.foundMs ?? 0));
  return leading && others.length === 0 && !up.some(({ looking }) => looking) ? leading.sid : null;
}

function hasQuorum({ members }: Facts, sids: readonly number[]): boolean {
  const { have, need } = members.supportOf(sids);
  return have >= need;
}

/**
 * Returns those of these servers that are not known to be LOOKING or down, if they could form a quorum among
 * themselves. Otherwise returns an empty list.
 */
export function serversPossiblyServingElsewhere(sids: readonly number[], facts: Facts): number[] {
  const silent = sids.filter((sid) => !facts.logs.some((log) => log.sid === sid && (log.looking || log.exit)));
  const ended = new Set(facts.lives.filter(({ isOver }) => isOver).map(({ sid }) => sid));
  const perhaps = silent.filter((sid) => !ended.has(sid));
  return hasQuorum(facts, perhaps) ? perhaps : [];
}
