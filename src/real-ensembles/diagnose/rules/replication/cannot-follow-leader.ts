import { isWildcard } from "../../../../core/formats/hosts.ts";
import { groupBy, sidsOf, sortUnique } from "../../../../core/lists.ts";
import { isKnownSid } from "../../../logs/membership/member.ts";
import { hasWrongAddressFor, isAcrossPartition, leaderLossErrors } from "../../analysis/causes.ts";
import { commonLeaderOf } from "../../analysis/lost-leader.ts";
import type { Rule } from "../../engine/rule.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { isFragment, type ServerLog } from "../../evidence/server-log/summary.ts";
import type { ZxidTracker } from "../../evidence/server-log/zxid-tracker.ts";
import { findOwnServerLine } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { loggedOnSince } from "../../facts/history.ts";
import { serversListedOnHost, serversOnHost } from "../../facts/hosts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { listFailedConnections } from "../../facts/logs.ts";
import { durationMs, type Evidence, type FindingOf, includesAll, isAmong, sidsAndLeader } from "../../model/finding.ts";
import type { FollowCause } from "../../model/finding-types/replication.ts";
import type { Occurrence } from "../../model/occurrence.ts";
import { isWildcardAddress, portOf, resolvedIpv4Address } from "../../parse/addresses.ts";
import { classifyDiskError, classifyFollowError, exceptionMessageOf, leaderHostOf } from "../../parse/java-errors.ts";

export const cannotFollowRule: Rule<"cannot-follow"> = {
  kind: "cannot-follow",
  summary: "A server cannot follow the elected leader.",
  severities: ["error"],
  needs: ["server logs"],
  // Restarting a server for another problem could make the server with the higher epoch overwrite data.
  rank: ({ cause }) => (cause === "leader-older" ? "urgent" : "symptom"),
  tags: ["blocks-leading"],
  endsBy: ["service", "closing-status"],
  check: (facts) => [...findFailedFollows(facts), ...findOlderLeaderEpochs(facts)],
  basis: "observed",
  needsWholeLog: ({ cause, reason, count, sids, repeats }) => {
    if (repeats) return false;
    // One failure per follower is normal when a leader stops.
    const isSingle = reason === "" && count <= sids.length;
    return cause === "read-timeout" || cause === "closed" || isSingle;
  },
  needsOwnLog: ({ cause }) => cause !== "leader-older",
  servers: { involved: sidsAndLeader },
  enrich: explainRefusal,
  causedBy: [
    {
      kind: "no-quorum",
      because: "The supposed leader is still LOOKING, and does not hear this server.",
      when: (effect, cause) =>
        isAmong(effect.leader, cause.looking) &&
        cause.missing.some(({ sid, why }) => why === "unheard" && effect.sids.includes(sid)),
    },
    {
      kind: "partition",
      because: "The leader is on the other side of the partition.",
      when: (effect, cause) =>
        leaderLossErrors.has(effect.cause) &&
        effect.leader !== null &&
        isAcrossPartition({ sids: effect.sids, peers: [effect.leader] }, cause),
    },
    {
      kind: "members-differ",
      because: "The server has the wrong address for the leader.",
      when: (effect, cause) =>
        effect.cause === "unreachable" &&
        effect.leader !== null &&
        hasWrongAddressFor(effect.sids, [effect.leader], cause),
    },
    {
      kind: "never-synchronised",
      because: "The leader gave up because it had no quorum.",
      when: (effect, cause) => leaderLossErrors.has(effect.cause) && effect.leader === cause.sids[0],
    },
    {
      kind: "cannot-bind",
      because: "The leader cannot listen on its quorum port.",
      when: (effect, cause) =>
        cause.port === "quorum" && (effect.leader === null || cause.sids.includes(effect.leader)),
    },
    {
      kind: "firewalled",
      because: "The leader is behind a firewall.",
      when: (effect, cause) => effect.cause === "unreachable" && isLeaderBehindFirewall(effect.leader, cause),
    },
    {
      kind: "follower-silent",
      because: "The leader logs why it closed the connection.",
      when: (effect, cause) => leaderLossErrors.has(effect.cause) && wasDroppedByLeader(effect, cause),
    },
    {
      kind: "too-long",
      because: "The leader sends a packet that is too long.",
      when: (effect) => effect.cause === "too-long",
    },
    {
      kind: "unresolved",
      because: "The leader's name does not resolve for elections either.",
      when: (effect, cause) =>
        effect.cause === "unresolved" && isAmong(effect.leader, cause.peers) && includesAll(cause.sids, effect.sids),
    },
    {
      anyOf: ["process-down"],
      errorsOnly: true,
      because: "The leader exits each time it is elected.",
      when: (effect, cause, context) =>
        effect.cause === "closed" && isAmong(effect.leader ?? context.leader, cause.sids),
    },
    {
      kind: "open-files",
      because: "The leader cannot accept more connections.",
      when: (effect, cause, context) => isAmong(effect.leader ?? context.leader, cause.sids),
    },
  ],
};

/** Only a leader listens on its quorum port, so a refusal does not prove that the port is blocked. */
function explainRefusal(finding: FindingOf<"cannot-follow">, { logs, tallies }: Facts): FindingOf<"cannot-follow"> {
  const { cause, reason, sids, leader, elected = [leader], address, elsewhere, first, last } = finding;
  const attempts = tallies.of("leader-refused").filter(({ sid }) => sids.includes(sid));
  const errors = [reason, ...attempts.map((attempt) => attempt.cause)].join();
  const isDropped = /timed out|No ?route/i.test(errors) && !/refused/i.test(errors);
  if (cause !== "unreachable" || isDropped || elsewhere || isWildcardAddress(address)) return finding;
  const fromMs = first?.ms ?? Number.NaN;
  const toMs = last?.ms ?? Number.NaN;
  const leaderLogs = logs.filter(({ sid }) => elected.includes(sid));
  const wasLeading = ({ state, leaderFoundMs, until, roles }: ServerLog) =>
    (roles.asLeader.neverSynchronised?.last.ms ?? Number.NaN) >= fromMs ||
    (state === "LEADING" && leaderFoundMs + maxPortOpeningMs <= toMs && until >= fromMs);
  const hadSteppedDown = ({ looking, exit, until }: ServerLog) =>
    (exit?.ms ?? Number.NaN) <= fromMs || ((looking?.since.ms ?? Number.NaN) <= fromMs && until >= toMs);
  if (leaderLogs.some(wasLeading)) return { ...finding, refused: "leading" };
  const isShown = elected.length === 1 && leaderLogs.length > 0 && leaderLogs.every(hadSteppedDown);
  return { ...finding, refused: isShown ? "not-leading" : "unknown" };
}

function findOlderLeaderEpochs({ tallies }: Facts): FindingOf<"cannot-follow">[] {
  return groupBy(tallies.of("old-epoch"), ({ sid }) => String(sid)).map((group) =>
    findingFromLogs("error", [group[0].sid], group, {
      kind: "cannot-follow",
      leader: null,
      address: "",
      cause: "leader-older",
      newer: false,
      wildcard: false,
      observes: false,
      reason: group[0].first.text,
    }),
  );
}

function loggedHigherZxidThanLeader(
  sid: number,
  leader: number | null,
  data: ReadonlyMap<number, ZxidTracker>,
): boolean {
  if (leader === null) return false;
  const own = data.get(sid);
  const others = data.get(leader)?.lastZxid?.zxid ?? own?.candidateZxids.get(leader);
  return own?.lastZxid !== undefined && others !== undefined && own.lastZxid.zxid > others;
}

/** A follower that is loading a snapshot may take this long to notice that its leader is gone. */
const snapshotLoadMs = 600_000;

function wasDroppedByLeader(one: FindingOf<"cannot-follow">, other: FindingOf<"follower-silent">): boolean {
  const isOfLeader = one.leader === null || other.sids.includes(one.leader);
  const lasts = (one.last?.ms ?? 0) - (other.last?.ms ?? 0) < snapshotLoadMs;
  return other.loading === true && isOfLeader && lasts && includesAll(other.followers, one.sids);
}

/** Looks for a second IP address of the leader's name, in the logs and /etc/hosts files of the other servers. */
function findAlternativeAddress(
  triedAddress: string,
  sids: readonly number[],
  facts: Facts,
): { readonly name: string; readonly address: string; readonly evidence: Evidence } | undefined {
  const [, name, own] = resolvedIpv4Address.exec(triedAddress) ?? [];
  if (name === undefined) return undefined;
  const reported = facts.tallies
    .of("listens")
    .map(({ sid, args, last }) => ({ sid, at: args["address"] ?? "", evidence: last }));
  const calls = listFailedConnections(facts.logs).map(({ log, address, seen }) => ({
    sid: log.sid,
    at: address,
    evidence: seen.last,
  }));
  const logged = [...reported, ...calls].flatMap(({ sid, at, evidence }) => {
    const [, other, address = ""] = resolvedIpv4Address.exec(at) ?? [];
    return other === name && !sids.includes(sid) ? [{ address, evidence }] : [];
  });
  const listed = facts.hostEntries.filter(
    ({ host, names }) =>
      names.includes(name) && host !== undefined && !serversOnHost(host, facts).some((sid) => sids.includes(sid)),
  );
  const other = [...logged, ...listed].find(({ address }) => address !== own && !/^(?:127|0)\./.test(address));
  return other && { name, address: other.address, evidence: other.evidence };
}

function findFailedFollows(facts: Facts): FindingOf<"cannot-follow">[] {
  const { logs, data, configs, myids, tallies } = facts;
  const failed = logs.flatMap((log) => [
    ...[...log.roles.asFollower.failedFollows].map(([cause, one]) => ({
      sid: log.sid,
      cause,
      ...one,
      // Otherwise a follower must fail twice, because one error may just mean that the leader stopped.
      isSure: (isFragment(log) && cause !== "closed") || one.isBlocked,
    })),
    ...findOngoingAttempts(log, facts),
    ...findBrokenSyncs(log),
  ]);
  const reported = failed.filter(
    ({ cause, reason, seen, isSure }) =>
      classifyDiskError(reason) === undefined &&
      (isSure || seen.count >= 2 || cause === "read-timeout" || cause === "leader-older"),
  );
  return groupBy(reported, ({ cause }) => cause).map((group) => {
    const [{ cause, reason, address: sought }] = group;
    const failure = cause === "unreachable" ? findUnreachableLeaders(failed, facts) : undefined;
    if (failure) return failure;
    const sids = group.map(({ sid }) => sid);
    const leaderHost = leaderHostOf(reason);
    const [called, ...others] = leaderHost === undefined ? [] : serversListedOnHost(leaderHost, facts);
    const leader =
      called !== undefined && others.length === 0 ? called : (commonLeaderOf(group) ?? onlyLeader(logs, sids));
    const seen = group.map((one) => one.seen);
    const ownLines = configs.flatMap((config) => findOwnServerLine(config, myids, configs) ?? []);
    const wildcards = ownLines.filter(({ endpoints }) => endpoints.every(({ host }) => isWildcard(host)));
    const tried = tallies.of("leader-refused").filter(({ sid }) => sids.includes(sid));
    const address = leaderAddress(cause, reason, sought ?? findLeaderAddress(leader, tried, logs));
    const other = cause === "unreachable" ? findAlternativeAddress(address, sids, facts) : undefined;
    const finding = findingFromLogs("error", sids, other ? [...seen, singleOccurrence(other.evidence)] : seen, {
      kind: "cannot-follow",
      leader,
      address,
      ...(other && { elsewhere: { name: other.name, address: other.address } }),
      cause,
      ...(group.length === 1 && isSyncLoop(logs, group[0].seen) && { repeats: true as const }),
      newer: sids.some((sid) => loggedHigherZxidThanLeader(sid, leader, data)),
      wildcard: wildcards.length > 0,
      observes: logs.every(({ sid, observes }) => observes || !sids.includes(sid)),
      reason: /^Exception when /.test(reason) ? "" : exceptionMessageOf(reason),
    });
    // A `server.N` line with 0.0.0.0 is the likely reason why the follower has no address for its leader.
    const lines = cause === "no-address" ? wildcards.map(({ evidence }) => evidence) : [];
    return { ...finding, evidence: [...finding.evidence, ...lines].slice(0, 4) };
  });
}

interface FailedFollow {
  readonly sid: number;
  readonly cause: FollowCause;
  readonly seen: Occurrence;
  readonly reason: string;
  readonly leaders: ReadonlySet<number>;
}

function findUnreachableLeaders(failed: readonly FailedFollow[], facts: Facts): FindingOf<"cannot-follow"> | undefined {
  const all = failed.filter(({ cause }) => cause === "unreachable");
  const deserted = sidsOf(facts.logs.filter(({ roles }) => roles.asLeader.neverSynchronised !== undefined));
  const elected = sortUnique([...all.flatMap(({ leaders }) => [...leaders]), ...deserted]).filter(isKnownSid);
  if (elected.length < 2 || determineLeadership(facts).isSeen) return undefined;
  const sids = all.map(({ sid }) => sid);
  const tried = facts.tallies.of("leader-refused").filter(({ sid }) => sids.includes(sid));
  const ports = new Set(tried.flatMap(({ args }) => portOf(args["address"] ?? "") ?? []));
  const detail = {
    ...({ leader: null, address: "", cause: "unreachable", newer: false, wildcard: false, observes: false } as const),
    reason: exceptionMessageOf(all[0]?.reason ?? ""),
    elected,
    ports: [...ports].map(Number),
  };
  const seen = all.map((one) => one.seen);
  return findingFromLogs("error", sids, seen, { kind: "cannot-follow", ...detail });
}

function findLeaderAddress(leader: number | null, tried: readonly FailureCount[], logs: readonly ServerLog[]): string {
  const all = tried.map(({ args }) => args["address"] ?? "");
  const hostIn = (address: string) => address.replace(/[/:].*$/, "");
  const hosts = logs.flatMap(({ peers }) => (leader === null ? [] : (peers.hosts.get(leader) ?? []))).map(hostIn);
  return all.findLast((address) => hosts.includes(hostIn(address))) ?? all.at(-1) ?? "";
}

/** Returns `host:port` for a failed connection, the host for a failed name lookup, and otherwise "". */
function leaderAddress(cause: FollowCause, reason: string, tried: string): string {
  const named = /Failed connect to (\S+:\d+)/.exec(reason)?.[1] ?? tried;
  if (cause === "unresolved") return named.replace(/[/:].*$/, "");
  return cause === "unreachable" ? named.replace(/^\//, "") : "";
}

/** A newly elected leader may need this long to open its quorum port. */
const maxPortOpeningMs = 2000;

function findOngoingAttempts(log: ServerLog, facts: Facts) {
  const { leader, isSynchronised } = log.roles;
  const seen = log.roles.asFollower.failedLeaderConnections;
  if (!seen || seen.count < 2) return [];
  const isLong = durationMs(seen) >= maxPortOpeningMs;
  const isJoining = (log.state === "FOLLOWING" || log.state === "OBSERVING") && !isSynchronised;
  const isTrying = isJoining && isLong && !loggedOnSince(log.sid, seen.last.ms ?? 0, facts);
  const isReportedFromExcerpt =
    isFragment(log) && (isLong || facts.logs.every((one) => isFragment(one) && one.state !== "LEADING"));
  if (!isTrying && !isReportedFromExcerpt) return [];
  const { reason, address } = seen;
  const cause = classifyFollowError(reason || "refused");
  return [{ sid: log.sid, cause, seen, reason, leader, leaders: new Set<number>(), address, isSure: true }];
}

const minBrokenSyncs = 3;

/** Before 3.6, a server seems to be in sync as soon as it starts to copy a diff. Only the stack traces show otherwise. */
function findBrokenSyncs({ sid, roles, loops: { brokenSyncs: seen } }: ServerLog) {
  if (!seen || seen.count < minBrokenSyncs) return [];
  const reason = seen.exception ?? "";
  const cause = classifyFollowError(reason);
  if (roles.asFollower.failedFollows.has(cause)) return [];
  return [
    { sid, cause, seen, reason, leader: roles.leader, leaders: new Set<number>(), address: undefined, isSure: true },
  ];
}

function isSyncLoop(logs: readonly ServerLog[], { last }: Occurrence): boolean {
  return logs.some(({ loops: { brokenSyncs } }) => brokenSyncs?.last === last && brokenSyncs.count >= minBrokenSyncs);
}

function onlyLeader(logs: readonly ServerLog[], followers: readonly number[]): number | null {
  const [leader, ...others] = sidsOf(logs.filter(({ sid, state }) => state === "LEADING" && !followers.includes(sid)));
  return leader !== undefined && isKnownSid(leader) && others.length === 0 ? leader : null;
}

function isLeaderBehindFirewall(leader: number | null, { sids, callers }: FindingOf<"firewalled">): boolean {
  return callers.length > 0 && (leader === null || sids.includes(leader));
}
