/** What goes wrong after an election: leaders and followers that do not come together, or part again. */

import type { Support } from "../trace/cluster/quorum.ts";
import { sidsOf, sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { slowDiskFindings, unwrittenEpochFindings } from "./disk.ts";
import { isFragment } from "./evidence/server-log/fragments.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, partitionWindowMs } from "./facts/facts.ts";
import { determineLeadership } from "./facts/leadership.ts";
import type { Finding } from "./model/finding.ts";
import type { Occurrence } from "./model/occurrence.ts";
import { isKnownSid } from "./model/server-id.ts";
import { exceptionMessageOf, parseSyncedSids } from "./parse/java-errors.ts";
import { cannotFollowFindings, commonLeaderOf } from "./rules/replication/cannot-follow.ts";
import { blockedCommandFindings } from "./rules/status/command-blocked.ts";

/** @param silent who does not hear whom: a leader that does not hear its followers learns too late that it is one */
export function synchronizationFindings(about: Facts, silent: readonly Finding[]): Finding[] {
  const { logs, members } = about;
  const { need: votes, guessed } = members.supportOf([]);
  // With weights nobody knows how many servers are enough.
  const need = guessed === "weights" ? 0 : votes;
  return [
    ...logs.flatMap((log) => neverFindings(log, need, silent)),
    ...cannotFollowFindings(about),
    ...partings(about, need),
    ...logs.flatMap((log) => silentFollowers(log, logs)),
    ...restlessFollowers(logs),
    ...slowDiskFindings(logs),
    ...rarer(about),
    ...blockedCommandFindings(about),
    ...unwrittenEpochFindings(about),
  ];
}

function neverFindings({ sid, service }: ServerLog, need: number, silent: readonly Finding[]): Finding[] {
  const { neverSynchronised: never } = service;
  if (!never) return [];
  const deaf = silent.flatMap((one) => (one.kind === "one-way" ? deafTo(sid, one.sids, one.peer) : []));
  const synced = parseSyncedSids(never.reason);
  // Whom it names is synchronised; those that came besides were too slow.
  const late = never.came.filter((one) => one !== sid && !synced?.includes(one));
  const [to] = never.deserters.values();
  const deserted = to === undefined ? {} : { deserted: { by: sortUnique(never.deserters.keys()), to } };
  return [
    findingFromLogs("error", [sid], [never], { kind: "never-synchronised", synced, need, deaf, late, ...deserted }),
  ];
}

/** Of two that do not hear each other both are among the first. */
function deafTo(sid: number, sids: readonly number[], peer: number): number[] {
  if (sids[0] === sid) return [peer];
  return sids.slice(0, 1).filter(() => sids.includes(sid));
}

/** Leaders and followers that lost each other, as one finding where each side kept some of the servers. */
function partings(about: Facts, need: number): Finding[] {
  const { logs, members } = about;
  const lost = logs.flatMap(({ sid, service }) => (service.quorumLost ? [{ sid, ...service.quorumLost }] : []));
  const silent = logs.flatMap(({ sid, service }): Silent[] =>
    service.leaderSilent ? [withLeader({ sid, ...service.leaderSilent }, lost)] : [],
  );
  const parted = lost.flatMap((one) => {
    const kept = parseSyncedSids(one.reason) ?? [];
    const left = silent.filter(({ leader }) => leader === one.sid);
    const isNear = left.every(({ first }) => Math.abs((first.ms ?? 0) - (one.first.ms ?? 0)) < partitionWindowMs);
    // A leader that pauses loses all of them.
    const isParted = isKnownSid(one.sid) && kept.some((sid) => sid !== one.sid) && left.length > 0 && isNear;
    return isParted && left.every(({ sid }) => !kept.includes(sid)) ? [{ one, kept, left }] : [];
  });
  const apart = new Set<unknown>(parted.flatMap(({ one, left }) => [one, ...left]));
  return [
    ...parted.map(({ one, kept, left }) => {
      const others = sidsOf(left);
      const groups = [kept, others];
      const halved = groups.map((group) => members.supportOf(group)).every(lacks);
      const isLasting = halved && determineLeadership(about).leader === null;
      const detail = { kind: "partition", leader: one.sid, groups, halved } as const;
      return findingFromLogs(isLasting ? "error" : "warning", [...kept, ...others], [one, ...left], detail);
    }),
    ...silentLeaders(
      silent.filter((one) => !apart.has(one)),
      lost,
      about,
    ),
    ...lost
      .filter((one) => !apart.has(one))
      .map((one) => {
        const detail = { kind: "quorum-lost", synced: parseSyncedSids(one.reason), need, late: one.late } as const;
        return findingFromLogs("warning", [one.sid], [one], detail);
      }),
  ];
}

function lacks({ have, need, guessed }: Support): boolean {
  return have < need && !guessed;
}

interface Lost extends Occurrence {
  readonly sid: number;
  readonly reason: string;
}

interface Silent extends Occurrence {
  readonly sid: number;
  readonly leader: number | null;
}

function isNear({ last }: Occurrence, other: Occurrence): boolean {
  return Math.abs((last.ms ?? 0) - (other.last.ms ?? 0)) < partitionWindowMs;
}

/** Where the log of a follower does not say who led, that of the one that lost its quorum then does. */
function withLeader(one: Silent, lost: readonly Lost[]): Silent {
  const [only, ...others] = lost.filter(
    (other) => isKnownSid(other.sid) && other.sid !== one.sid && isNear(one, other),
  );
  return one.leader === null && only && others.length === 0 ? { ...one, leader: only.sid } : one;
}

/** With so few ticks for syncLimit servers are lost that are there. */
const fewTicks = 2;

function silentLeaders(silent: readonly Silent[], lost: readonly Lost[], { configs }: Facts): Finding[] {
  if (silent.length === 0) return [];
  const sids = silent.map(({ sid }) => sid);
  const leader = commonLeaderOf(silent);
  const isObserved = silent.every(({ last }) => /^Exception when observing/.test(last.text));
  const own = lost.filter((one) => one.sid === leader && silent.some((other) => isNear(one, other)));
  const isAlone = own.some(({ reason }) => parseSyncedSids(reason)?.every((sid) => sid === leader));
  const ticks = configs.flatMap(({ settings }) => settings.get("syncLimit") ?? []).map(({ value }) => Number(value))[0];
  const finding = findingFromLogs("warning", sids, [...silent, ...(isAlone ? own : [])], {
    kind: "leader-silent",
    leader,
    ...(isObserved && { observed: true as const }),
    ...(isAlone && { alone: true as const }),
    ...(ticks !== undefined && ticks > 0 && ticks <= fewTicks && { ticks }),
  });
  // All of them tell of the same losses.
  return [isAlone ? { ...finding, count: Math.max(...silent.map(({ count }) => count)) } : finding];
}

/** What a leader says that then lost its quorum, or never had one, is told with that. */
function silentFollowers(log: ServerLog, logs: readonly ServerLog[]): Finding[] {
  const { sid, service } = log;
  const { followerSilent, quorumLost, neverSynchronised, lost } = service;
  // In a whole log those that end are followed further.
  const ended = isFragment(log) ? lost.together : new Map<string, Occurrence>();
  const [closed] = ended.values();
  const nobody = new Set<number>();
  const silent = followerSilent ?? (closed && { ...closed, followers: nobody, loading: nobody, late: false });
  if (!silent || quorumLost || neverSynchronised) return [];
  const hosts = [...new Set([...lost.silent, ...ended.keys()])];
  const known = hosts.flatMap((host) => service.learnerAt(host) ?? []);
  const followers = sortUnique(new Set([...silent.followers, ...known]));
  const isDeaf = (follower: number) =>
    logs.some(({ sid: other, service: { leaderSilent } }) => {
      const isSame = other === follower && leaderSilent?.leader === sid;
      return isSame && Math.abs((leaderSilent.last.ms ?? 0) - (silent.last.ms ?? 0)) < partitionWindowMs;
    });
  // By its own log it may have had all data by then.
  const isWell = (follower: number) => logs.some(({ sid: other, service: own }) => other === follower && own.isDone);
  const strange = hosts.filter((host) => service.learnerAt(host) === undefined);
  const isLoading = strange.length === 0 && followers.every((one) => silent.loading.has(one) && !isWell(one));
  const others = [...ended.values()].filter(({ first }) => first.line !== silent.first.line);
  // By its own log it has not come to follow since.
  const isOut = isLoading && logs.some((other) => followers.includes(other.sid) && other.service.failures > 0);
  return [
    findingFromLogs(isOut ? "error" : "warning", [sid], [silent, ...others], {
      kind: "follower-silent",
      followers,
      hosts: strange,
      ended: closed !== undefined,
      late: silent.late,
      ...(isLoading && followers.length > 0 && { loading: true as const }),
      mutual: followers.length > 0 && followers.every(isDeaf),
    }),
  ];
}

/** So often nobody leaves a leader that stays by accident. */
const manyVisits = 3;

/** Followers that come to a leader again and again, by their own logs; where these are not there, by that of the leader. */
function restlessFollowers(logs: readonly ServerLog[]): Finding[] {
  return [...logs.flatMap(restlessVisitor), ...restlessByLeader(logs)];
}

function restlessVisitor({ sid, state, foundMs, until, service: { visits } }: ServerLog): Finding[] {
  const stays = state !== undefined && state !== "LOOKING" && until - foundMs > partitionWindowMs;
  if (!visits || visits.seen.count < manyVisits || stays) return [];
  const reason = /^Exception when /.test(visits.reason) ? "" : exceptionMessageOf(visits.reason);
  return [
    findingFromLogs("error", [visits.leader], [visits.seen], { kind: "follower-returns", follower: sid, reason }),
  ];
}

function restlessByLeader(logs: readonly ServerLog[]): Finding[] {
  const isLogged = (follower: number) => logs.some(({ sid }) => sid === follower);
  return logs.flatMap(({ sid, service }) =>
    [...service.restless].flatMap(([follower, seen]) =>
      isLogged(follower) ? [] : [findingFromLogs("warning", [sid], [seen], { kind: "follower-returns", follower })],
    ),
  );
}

function rarer({ tallies }: Facts): Finding[] {
  const ahead = tallies.of("learner-broken", "peer-exception").filter(({ cause }) => /ahead of the leader/.test(cause));
  const older = tallies.of("old-epoch");
  const plain = (["zxid-rollover", "voter-left"] as const).flatMap((kind) =>
    groupBy(tallies.of(kind), ({ sid }) => String(sid)).map((group) =>
      findingFromLogs("warning", [group[0].sid], group, { kind }),
    ),
  );
  const sidsOf = (all: readonly { sid: number }[]) => all.map(({ sid }) => sid);
  return [
    ...groupBy(ahead, ({ sid }) => String(sid)).map((group) =>
      findingFromLogs("error", sidsOf(group), group, {
        kind: "ahead-of-leader",
        reason: exceptionMessageOf(group[0].cause),
      }),
    ),
    ...groupBy(older, ({ sid }) => String(sid)).map((group) => {
      const reason = group[0].first.text;
      return findingFromLogs("error", sidsOf(group), group, {
        kind: "cannot-follow",
        leader: null,
        address: "",
        cause: "leader-older",
        newer: false,
        wildcard: false,
        observes: false,
        reason,
      });
    }),
    ...plain,
  ];
}
