/** Servers that have no part in an ensemble which has a leader, and why. */

import { defaultTiming } from "../../../scenario/model/defaults.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sids.ts";
import { lookingDurationMs } from "../../evidence/server-log/looking-period.ts";
import type { ServerLog } from "../../evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, graceMs, singleOccurrence } from "../../facts/facts.ts";
import { determineLeadership, responsesOfServingPeers } from "../../facts/leadership.ts";
import type { Finding } from "../../model/finding.ts";
import type { LeftOutCause } from "../../model/findings/replication.ts";
import { evidenceOf } from "../../model/occurrence.ts";

export function leftOutFinding(log: ServerLog, leader: number | null, about: Facts): Finding {
  const since = log.looking?.since ?? log.first;
  const removed = about.lists.outsiders.filter(({ sid }) => log.unreachable.has(sid));
  const removals = removed.map(({ record }) => evidenceOf(record));
  const answers = responsesOfServingPeers(about).map(({ evidence }) => evidence);
  const lines = [log.looking?.timeouts?.last, since, ...removals, ...answers];
  const seen = lines.flatMap((line) => (line ? [singleOccurrence(line)] : []));
  const why: LeftOutCause | undefined =
    removed.length > 0
      ? { is: "old-list", removed: sortUnique(sidsOf(removed)) }
      : (byVotes(log, leader, about) ?? byWait(log, leader, about));
  const ms = log.looking ? lookingDurationMs(log.looking) : 0;
  return findingFromLogs("error", [log.sid], seen, { kind: "left-out", leader, ms, why: why ?? null });
}

/** Whether it was elected and has had no quorum since, while another one leads with one; a log may end before it has. */
export function leadsWithoutQuorum({ sid, service, foundMs, until, last }: ServerLog, about: Facts): boolean {
  const { leader, isSeen } = determineLeadership(about);
  // That it led all along only its followers show, where its log begins later.
  if (service.isDone || !isSeen || leader === sid || !Number.isFinite(foundMs)) return false;
  const terms = about.logs.flatMap((log) => (log.sid === leader ? (log.service.terms.at(-1)?.from.ms ?? []) : []));
  const isOfSame = (log: ServerLog) => log.until === about.endMs && log.last.file === last.file;
  return (about.logs.some(isOfSame) ? about.endMs : until) - Math.max(foundMs, ...terms) >= graceMs;
}

export function idleLeaderFinding({ sid, last, foundMs }: ServerLog, leader: number | null, endMs: number): Finding {
  return findingFromLogs("error", [sid], [singleOccurrence(last)], {
    kind: "left-out",
    leader,
    ms: endMs - foundMs,
    why: { is: "leads" },
  });
}

/**
 * Why a server cannot join a leader that it hears: those that have this one cannot be counted together, since each says another
 * round; or they are too few, and others look for a leader, too.
 */
function byVotes(
  { sid: own, looking }: ServerLog,
  leader: number | null,
  { members }: Facts,
): LeftOutCause | undefined {
  if (!looking || leader === null) return undefined;
  const led = [...looking.found].filter(([, one]) => one.leader === leader);
  const rounds = led.map(([sid, { round }]) => ({ sid, round })).sort((a, b) => a.sid - b.sid);
  const sids = sidsOf(rounds);
  const { have, need, guessed } = members.supportOf(sids);
  if (have >= need) return new Set(rounds.map(({ round }) => round)).size > 1 ? { is: "rounds", rounds } : undefined;
  const isContested = [...looking.heard.keys()].some((sid) => !looking.found.has(sid));
  if (guessed || !isContested || !sids.includes(leader)) return undefined;
  const unheard = members.participants.filter((sid) => sid !== own && !looking.heard.has(sid));
  return { is: "few", followers: sids.filter((sid) => sid !== leader), unheard };
}

/** Whether it last asked the others before there was that leader, and waits. */
function byWait({ looking }: ServerLog, leader: number | null, { logs, endMs }: Facts): LeftOutCause | undefined {
  const ledMs = Math.max(...logs.flatMap((log) => (log.sid === leader ? log.foundMs : [])), Number.NEGATIVE_INFINITY);
  const askedMs = looking?.timeouts?.last.ms ?? ledMs;
  // Each wait is twice as long as the one before.
  const waitMs = Math.min(2 * (looking?.longestWaitMs ?? 0), defaultTiming.maxNotificationInterval);
  const isWaiting = askedMs < ledMs && askedMs + waitMs > endMs;
  return isWaiting ? { is: "waits", asksInMs: askedMs + waitMs - endMs } : undefined;
}
