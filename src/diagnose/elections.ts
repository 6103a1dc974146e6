/** Elections that elect nobody, and elections that come again and again. */

import type { ElectionSummary } from "../logs/model/election-summary.ts";
import { sidsOf, sortUnique } from "../trace/cluster/sids.ts";
import type { StateReason } from "../trace/format/events.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { findServersStalledByPeer } from "./analysis/stalled-election.ts";
import { findUnreachableCause } from "./connections.ts";
import { versionOf } from "./evidence/config/zoo-cfg.ts";
import { maxFragmentLines } from "./evidence/server-log/fragments.ts";
import { lookingDurationMs } from "./evidence/server-log/looking-period.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import type { StatusResponse } from "./evidence/status/status-response.ts";
import { type Facts, findingFromLogs, graceMs, singleOccurrence } from "./facts/facts.ts";
import {
  determineLeadership,
  isServerGone,
  lastLogs,
  responsesOfServingPeers,
  serversPossiblyServingElsewhere,
} from "./facts/leadership.ts";
import type { Finding } from "./model/finding.ts";
import type { MissingCause } from "./model/findings/replication.ts";
import { evidenceOf, type Occurrence } from "./model/occurrence.ts";
import { isKnownSid } from "./model/server-id.ts";
import { loopbackPattern } from "./places.ts";
import { idleLeaderFinding, leadsWithoutQuorum, leftOutFinding } from "./rules/election/left-out.ts";

/** More elections than this within that time, in ms, are too many. */
const manyElections = 3;
const withinMs = 600_000;
/** An election is over sooner than that, in ms, where nothing is wrong. */
const electionMs = 1000;
/** Servers that are started together find each other, and agree, sooner than that, in ms. */
const vainMs = 5000;
/** Longer than that a server that does not wait is not silent while it looks, in ms. */
const quietMs = 2000;

/** Who is left LOOKING at the end: without a quorum, or though there is a leader. */
export function stalledElectionFindings(about: Facts): Finding[] {
  const { endMs, members } = about;
  const current = lastLogs(about.logs);
  const [waiting, ...others] = findServersStalledByPeer(current, about);
  if (waiting) return [withoutQuorum([waiting, ...others], current, about)];
  const searching = current.filter((log) => log.looking && !log.exit && isToTheEnd(log, endMs));
  // Where there is a leader, who looks for one may find it any moment; where there is none, nobody is served.
  const forMs = ({ looking: own }: ServerLog) => (own ? lookingDurationMs(own) : 0);
  const looking = searching.filter((log) => forMs(log) >= graceMs);
  const voters = searching
    .filter((log) => forMs(log) >= (isNewlyStarted(log) ? vainMs : electionMs) || saysItIsUnled(log, about))
    .filter(({ sid }) => members.participants.includes(sid) || !isKnownSid(sid));
  // Who is no member may have followed one that looks now, and nobody calls it any more.
  const serving = current.filter(
    ({ sid, state }) => state !== "LOOKING" && !isServerGone(sid, about) && !about.lists.lacks(sid),
  );
  const leading = serving.filter(({ state }) => state === "LEADING");
  const shown = (leading.find(({ service }) => service.isDone) ?? leading[0])?.sid ?? leaderTold(searching, about);
  const isAnswered = responsesOfServingPeers(about).length > 0;
  const leader = shown ?? (isAnswered ? (determineLeadership(about).leader ?? undefined) : undefined);
  const isLed = leader !== undefined || isAnswered || serving.some(({ state }) => state === "FOLLOWING");
  if (isLed) {
    const idle = leader === undefined ? [] : leading.filter((log) => leadsWithoutQuorum(log, about));
    return [
      ...looking.map((log) => leftOutFinding(log, leader ?? null, about)),
      ...idle.map((log) => idleLeaderFinding(log, leader ?? null, endMs)),
    ];
  }
  const observers = looking.filter(({ sid }) => members.has(sid) && !members.participants.includes(sid));
  const strangers = looking.filter(({ sid }) => isVoteless(sid, about));
  const [first, ...rest] = [voters, observers, strangers].find(({ length }) => length > 0) ?? [];
  const found = first && withoutQuorum([first, ...rest], current, about);
  // A quorum that has only just come together may elect somebody yet.
  const isNew = found && isEnough(found) && togetherFor(searching, found.looking, about) < vainMs;
  return found && !isNew && !isJoined(found, current, about) ? [found] : [];
}

type NoQuorum = Extract<Finding, { kind: "no-quorum" }>;

function isEnough({ support }: NoQuorum): boolean {
  return support.have >= support.need;
}

/** Whether it was given from its start on, and ends before servers that start one by one are all there. */
function isNewlyStarted({ start, until, length = Number.POSITIVE_INFINITY }: ServerLog): boolean {
  return until - (start?.ms ?? Number.NEGATIVE_INFINITY) < graceMs && length > maxFragmentLines;
}

/** Whether those that have only just begun, and have had no time to look for others, are all that it takes. */
function isJoined({ looking }: NoQuorum, current: readonly ServerLog[], { members, endMs }: Facts): boolean {
  const isNew = ({ start, until, exit, isStarting }: ServerLog) =>
    !exit && endMs - until < graceMs && (isStarting || endMs - (start?.ms ?? Number.NEGATIVE_INFINITY) < graceMs);
  const { have, need } = members.supportOf([...looking, ...sidsOf(current.filter(isNew))]);
  return have >= need && current.some((log) => isNew(log) && !looking.includes(log.sid));
}

/** For how long these were a quorum, in ms: since the last of them that it takes came, by its own log or by those that hear it. */
function togetherFor(searching: readonly ServerLog[], sids: readonly number[], { members }: Facts): number {
  const cameAt = (sid: number) =>
    searching.find((log) => log.sid === sid)?.looking?.since.ms ??
    Math.min(...searching.flatMap(({ looking }) => looking?.heard.get(sid) ?? []));
  const times = sortUnique(sids.map(cameAt));
  const until = Math.max(...searching.map((log) => log.until));
  const full = times.find((ms) => {
    const { have, need } = members.supportOf(sids.filter((sid) => cameAt(sid) <= ms));
    return have >= need;
  });
  return until - (full ?? until);
}

/** Whether a server was asked, too, and did not serve: then a log that ends early shows why. */
function saysItIsUnled({ sid, unreachable }: ServerLog, { answers, logs }: Facts): boolean {
  const isOwn = (asked: number | undefined) => asked === sid || (asked === undefined && logs.length === 1);
  const isIdle = ({ mode }: StatusResponse) => mode === "not-serving" || mode === "unready";
  return unreachable.size > 0 && answers.some((answer) => isIdle(answer) && isOwn(answer.sid));
}

function withoutQuorum(
  voters: readonly [ServerLog, ...ServerLog[]],
  current: readonly ServerLog[],
  about: Facts,
): NoQuorum {
  const { members } = about;
  const sids = presentOf(voters, about);
  const looking = sids.length === 0 ? sortUnique(sidsOf(voters)) : sids;
  const missing = members.participants
    .filter((sid) => !sids.includes(sid))
    // Who hears one of them there has them on its own machine, or what forwards to them.
    .map((sid) => ({
      sid,
      why: sids.length === 1 && isLocal(sid, voters) ? "local" : whyMissing(sid, voters, current),
    }));
  const support = members.supportOf(sids);
  // Who leads without a quorum has found nobody either.
  const seen = voters.flatMap(({ looking, longest }) => {
    const own = looking ?? longest;
    return own ? [singleOccurrence(own.since)] : [];
  });
  const waits = voters.flatMap(({ looking: own }) => (own?.timeouts ? [singleOccurrence(own.timeouts.last)] : []));
  const refused = refusedIn(voters, missing);
  const until = Math.max(...voters.map((log) => log.until));
  const ms = until - Math.min(...seen.map((one) => one.first.ms ?? until));
  const perhaps = serversPossiblyServingElsewhere(
    missing.map(({ sid }) => sid),
    about,
  );
  const strangers = sortUnique(sidsOf(current.filter((log) => !log.exit && isVoteless(log.sid, about))));
  const unlisted = about.lists.outsiders.filter(({ sid }) => strangers.includes(sid));
  const isStatic = unlisted.some(({ version }) => version === 0n);
  const voteless = strangers.length === 0 ? {} : { voteless: { sids: strangers, isStatic } };
  const detail = { kind: "no-quorum", looking, missing, support, ms, perhaps, ...voteless } as const;
  const finding = findingFromLogs("error", looking, [...refused, ...waits, ...seen], detail);
  // One line is enough for all of them; it came long before.
  const said = unlisted.slice(0, 1).map(({ record }) => evidenceOf(record));
  const evidence = [...finding.evidence.slice(0, 2), ...said, ...finding.evidence.slice(2)].slice(0, 4);
  return { ...finding, evidence, count: refused.reduce((sum, { count }) => sum + count, 0) || finding.count };
}

/** Whether a server runs that is no member: by its leader, or by a list that changes while they run. */
function isVoteless(sid: number, { members, lists, configs }: Facts): boolean {
  if (!isKnownSid(sid) || members.has(sid)) return false;
  return (
    lists.lacks(sid) || configs.some((one) => versionOf(one) > 0n && one.servers.size > 0 && !one.servers.has(sid))
  );
}

/** Whether a log says who looks at the end of all: one that ends while others go on was cut, or is of a server that died. */
function isToTheEnd({ until, looking }: ServerLog, endMs: number): boolean {
  // A server that looks says nothing while it waits, and its next wait is twice as long as the last.
  return endMs - until <= 2 * (looking?.longestWaitMs ?? 0) + quietMs;
}

/**
 * Connections to those that are missing which could not be opened, or were not answered: one of each server first, then the
 * others.
 */
function refusedIn(voters: readonly ServerLog[], missing: NoQuorum["missing"]): Occurrence[] {
  const all = voters.map(({ unreachable, looking }) =>
    missing.flatMap(
      ({ sid, why }) => unreachable.get(sid)?.seen ?? (why === "mute" ? looking?.dropped.get(sid) : undefined) ?? [],
    ),
  );
  return [...all.flatMap((seen) => seen.slice(0, 1)), ...all.flatMap((seen) => seen.slice(1))];
}

/** Those that look, and the voters that they hear: of these the logs may be missing. */
function presentOf(looking: readonly ServerLog[], { members }: Facts): number[] {
  const heard = looking.flatMap((log) =>
    [...(log.looking ?? log).heard.keys()].filter((peer) => !log.unreachable.has(peer)),
  );
  const present = new Set([...looking.map(({ sid }) => sid), ...heard]);
  return members.participants.filter((sid) => present.has(sid));
}

/** The leader of which those hear that look for one; some may not know yet that it is gone, or looks itself. */
function leaderTold(looking: readonly ServerLog[], about: Facts): number | undefined {
  const leads = (sid: number) => !isServerGone(sid, about) && !looking.some((log) => log.sid === sid);
  return looking.flatMap(({ toldLeader }) => toldLeader ?? []).find(leads);
}

/** Whether it is called on the machine of those that look, and refused there. */
function isLocal(sid: number, looking: readonly ServerLog[]): boolean {
  // Whoever has heard it there has nothing in between that is to be started.
  if (looking.some(({ heard }) => heard.has(sid))) return false;
  const calls = looking.flatMap(({ unreachable }) => unreachable.get(sid) ?? []);
  return calls.length > 0 && calls.every(({ cause, address }) => cause === "refused" && loopbackPattern.test(address));
}

function whyMissing(sid: number, looking: readonly ServerLog[], logs: readonly ServerLog[]): MissingCause {
  if (logs.some((log) => log.sid === sid && log.exit)) return "exited";
  const isMute = looking.some(({ looking: own }) => own?.dropped.has(sid));
  return findUnreachableCause(sid, looking) ?? (isMute ? "mute" : hearsThem(sid, looking, logs) ? "unheard" : "silent");
}

/** Whether it had a word of one that looks, which has gone on since and had no answer. */
function hearsThem(sid: number, looking: readonly ServerLog[], logs: readonly ServerLog[]): boolean {
  const own = logs.find((log) => log.sid === sid);
  return looking.some((log) => {
    const { first = Number.POSITIVE_INFINITY, last = 0 } = own?.heard.get(log.sid) ?? {};
    const sinceMs = log.looking?.since.ms ?? first;
    return last >= sinceMs && log.until - Math.max(first, sinceMs) >= graceMs;
  });
}

/** The most elections within ten minutes, where those are too many. Who merely starts, or joins a leader, counts not. */
export function repeatedElectionFindings({ elections, logs }: Facts): Finding[] {
  const again = elections.filter(isReelection).sort((a, b) => a.start.ms - b.start.ms);
  const most = densest(again);
  const [first, last] = [most[0], most.at(-1)];
  if (most.length <= manyElections || !first || !last) return [];
  const reasons = most.flatMap(({ looking }) => looking.map(({ reason }) => reason).filter(isLoss)[0] ?? []);
  const triggers = groupBy(reasons, String).map((group) => ({ reason: group[0], times: group.length }));
  const slowDisks = logs.filter(({ service }) => service.slowDisk).map(({ sid }) => sid);
  const seen = most.map(({ start, looking }) =>
    singleOccurrence({
      file: start.file,
      line: start.line,
      at: start.at,
      ms: start.ms,
      text: `LOOKING: ${looking.map(({ sid }) => sid).join(", ")}`,
    }),
  );
  return [
    findingFromLogs("error", sortUnique(most.flatMap(({ looking }) => looking.map(({ sid }) => sid))), seen, {
      kind: "repeated-elections",
      elections: most.length,
      withinMs: last.start.ms - first.start.ms,
      triggers: triggers.sort((a, b) => b.times - a.times),
      slowDisks,
    }),
  ];
}

/** The most of them that began within that time; of equals the first. */
function densest(inOrder: readonly ElectionSummary[]): ElectionSummary[] {
  let [from, to, next] = [0, 0, 0];
  for (const [at, { start }] of inOrder.entries()) {
    while ((inOrder[next]?.start.ms ?? Number.POSITIVE_INFINITY) - start.ms <= withinMs) next++;
    if (next - at > to - from) [from, to] = [at, next];
  }
  return inOrder.slice(from, to);
}

function isLoss(reason: StateReason): boolean {
  return reason !== "start" && reason !== "restart" && reason !== "heard";
}

/** Whether a leader was lost, and another had to be elected. */
export function isReelection({ looking, outcome }: ElectionSummary): boolean {
  return outcome.kind !== "joined" && looking.some(({ reason }) => isLoss(reason));
}
