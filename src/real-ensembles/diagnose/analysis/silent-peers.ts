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

function isDroppedRepeatedly(dropped: Occurrence | undefined): dropped is Occurrence {
  if (!dropped) return false;
  const apartMs = (dropped.last.ms ?? 0) - (dropped.first.ms ?? 0);
  return dropped.count >= minDropped || (dropped.count > 1 && apartMs >= graceMs);
}

/** Finds running peers whose votes did not reach a server. A link that fails again later gets a second finding. */
export function findSilentPeers(facts: Facts): Finding[] {
  // Of two servers that do not hear each other, the first one gets the finding.
  const logs = facts.logs.toSorted((a, b) => msOf(a.first) - msOf(b.first) || a.sid - b.sid);
  const unheard = logs.flatMap((log) => findUnheardPeers(log, facts));
  return splitIntoEpisodes(unheard).flatMap((episode) => {
    const pairs = describeSilences(episode, facts);
    const each = groupBy(pairs, (one) => `${one.kind} ${one.sids[0]} ${"mutual" in one && one.mutual}`).map(mergePeers);
    return [...findPartition(pairs, facts), ...each];
  });
}

/** An election in which the server of `log` did not hear `peer`. */
interface Unheard {
  readonly log: ServerLog;
  readonly looking: LookingPeriod;
  readonly peer: number;
  readonly silence: TimeSpan;
}

/** For each peer: the server's longest election, and the last one since in which the peer was silent. */
function findUnheardPeers(log: ServerLog, facts: Facts): Unheard[] {
  const longest = longerPeriod(log.longestLooking, log.looking);
  const later = longest === log.looking ? [] : [...log.laterLooking, log.looking];
  // A log never shows votes from observers.
  return facts.members.participants.flatMap((peer) => {
    const check = (looking: LookingPeriod | undefined): Unheard[] => {
      if (!looking || looking.hasUnknownSender || lookingDurationMs(looking) < graceMs) return [];
      const silence = findSilence(peer, log, looking, facts);
      return silence ? [{ log, looking, peer, silence }] : [];
    };
    return [...check(longest), ...later.flatMap(check).slice(-1)];
  });
}

/** Groups the elections that took place at about the same time. Each group keeps the order of `all`. */
function splitIntoEpisodes(all: readonly Unheard[]): Unheard[][] {
  const startOf = ({ looking }: Unheard) => msOf(looking.since);
  const episodeStarts: number[] = [];
  let endMs = Number.NEGATIVE_INFINITY;
  for (const one of all.toSorted((a, b) => startOf(a) - startOf(b))) {
    if (startOf(one) > endMs + partitionWindowMs) episodeStarts.push(startOf(one));
    endMs = Math.max(endMs, one.looking.until);
  }
  const episodes = groupBy(all, (one) => String(episodeStarts.findLast((ms) => ms <= startOf(one))));
  const isLatestOfLink = (one: Unheard, _at: number, episode: readonly Unheard[]) =>
    one === episode.findLast(({ log, peer }) => log === one.log && peer === one.peer);
  return episodes.map((episode) => episode.filter(isLatestOfLink));
}

/** Two groups of servers receive votes only from within their own group. */
function findPartition(pairs: readonly Silence[], facts: Facts): Finding[] {
  const mutual = pairs.filter((one) => one.kind === "one-way" && one.mutual);
  const isSilent = (a: number, b: number) => mutual.some(({ sids }) => sids.includes(a) && sids.includes(b));
  const sides: number[][] = [];
  for (const sid of sortUnique(mutual.flatMap(({ sids }) => sids))) {
    const own = sides.filter((side) => side.some((other) => !isSilent(sid, other)));
    for (const side of own) sides.splice(sides.indexOf(side), 1);
    sides.push([...own.flat(), sid]);
  }
  if (sides.length !== 2 || sides.some((side) => side.length < 2)) return [];
  const halved = sides.every((side) => facts.members.surelyLacksQuorum(side));
  const seen = mutual.flatMap(({ evidence }) => evidence.slice(0, 1).map(singleOccurrence));
  return [findingFromLogs("error", sides.flat(), seen, { kind: "partition", leader: null, groups: sides, halved })];
}

function mergePeers(group: readonly [Silence, ...Silence[]]): Silence {
  const [first] = group;
  if (group.length === 1) return first;
  const peers = sortUnique(group.flatMap((one) => one.peers));
  const sids = [...new Set(group.flatMap((one) => one.sids))];
  const evidence = group.flatMap((one) => one.evidence.slice(0, 1));
  const rest = first.evidence.slice(1);
  return {
    ...first,
    sids,
    peers,
    ...sumOccurrences(group),
    evidence: [...new Set([...evidence, ...rest])].slice(0, 4),
  };
}

type Silence = FindingOf<"one-way" | "wildcard-address">;

function describeSilences(pairs: readonly Unheard[], facts: Facts): Silence[] {
  const reported = new Set<string>();
  return pairs.flatMap(({ log, looking, peer, silence }): Silence[] => {
    const mutual = pairs.some((other) => other.log.sid === peer && other.peer === log.sid);
    if (mutual && reported.has(`${peer} ${log.sid}`)) return [];
    reported.add(`${log.sid} ${peer}`);
    if (isKnownBlocked(peer, log.sid, facts)) return [];
    const dropped = looking.droppedConnections.get(peer);
    if (isDroppedRepeatedly(dropped)) {
      const own = findWildcardLines(log.sid, facts);
      const detail = { kind: "wildcard-address", peer, peers: [peer], proven: own.length > 0 } as const;
      const finding = findingFromLogs("error", [log.sid], [dropped, ...own.map(singleOccurrence)], detail);
      return [{ ...finding, count: dropped.count }];
    }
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
    return [{ ...findingFromLogs("error", sids, [seen], detail), evidence: [seen.last] }];
  });
}

/** Returns the longest period in which a running peer sent no vote to a LOOKING server, if it is abnormally long. */
function findSilence(peer: number, log: ServerLog, looking: LookingPeriod, facts: Facts): TimeSpan | undefined {
  const silence = longestUptime(peer, longestSilence(looking, peer), facts);
  const { from, to } = silence;
  // A peer whose connections are repeatedly opened and dropped is assumed to be running.
  const isDropped = isDroppedRepeatedly(looking.droppedConnections.get(peer)) && !log.peers.unreachable.has(peer);
  if (peer === log.sid || to - from < graceMs) return undefined;
  const wasSending = facts.states.ranDuring(peer, silence, graceMs) && !hasSentNoVote(peer, silence, facts);
  if (!isDropped && !wasSending) return undefined;
  // A gap after the first vote may be normal, because the peer waits before it resends.
  const isBeforeFirstVote = (looking.firstVoteMs.get(peer) ?? to) >= to;
  // A LOOKING peer resends on its own timeout. A peer with a leader only answers, so our timeout matters too.
  const waitMs = Math.max(
    longestRetryMs(peer, facts),
    looking.peersThatHadLeader.has(peer) ? looking.longestWaitMs : 0,
  );
  return isBeforeFirstVote || to - from > waitMs + graceMs / 10 ? silence : undefined;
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
  // ZooKeeper doubles the timeout each time.
  const waits = own.flatMap(({ longestLooking, looking }) =>
    [longestLooking, looking].map((one) =>
      one ? Math.max(longestSendGapMs(one), one.timeouts ? 2 * one.longestWaitMs : lookingDurationMs(one)) : 0,
    ),
  );
  return own.length === 0 ? defaultTiming.maxNotificationInterval : Math.max(...waits);
}

/** A LOOKING server resends its vote only after a time without any message, so it may not have sent one. */
function hasSentNoVote(peer: number, span: TimeSpan, { logs, states }: Facts): boolean {
  const inner = withoutEdges(span);
  // Without its log, only the other servers show its votes.
  if (!states.sids.includes(peer)) return !logs.some((log) => log.peers.votes.hasVoteWithin(peer, inner));
  const change = states.changeAt(peer, inner.from);
  if (change?.state !== "looking" || states.changeAt(peer, inner.to) !== change) return false;
  return logs.some((log) => log.sid === peer && log.peers.votes.hasVoteWithin(peer, inner) === false);
}

/** When a link heals, the delayed votes of both directions arrive at about the same time. */
function withoutEdges({ from, to }: TimeSpan): TimeSpan {
  return { from, to: to - sameTimeoutMs };
}

function isHeardBy(peer: number, sid: number, span: TimeSpan, { logs }: Facts): boolean {
  return logs.some((log) => log.sid === peer && log.peers.votes.hasVoteWithin(sid, withoutEdges(span)));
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
