/** Followers that do not get to the leader. */

import { sidsOf, sortUnique } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { findOwnServerLine, isOwnWildcard } from "../../evidence/config/zoo-cfg.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { isFragment } from "../../evidence/server-log/fragments.ts";
import type { ServerLog } from "../../evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, partitionWindowMs, singleOccurrence } from "../../facts/facts.ts";
import { serversListedOnHost } from "../../facts/hosts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { hasNewerDataThanLeader } from "../../lost-data.ts";
import type { Finding } from "../../model/finding.ts";
import type { FollowCause } from "../../model/findings/replication.ts";
import type { Occurrence } from "../../model/occurrence.ts";
import { isKnownSid } from "../../model/server-id.ts";
import { findAlternativeAddress } from "../../other-address.ts";
import { classifyDiskError, classifyFollowError, exceptionMessageOf, leaderHostOf } from "../../parse/java-errors.ts";

/** One failed attempt is a leader that was gone by then; what waits for it in vain, or comes again, is more. */
export function cannotFollowFindings(about: Facts): Finding[] {
  const { logs, data, configs, myids, tallies } = about;
  const failed = logs.flatMap((log) => [
    ...[...log.service.failedFollows].map(([cause, one]) => ({
      ...{ sid: log.sid, cause, ...one },
      // Somebody chose these lines; a leader that ends closes its connections.
      isSure: (isFragment(log) && cause !== "closed") || one.isBlocked,
    })),
    ...refusedIn(log),
  ]);
  const told = failed.filter(
    ({ cause, reason, seen, isSure }) =>
      classifyDiskError(reason) === undefined &&
      (isSure || seen.count >= 2 || cause === "read-timeout" || cause === "leader-older"),
  );
  return groupBy(told, ({ cause }) => cause).map((group) => {
    const [{ cause, reason, address: sought }] = group;
    const vain = cause === "unreachable" ? unreached(failed, about) : undefined;
    if (vain) return vain;
    const sids = group.map(({ sid }) => sid);
    const [called, ...others] = serversListedOnHost(leaderHostOf(reason), about);
    // Where it calls its leader says for sure who that is.
    const leader =
      called !== undefined && others.length === 0 ? called : (commonLeaderOf(group) ?? onlyLeader(logs, sids));
    const seen = group.map((one) => one.seen);
    const wildcards = configs.filter((config) => isOwnWildcard(config, myids, configs));
    const tried = tallies.of("leader-refused").filter(({ sid }) => sids.includes(sid));
    const address = leaderAddress(cause, reason, sought ?? addressOf(leader, tried, logs));
    const other = cause === "unreachable" ? findAlternativeAddress(address, sids, about) : undefined;
    const finding = findingFromLogs("error", sids, other ? [...seen, singleOccurrence(other.evidence)] : seen, {
      kind: "cannot-follow",
      ...{ leader, address },
      ...(other && { elsewhere: { name: other.name, address: other.address } }),
      cause,
      newer: sids.some((sid) => hasNewerDataThanLeader(sid, leader, data)),
      wildcard: wildcards.length > 0,
      observes: logs.every(({ sid, observes }) => observes || !sids.includes(sid)),
      // The line above an exception says nothing by itself.
      reason: /^Exception when /.test(reason) ? "" : exceptionMessageOf(reason),
    });
    // An address that is none is what a server cannot use.
    const lines =
      cause === "no-address" ? wildcards.flatMap((config) => findOwnServerLine(config, myids, configs) ?? []) : [];
    return { ...finding, evidence: [...finding.evidence, ...lines].slice(0, 4) };
  });
}

interface Failed {
  readonly sid: number;
  readonly cause: FollowCause;
  readonly seen: Occurrence;
  readonly reason: string;
  readonly leaders: ReadonlySet<number>;
}

/** Where whoever is elected cannot be reached it is none of these, but the way to all of them. */
function unreached(failed: readonly Failed[], about: Facts): Finding | undefined {
  const all = failed.filter(({ cause }) => cause === "unreachable");
  const deserted = sidsOf(about.logs.filter(({ service }) => service.neverSynchronised !== undefined));
  const elected = sortUnique(new Set([...all.flatMap(({ leaders }) => [...leaders]), ...deserted])).filter(isKnownSid);
  if (elected.length < 2 || determineLeadership(about).isSeen) return undefined;
  const sids = all.map(({ sid }) => sid);
  const tried = about.tallies.of("leader-refused").filter(({ sid }) => sids.includes(sid));
  const ports = new Set(tried.flatMap(({ args }) => /:(\d+)$/.exec(args["address"] ?? "")?.[1] ?? []));
  const detail = {
    ...({ leader: null, address: "", cause: "unreachable", newer: false, wildcard: false, observes: false } as const),
    reason: exceptionMessageOf(all[0]?.reason ?? ""),
    elected,
    ports: [...ports].map(Number),
  };
  const seen = all.map((one) => one.seen);
  return findingFromLogs("error", sids, seen, { kind: "cannot-follow", ...detail });
}

/** Of the addresses that were tried the one that is the leader's, by its host. */
function addressOf(leader: number | null, tried: readonly FailureCount[], logs: readonly ServerLog[]): string {
  const all = tried.map(({ args }) => args["address"] ?? "");
  const hostIn = (address: string) => address.replace(/[/:].*$/, "");
  const hosts = logs.flatMap(({ hosts: known }) => (leader === null ? [] : (known.get(leader) ?? []))).map(hostIn);
  return all.findLast((address) => hosts.includes(hostIn(address))) ?? all.at(-1) ?? "";
}

/** Where the leader was sought, as the exception says it, or the last attempt; a name that does not resolve alone. */
function leaderAddress(cause: FollowCause, reason: string, tried: string): string {
  const named = /Failed connect to (\S+:\d+)/.exec(reason)?.[1] ?? tried;
  if (cause === "unresolved") return named.replace(/[/:].*$/, "");
  return cause === "unreachable" ? named.replace(/^\//, "") : "";
}

/** Longer than that, in ms, no leader takes to open its port for followers. */
const openingMs = 2000;

/** Where a log ends before the attempts do, as what people paste often does. */
function refusedIn(log: ServerLog) {
  const { refused, leader, isDone } = log.service;
  if (!refused || refused.count < 2) return [];
  const triedMs = (refused.last.ms ?? 0) - (refused.first.ms ?? 0);
  const isTrying = (log.state === "FOLLOWING" || log.state === "OBSERVING") && !isDone && triedMs >= openingMs;
  if (!isFragment(log) && !(isTrying && log.until - (refused.last.ms ?? 0) < partitionWindowMs)) return [];
  const { reason, address } = refused;
  const cause = classifyFollowError(reason || "refused");
  const leaders = new Set<number>();
  return [{ sid: log.sid, cause, seen: refused, reason, leader, leaders, address, isSure: true }];
}

/** The one that leads by its own log, where those that fail to follow do not say whom. */
function onlyLeader(logs: readonly ServerLog[], followers: readonly number[]): number | null {
  const [leader, ...others] = sidsOf(logs.filter(({ sid, state }) => state === "LEADING" && !followers.includes(sid)));
  return leader !== undefined && isKnownSid(leader) && others.length === 0 ? leader : null;
}

/** The leader of all those of which it is known; null where there are several. */
export function commonLeaderOf(all: readonly { readonly leader: number | null }[]): number | null {
  const leaders = new Set(all.flatMap(({ leader }) => leader ?? []));
  const [leader = null] = leaders;
  return leaders.size === 1 ? leader : null;
}
