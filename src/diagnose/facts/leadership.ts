/** Who leads as the logs end, who follows, and what shows it. */

import { sidsOf, sortUnique } from "../../trace/cluster/sids.ts";
import { groupBy } from "../../trace/view/group-by.ts";
import { lookingDurationMs } from "../evidence/server-log/looking-period.ts";
import type { ServerLog } from "../evidence/server-log/server-log.ts";
import type { StatusResponse } from "../evidence/status/status-response.ts";
import type { Leadership } from "../model/diagnosis.ts";
import type { Evidence } from "../model/finding.ts";
import { isKnownSid } from "../model/server-id.ts";
import { parseSyncedSids } from "../parse/java-errors.ts";
import { findChangedAddress } from "./changed-addresses.ts";
import { type Facts, graceMs } from "./facts.ts";
import { findServerAbsence, wasLookingWhileUnreachable } from "./liveness.ts";

/** How far the clocks of servers may differ, in ms. */
const slackMs = 60_000;

/** Whoever has failed so often to follow a leader does not follow it when it tries again. */
const manyFailures = 2;

/** The last log of each server; one that was started twice runs on where the second process found its port in use. */
export function lastLogs(logs: readonly ServerLog[]): ServerLog[] {
  return groupBy(logs, ({ sid }) => String(sid)).map((group) => {
    const own = group.filter((log) => !isSecond(log));
    return (own.length > 0 ? own : group).reduce((last, log) => (log.until >= last.until ? log : last));
  });
}

const inUse = /Address already in use/;

function isSecond({ exit, lastErrors }: ServerLog): boolean {
  return exit !== undefined && lastErrors.some(({ said, reason }) => inUse.test(`${said.text} ${reason}`));
}

/** Whether others have lost it, or can no longer connect to it, or it has said itself that it ended. */
export function isServerGone(sid: number, about: Facts): boolean {
  const { logs } = about;
  // Where nobody calls it any more, broken connections are all that the others have to say.
  const gone = logs.some(({ unreachable }) => unreachable.has(sid)) ? undefined : findServerAbsence(sid, about);
  if (gone?.since && !gone.until && (isLostByAll(sid, gone.since.ms ?? 0, about) || hasLeft(sid, about))) return true;
  const keeps = logs.filter(
    ({ state, service, broken }) =>
      state === "LEADING" && service.isDone && service.present.has(sid) && !broken.has(sid),
  );
  return logs.some((log) => {
    if (log.sid === sid) return log.exit !== undefined && !isSecond(log);
    const refused = log.unreachable.get(sid);
    // Its leader would have lost it, too.
    if (keeps.some(({ until }) => until >= (refused?.seen.last.ms ?? 0))) return false;
    // Who calls another address says nothing of that one.
    if (refused && (isCutOff(log, sid, logs) || findChangedAddress(sid, refused.address, about) !== null)) return false;
    // Where its own log goes on behind that, the way to it is what is broken.
    return (
      refused !== undefined &&
      !logs.some(
        (own) => own.sid === sid && (isBehind(own, refused.seen.last) || wasLookingWhileUnreachable(own, refused.seen)),
      )
    );
  });
}

/** Whether a log goes on behind a line; where there are no times, in the same text further down. */
function isBehind({ until, last }: ServerLog, { ms, file, line }: Evidence): boolean {
  return until > (ms ?? 0) || (until === ms && last.file === file && last.line > line);
}

/** Whether all that go on have lost their connections to it, and not one alone that cannot talk to others. */
function isLostByAll(sid: number, sinceMs: number, { logs }: Facts): boolean {
  return logs.every((log) => log.sid === sid || log.until <= sinceMs || log.broken.has(sid));
}

/** Whether its leader lost it and leads on; that its own log ends by then is known. */
function hasLeft(sid: number, { logs }: Facts): boolean {
  const isLogged = logs.some((log) => log.sid === sid);
  return isLogged && logs.some(({ state, service }) => state === "LEADING" && service.departed.has(sid));
}

/** Whether what is broken is the way between two, while both run. */
function isCutOff(log: ServerLog, peer: number, logs: readonly ServerLog[]): boolean {
  if (log.unreachable.get(peer)?.cause !== "timeout") return false;
  return logs.some((own) => own.sid === peer && (isMutual(log, own) || isParted(log, own, logs)));
}

/** Whether the other could not reach this one either, while it ran. */
function isMutual({ sid, first, until }: ServerLog, own: ServerLog): boolean {
  const back = own.unreachable.get(sid);
  const ms = back?.seen.last.ms ?? 0;
  return back?.cause === "timeout" && ms >= (first.ms ?? 0) && ms <= until;
}

/** Whether the other heard no more of a leader that kept this one: the network parted them, and it went on without. */
function isParted({ sid, looking }: ServerLog, { service }: ServerLog, logs: readonly ServerLog[]): boolean {
  const { leaderSilent: silent } = service;
  const before = logs.find((log) => log.sid === silent?.leader)?.service.quorumLost;
  if (!silent || !before || !looking) return false;
  const isNear = Math.abs((looking.since.ms ?? 0) - (silent.last.ms ?? 0)) < slackMs;
  return isNear && parseSyncedSids(before.reason)?.includes(sid) === true;
}

/**
 * What servers say of themselves below all logs in one text, where all is well by then: how a story ends that tells of a
 * trouble and of its cure. Else none.
 */
export function closingResponses({ logs, answers }: Pick<Facts, "logs" | "answers">): readonly StatusResponse[] {
  const [first] = logs;
  if (!first || logs.some(({ last }) => last.file !== first.last.file)) return [];
  const line = Math.max(...logs.map(({ last }) => last.line));
  const below = answers.filter(({ evidence }) => evidence.file === first.last.file && evidence.line > line);
  // One that leads speaks for itself alone.
  const isOwn = logs.every((log) => below.some(({ since }) => since !== undefined && log.first.line >= since));
  return areLed(below) && (isOwn || below.some(({ mode }) => mode === "follower")) ? below : [];
}

/** Whether one of these leads, for which it needs a quorum, and all others follow as far as they say. */
function areLed(answers: readonly StatusResponse[]): boolean {
  const leading = answers.filter(({ mode }) => mode === "leader");
  return leading.length === 1 && answers.every(({ mode }) => /^(?:leader|follower|observer|alive|running)$/.test(mode));
}

/**
 * What servers say of themselves where no log says otherwise: there is none, or it has nothing of servers that are gone and
 * do not answer, or that look for a leader for long; or the answers come after all. Else none.
 */
export function currentResponses(about: Pick<Facts, "logs" | "answers" | "members">): readonly StatusResponse[] {
  const { logs, answers } = about;
  if (logs.length === 0) return answers;
  const isCalm = logs.every((log) => !log.exit && !isSearching(log, answers) && !hasLost(log, answers));
  if (isCalm && areLed(answers)) return answers;
  const closing = closingResponses(about);
  return closing.length > 0 ? closing : responsesOfServingPeers(about);
}

/**
 * What others say that lead or follow, where all logs are of servers that look for a leader: none where something in these
 * shows that it is old.
 */
export function responsesOfServingPeers(about: Pick<Facts, "logs" | "answers" | "members">): readonly StatusResponse[] {
  const { logs, answers, members } = about;
  const led = answers.filter(({ mode }) => mode === "leader" || mode === "follower" || mode === "observer");
  const isLooking = logs.length > 0 && lastLogs(logs).every(({ looking, exit }) => looking && !exit);
  const leaders = new Set(led.flatMap(({ mode, sid, host }) => (mode === "leader" ? [sid ?? host] : [])));
  if (!isLooking || led.length === 0 || leaders.size > 1 || closingResponses(about).length > 0) return [];
  // What was asked before they began to look, or of a server that is gone since, does not hold.
  const isOld = ({ sid, host, evidence }: StatusResponse) =>
    logs.some((log) => {
      if (log.sid === sid || (host === "" && log.last.file === evidence.file)) return true;
      return [...log.unreachable].some(
        ([peer, { cause, address }]) =>
          cause === "refused" && (sid === undefined ? host !== "" && address.includes(host) : peer === sid),
      );
    });
  const others = members.participants.filter((sid) => !logs.some((log) => log.sid === sid));
  const { have, need, guessed } = members.supportOf(others);
  return led.some(isOld) || (have < need && !guessed) ? [] : led;
}

/** Whether it looks for a leader for longer than that takes, or does not say that it has one. */
function isSearching({ sid, looking }: ServerLog, answers: readonly StatusResponse[]): boolean {
  return looking !== undefined && (lookingDurationMs(looking) >= graceMs || !areAnswering([sid], answers));
}

/** Whether others were there and are no longer, or do not answer: whoever starts first calls others that are not there yet. */
function hasLost({ unreachable, heard }: ServerLog, answers: readonly StatusResponse[]): boolean {
  const gone = [...unreachable.keys()];
  return gone.some((peer) => heard.has(peer)) || !areAnswering(gone, answers);
}

function areAnswering(sids: readonly number[], answers: readonly StatusResponse[]): boolean {
  const silent = sids.filter((sid) => !answers.some((answer) => answer.sid === sid));
  return silent.length <= answers.filter(({ sid }) => sid === undefined).length;
}

/** Whether a leader has its quorum, by the line that says so, or by each of those that came. */
function hasFollowers({ sid, service }: ServerLog, about: Facts): boolean {
  return service.isDone || (service.synchronised.size > 0 && hasQuorum(about, [sid, ...service.synchronised]));
}

/**
 * Those that said that they follow the same leader as this server, or lead, when it came to them; none where it is not shown
 * that the leader could write since, for which it needs a quorum.
 */
function foundBy({ sid, service, together, foundMs, servedMs }: ServerLog): number[] {
  if (servedMs <= foundMs || !service.isDone) return [];
  return [...together].flatMap(([peer, { leader }]) => (leader === service.leader && peer !== sid ? [peer] : []));
}

/**
 * The leader that a quorum is shown to follow to the end: by its own log, which says when it loses them, or by those of at
 * least two that follow it.
 */
export function determineLeadership(about: Facts): Leadership {
  const { members, answers, quiet } = about;
  const current = lastLogs(about.logs).filter(({ sid }) => isKnownSid(sid));
  const leading = current
    .filter((log) => log.state === "LEADING" && hasFollowers(log, about) && !isServerGone(log.sid, about))
    .sort((a, b) => b.until - a.until)[0];
  // Who logged last before that followed another one; clocks may differ.
  const sinceMs = (leading?.service.terms.at(-1)?.from.ms ?? Number.NEGATIVE_INFINITY) - slackMs;
  // Where the leader's own log shows its quorum, it is enough that they say they follow, unless they have failed to do so.
  const followers = current.filter(
    ({ sid, state, service, until }) =>
      (state === "FOLLOWING" || state === "OBSERVING") &&
      (service.isDone || (leading !== undefined && service.failures < manyFailures)) &&
      until >= sinceMs &&
      !isServerGone(sid, about) &&
      (leading !== undefined || isMissed(sid, current)),
  );
  const byLeader = groupBy(
    followers.filter(
      ({ service }) => service.leader !== null && !current.some((log) => isNoLeader(log, service.leader)),
    ),
    ({ service }) => String(service.leader),
  );
  const largest = [...byLeader].sort((a, b) => b.length - a.length)[0] ?? [];
  const led = leading?.sid ?? largest[0]?.service.leader ?? null;
  const own = followers.filter(
    (log) => log.sid !== led && (leading ? !isOfBefore(log, leading) : log.service.leader === led),
  );
  // Where a log ends before, that of the leader says who came.
  const beginsMs = leading?.service.terms.at(-1)?.from.ms ?? Number.NEGATIVE_INFINITY;
  const come = current.filter(
    ({ sid, until, exit }) => sid !== led && !exit && until < beginsMs && leading?.service.present.has(sid),
  );
  const found = leading ? [] : own.flatMap(foundBy).filter((sid) => sid !== led && !isServerGone(sid, about));
  const logged = new Set(current.map(({ sid }) => sid));
  const shown = sortUnique(new Set([...sidsOf([...own, ...come]), ...found.filter((sid) => !logged.has(sid))]));
  const named = leading ? keptBy(leading) : [];
  const kept = named.filter((sid) => !logged.has(sid) && !isServerGone(sid, about));
  const following = sortUnique(new Set([...shown, ...kept]));
  // Whoever has no vote may follow a leader that has lost its quorum.
  const heard = following.filter((sid) => !about.lists.lacks(sid));
  const isShown = leading !== undefined || (led !== null && heard.length > 1 && hasQuorum(about, [led, ...heard]));
  const known = new Set([...current.map(({ sid }) => sid), ...answers.flatMap(({ sid }) => sid ?? []), ...quiet]);
  // Whoever answers that it leads has a quorum: before that it does not serve.
  const given = current.length === 0 ? answers : currentResponses(about);
  const told = given.find(({ mode }) => mode === "leader")?.sid ?? given.find((one) => one.leader)?.leader ?? null;
  // What servers answer is newer than the log of a leader alone.
  const isAlone = isShown && shown.length === 0 && given.length > 0 && !isLosing(leading, about);
  // Which of them that is, the host may not tell.
  if ((!isShown || isAlone) && (told !== null || (current.length > 0 && given.length > 0))) {
    const others = given.flatMap(({ sid, mode }) => (mode === "follower" || mode === "observer" ? (sid ?? []) : []));
    const away = members.sids.filter((sid) => sid !== told && !others.includes(sid));
    const missing = away.filter((sid) => current.some((log) => log.sid === sid));
    return {
      leader: told,
      elected: null,
      isSeen: true,
      following: sortUnique(others),
      missing: told === null ? [] : missing,
      missingSince: sinceOf(missing, about),
      unlogged: away.filter((sid) => !missing.includes(sid)),
    };
  }
  const missing = sidsOf(current).filter((sid) => sid !== led && !following.includes(sid) && members.has(sid));
  return {
    leader: isShown ? led : null,
    elected: isShown ? null : electedOf(current, about),
    // Some logs tell of a quorum and name nobody in it.
    isSeen: isShown && (following.length > 0 || named.length === 0) && !isLosing(leading, about),
    following,
    missing: isShown ? missing : [],
    missingSince: isShown ? sinceOf(missing, about) : null,
    unlogged: sortUnique(new Set([...members.sids, ...kept].filter((sid) => !known.has(sid)))),
  };
}

/** Those that came to a leader and have not left it, by its own log. */
function keptBy({ sid, service }: ServerLog): number[] {
  const { present, synchronised, departed, terms } = service;
  const all = new Set([...present, ...synchronised, ...(terms.at(-1)?.sids ?? [])]);
  return [...all].filter((one) => one !== sid && !departed.has(one));
}

/** Whether a leader has lost so many followers that it will have to give up, as far as its log goes. */
function isLosing(leading: ServerLog | undefined, about: Facts): boolean {
  const { present, departed } = leading?.service ?? {};
  if (!leading || !present || !departed || departed.size === 0) return false;
  return !hasQuorum(about, [leading.sid, ...present]);
}

/** Whether another log would say that it ended; the last that goes on shows itself that it did not. */
function isMissed(sid: number, current: readonly ServerLog[]): boolean {
  const others = current.filter((log) => log.sid !== sid);
  const untilMs = Math.max(...current.map(({ until }) => until));
  return (
    others.length === 0 ||
    others.some((log) => log.wouldMiss(sid)) ||
    current.some((log) => log.sid === sid && log.until === untilMs)
  );
}

/** Whether it is that one, and says itself that another one leads. */
function isNoLeader({ sid, state }: ServerLog, leader: number | null): boolean {
  return sid === leader && state === "FOLLOWING";
}

/** Whether its log ends with another leader, and it never came to this one; or this one lost it then. */
function isOfBefore({ sid, service, until }: ServerLog, leading: ServerLog): boolean {
  const { present, terms, departed } = leading.service;
  if (until <= (departed.get(sid)?.last.ms ?? Number.NEGATIVE_INFINITY)) return true;
  const isOther = service.leader !== null && service.leader !== leading.sid;
  return isOther && present.size > 0 && !present.has(sid) && until < (terms.at(-1)?.from.ms ?? 0);
}

function sinceOf(missing: readonly number[], about: Facts): string | null {
  const wasThere = (sid: number) => about.logs.some((log) => log.sid === sid && log.state !== undefined);
  const since = missing.map((sid) => (wasThere(sid) ? findServerAbsence(sid, about)?.since : undefined));
  const [first] = since.toSorted((a, b) => (a?.ms ?? 0) - (b?.ms ?? 0));
  return since.includes(undefined) ? null : (first?.at ?? null);
}

function electedOf(current: readonly ServerLog[], about: Facts): number | null {
  const up = current.filter(({ sid }) => !isServerGone(sid, about));
  const leaders = up.filter(({ state }) => state === "LEADING").sort((a, b) => b.foundMs - a.foundMs);
  // One whose log had ended by then is the leader that the others lost.
  const [leading, ...others] = leaders.filter(({ until }) => until >= (leaders[0]?.foundMs ?? 0));
  return leading && others.length === 0 && !up.some(({ looking }) => looking) ? leading.sid : null;
}

function hasQuorum({ members }: Facts, sids: readonly number[]): boolean {
  const { have, need } = members.supportOf(sids);
  return have >= need;
}

/**
 * Those of these servers that may serve without the others for all that is known: no log of theirs says that they do not,
 * and they would be a quorum; else none.
 */
export function serversPossiblyServingElsewhere(sids: readonly number[], about: Facts): number[] {
  const silent = sids.filter((sid) => !about.logs.some((log) => log.sid === sid && (log.looking || log.exit)));
  const ended = new Set(about.lives.filter(({ isOver }) => isOver).map(({ sid }) => sid));
  const perhaps = silent.filter((sid) => !ended.has(sid));
  return hasQuorum(about, perhaps) ? perhaps : [];
}
