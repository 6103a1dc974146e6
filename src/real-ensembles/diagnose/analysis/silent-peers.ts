/**
 * Finds links that lose votes without an error. A peer is silent if a LOOKING server gets no vote from it for `graceMs`
 * or longer, although the peer is running and sending. Here, S1 is silent for S3:
 *
 *   Log of S3                                 Log of S1
 *   :25  LOOKING                              :26  LOOKING                      S1 runs,
 *   :25  Notification time out: 400 ms        :26  Notification: … n.sid:1      sends its vote,
 *        …                                    :26  Notification: … n.sid:3      and hears S3.
 *   :37  Notification time out: 12800 ms
 *   :44  Notification: … n.sid:1
 *
 * The silence lasts from :26, when S1 could first vote, until :44. Its finding depends on what else the logs show:
 *
 *   one-way            Nothing else, as above. If S1 does not hear S3 either, one `mutual` finding stands for both.
 *   wildcard-address   S3 keeps dropping its connection to S1, and S1 never calls back.
 *   partition          The mutual silences divide the servers into two groups. This finding comes on top of theirs.
 *   none               S1 logs that it cannot reach S3. That error has its own rule.
 */

import { isWildcard } from "../../../core/formats/hosts.ts";
import { groupBy, sortUnique } from "../../../core/lists.ts";
import { defaultTiming } from "../../../core/scenario/model/defaults.ts";
import { sameTimeoutMs } from "../../logs/server-states/server-states.ts";
import type { TimeSpan } from "../../logs/server-states/state-context.ts";
import type { RecordedState } from "../../logs/server-states/state-recorder.ts";
import {
  type LookingPeriod,
  longerPeriod,
  longestSendGapMs,
  longestSilence,
  lookingDurationMs,
} from "../evidence/server-log/periods.ts";
import type { ServerLog } from "../evidence/server-log/summary.ts";
import { findConfigOwner } from "../evidence/zoo-cfg.ts";
import { type Facts, findingFromLogs, graceMs, partitionWindowMs, singleOccurrence } from "../facts/facts.ts";
import type { Evidence, Finding, FindingOf } from "../model/finding.ts";
import { msOf, type Occurrence, sumOccurrences } from "../model/occurrence.ts";

/** One drop is normal: a server drops any connection that it opened to a higher id, and waits for a call back. */
export const minDropped = 3;

/** An election in which the server of `log` did not hear `peer`. */
interface Unheard {
  readonly log: ServerLog;
  readonly looking: LookingPeriod;
  readonly peer: number;
  readonly silence: TimeSpan;
}

type SilenceFinding = FindingOf<"one-way" | "wildcard-address">;

/** Each episode gets its own findings, so a link that fails again later is reported again. */
export function findSilentPeers(facts: Facts): Finding[] {
  // Of two servers that do not hear each other, the first one gets the finding.
  const logs = facts.logs.toSorted((a, b) => msOf(a.first) - msOf(b.first) || a.sid - b.sid);
  const unheard = logs.flatMap((log) => findUnheardPeers(log, facts));
  return splitIntoEpisodes(unheard).flatMap((episode) => {
    const perLink = describeLinks(episode, facts);
    const perServer = groupBy(perLink, keyOfServerAndKind).map(mergePeers);
    return [...findPartition(perLink, facts), ...perServer];
  });
}

/** For each peer: the server's longest election, and the last one since in which the peer was silent. */
function findUnheardPeers(log: ServerLog, facts: Facts): Unheard[] {
  const longest = longerPeriod(log.longestLooking, log.looking);
  const later = longest === log.looking ? [] : [...log.laterLooking, log.looking];
  // A log never shows votes from observers.
  const peers = facts.members.participants.filter((sid) => sid !== log.sid);
  return peers.flatMap((peer) => {
    const ifSilent = (looking: LookingPeriod | undefined): Unheard[] => {
      if (!looking || looking.hasUnknownSender || lookingDurationMs(looking) < graceMs) return [];
      const silence = findSilence(peer, log, looking, facts);
      return silence ? [{ log, looking, peer, silence }] : [];
    };
    return [...ifSilent(longest), ...later.flatMap(ifSilent).slice(-1)];
  });
}

/** Returns the longest time in one election without a vote from `peer`, unless that time has an ordinary reason. */
function findSilence(peer: number, log: ServerLog, looking: LookingPeriod, facts: Facts): TimeSpan | undefined {
  const silence = longestUptime(peer, longestSilence(looking, peer), facts);
  const silentMs = silence.to - silence.from;
  if (silentMs < graceMs) return undefined;

  const wasSending = facts.states.ranDuring(peer, silence, graceMs) && !hasSentNoVote(peer, silence, facts);
  // A peer whose connections are repeatedly opened and dropped is assumed to be running.
  const isDropped = isDroppedRepeatedly(looking.droppedConnections.get(peer)) && !log.peers.unreachable.has(peer);
  if (!wasSending && !isDropped) return undefined;

  // The first vote is due at once. A later gap may be normal, because the peer waits before it resends.
  const firstVoteMs = looking.firstVoteMs.get(peer);
  if (firstVoteMs === undefined || firstVoteMs >= silence.to) return silence;
  // A LOOKING peer resends on its own timeout. A peer with a leader only answers, so our timeout matters too.
  const ownWaitMs = looking.peersThatHadLeader.has(peer) ? looking.longestWaitMs : 0;
  const normalGapMs = Math.max(longestRetryMs(peer, facts), ownWaitMs);
  return silentMs > normalGapMs + graceMs / 10 ? silence : undefined;
}

function isDroppedRepeatedly(dropped: Occurrence | undefined): dropped is Occurrence {
  if (!dropped) return false;
  const apartMs = (dropped.last.ms ?? 0) - (dropped.first.ms ?? 0);
  return dropped.count >= minDropped || (dropped.count > 1 && apartMs >= graceMs);
}

/** The longest part of `span` in which the server had finished starting, and so could have sent a vote. */
function longestUptime(sid: number, span: TimeSpan, { states }: Facts): TimeSpan {
  if (!states.sids.includes(sid)) return span;
  const canVote = (state: RecordedState) => state !== "down" && state !== "starting" && state !== "unknown";
  let longest = { from: span.to, to: span.to };
  let from = canVote(states.stateAt(sid, span.from)) ? span.from : undefined;
  for (const { state, ms } of [...states.changesWithin(sid, span), { state: "down", ms: span.to } as const]) {
    if (from !== undefined && ms - from > longest.to - longest.from) longest = { from, to: ms };
    from = canVote(state) ? (from ?? ms) : undefined;
  }
  return longest;
}

/** Estimates the longest time that the server waits before resending its vote. */
function longestRetryMs(sid: number, { logs }: Facts): number {
  const own = logs.filter((log) => log.sid === sid);
  if (own.length === 0) return defaultTiming.maxNotificationInterval;
  const elections = own.flatMap(({ longestLooking, looking }) => [longestLooking, looking]);
  const waits = elections.map((election) => {
    if (!election) return 0;
    // ZooKeeper doubles the timeout each time.
    const nextWaitMs = election.timeouts ? 2 * election.longestWaitMs : lookingDurationMs(election);
    return Math.max(longestSendGapMs(election), nextWaitMs);
  });
  return Math.max(...waits);
}

/**
 * Whether the peer sent no vote during `span`. A LOOKING server resends its vote only after a time without
 * any message. It also sends each vote to itself, so its own log shows them.
 */
function hasSentNoVote(peer: number, span: TimeSpan, { logs, states }: Facts): boolean {
  const inner = withoutEnd(span);
  // Without its log, only the other servers show its votes.
  if (!states.sids.includes(peer)) return !logs.some((log) => log.peers.votes.hasVoteWithin(peer, inner));
  const change = states.changeAt(peer, inner.from);
  if (change?.state !== "looking" || states.changeAt(peer, inner.to) !== change) return false;
  return logs.some((log) => log.sid === peer && log.peers.votes.hasVoteWithin(peer, inner) === false);
}

/** When a link heals, the delayed votes of both directions arrive at about the same time. */
function withoutEnd({ from, to }: TimeSpan): TimeSpan {
  return { from, to: to - sameTimeoutMs };
}

/**
 * An episode is a group of elections that took place at about the same time. It keeps the order of `all`, and has only
 * the last election of each link.
 */
function splitIntoEpisodes(all: readonly Unheard[]): Unheard[][] {
  const startOf = ({ looking }: Unheard) => msOf(looking.since);
  const episodeStarts: number[] = [];
  let endMs = Number.NEGATIVE_INFINITY;
  for (const unheard of all.toSorted((a, b) => startOf(a) - startOf(b))) {
    if (startOf(unheard) > endMs + partitionWindowMs) episodeStarts.push(startOf(unheard));
    endMs = Math.max(endMs, unheard.looking.until);
  }
  const episodes = groupBy(all, (unheard) => String(episodeStarts.findLast((ms) => ms <= startOf(unheard))));
  const isLatestOfLink = (unheard: Unheard, _index: number, episode: readonly Unheard[]) =>
    unheard === episode.findLast(({ log, peer }) => log === unheard.log && peer === unheard.peer);
  return episodes.map((episode) => episode.filter(isLatestOfLink));
}

/** Makes one finding for each link, also if it is silent in both directions. */
function describeLinks(episode: readonly Unheard[], facts: Facts): SilenceFinding[] {
  const links: Unheard[] = [];
  for (const unheard of episode) if (!hasReverse(unheard, links)) links.push(unheard);
  return links
    .filter(({ log, peer }) => !isKnownBlocked(peer, log.sid, facts))
    .map((link) => describeMissingCallBack(link, facts) ?? describeOneWay(link, episode, facts));
}

/** Whether `others` show that the peer did not hear the server either. */
function hasReverse({ log, peer }: Unheard, others: readonly Unheard[]): boolean {
  return others.some((other) => other.log.sid === peer && other.peer === log.sid);
}

/** Undefined unless the server keeps dropping its connection to the peer. */
function describeMissingCallBack({ log, looking, peer }: Unheard, facts: Facts): SilenceFinding | undefined {
  const dropped = looking.droppedConnections.get(peer);
  if (!isDroppedRepeatedly(dropped)) return undefined;
  const configLines = findWildcardLines(log.sid, facts);
  const detail = { kind: "wildcard-address", peer, peers: [peer], proven: configLines.length > 0 } as const;
  const finding = findingFromLogs("error", [log.sid], [dropped, ...configLines.map(singleOccurrence)], detail);
  return { ...finding, count: dropped.count };
}

function describeOneWay(link: Unheard, episode: readonly Unheard[], facts: Facts): SilenceFinding {
  const { log, looking, peer, silence } = link;
  const mutual = hasReverse(link, episode);
  const seen = looking.timeouts ?? singleOccurrence(looking.since);
  const sids = mutual ? [log.sid, peer] : [log.sid];
  const detail = {
    kind: "one-way",
    peer,
    peers: [peer],
    mutual,
    silentMs: looking.firstVoteMs.has(peer) ? silence.to - silence.from : null,
    isHeard: isHeardBy(peer, log.sid, silence, facts),
    longestWaitMs: looking.longestWaitMs,
  } as const;
  // The last "Notification time out" line shows the longest wait.
  return { ...findingFromLogs("error", sids, [seen], detail), evidence: [seen.last] };
}

function isHeardBy(peer: number, sid: number, span: TimeSpan, { logs }: Facts): boolean {
  return logs.some((log) => log.sid === peer && log.peers.votes.hasVoteWithin(sid, withoutEnd(span)));
}

function isKnownBlocked(peer: number, sid: number, { logs }: Facts): boolean {
  return logs.some((log) => log.sid === peer && log.peers.unreachable.has(sid));
}

function findWildcardLines(sid: number, { configs, myids }: Facts): Evidence[] {
  return configs.flatMap((config) => {
    const own = config.servers.get(sid);
    if (!own || findConfigOwner(config, myids, configs) !== sid) return [];
    return own.endpoints.every(({ host }) => isWildcard(host)) ? [own.evidence] : [];
  });
}

function keyOfServerAndKind(finding: SilenceFinding): string {
  const isMutual = finding.kind === "one-way" && finding.mutual;
  return `${finding.kind} ${finding.sids[0]} ${isMutual}`;
}

/** Makes one finding for all peers that a server does not hear. It quotes one line for each peer first. */
function mergePeers(group: readonly [SilenceFinding, ...SilenceFinding[]]): SilenceFinding {
  const [first] = group;
  if (group.length === 1) return first;
  const peers = sortUnique(group.flatMap((finding) => finding.peers));
  const sids = [...new Set(group.flatMap((finding) => finding.sids))];
  const firstLines = group.flatMap(({ evidence }) => evidence.slice(0, 1));
  const evidence = [...new Set([...firstLines, ...first.evidence.slice(1)])].slice(0, 4);
  return { ...first, sids, peers, ...sumOccurrences(group), evidence };
}

/** Finds two groups, each of at least two servers, that receive votes only from within their own group. */
function findPartition(perLink: readonly SilenceFinding[], facts: Facts): Finding[] {
  const mutual = perLink.filter((finding) => finding.kind === "one-way" && finding.mutual);
  const isSilent = (a: number, b: number) => mutual.some(({ sids }) => sids.includes(a) && sids.includes(b));
  // Each server unites all the sides in which it has a link that is not silent.
  let sides: number[][] = [];
  for (const sid of sortUnique(mutual.flatMap(({ sids }) => sids))) {
    const reached = sides.filter((side) => side.some((other) => !isSilent(sid, other)));
    const unreached = sides.filter((side) => !reached.includes(side));
    sides = [...unreached, [...reached.flat(), sid]];
  }
  if (sides.length !== 2 || sides.some((side) => side.length < 2)) return [];
  const halved = sides.every((side) => facts.members.surelyLacksQuorum(side));
  const seen = mutual.flatMap(({ evidence }) => evidence.slice(0, 1).map(singleOccurrence));
  return [findingFromLogs("error", sides.flat(), seen, { kind: "partition", leader: null, groups: sides, halved })];
}
