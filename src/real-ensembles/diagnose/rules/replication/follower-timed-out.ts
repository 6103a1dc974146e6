import { sortUnique } from "../../../../core/lists.ts";
import { outOfOrderMs } from "../../../logs/server-states/timed-record.ts";
import type { Rule } from "../../engine/rule.ts";
import { isFragment, type ServerLog } from "../../evidence/server-log/summary.ts";
import { type Facts, findingFromLogs, partitionWindowMs } from "../../facts/facts.ts";
import { type FindingOf, includesAny } from "../../model/finding.ts";
import type { Occurrence } from "../../model/occurrence.ts";

export const followerSilentRule: Rule<"follower-silent"> = {
  kind: "follower-silent",
  summary:
    "A leader stopped hearing from a follower, but kept its quorum. The follower was paused, lost its network " +
    "connection, or did not acknowledge writes. The finding is usually a warning. It is an error if the follower " +
    "timed out while it was still synchronizing with the leader.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "observed",
  rank: "symptom",
  endsBy: ["service"],
  // The next synchronization may take as long.
  onceOver: () => "warning",
  check: (facts) => facts.logs.flatMap((log) => findSilentFollowers(log, facts)),
  servers: { recovered: ({ followers }) => followers },
  causedBy: [
    {
      anyOf: ["paused", "slow-disk"],
      because: "The follower was paused, or waited for its disk.",
      when: (effect, cause) => effect.followers.length === 0 || includesAny(cause.sids, effect.followers),
    },
  ],
};

function findSilentFollowers(log: ServerLog, { logs, states }: Facts): FindingOf<"follower-silent">[] {
  const { sid, roles } = log;
  const { timeouts, dropped } = roles.followers;
  const { quorumLost, neverSynchronised } = roles.asLeader;
  // An excerpt may not show why connections closed. Assume that followers that left together have timed out.
  const ended = isFragment(log) && logs.length === 1 ? dropped.lostTogether : new Map<string, Occurrence>();
  const [closed] = ended.values();
  const nobody = new Set<number>();
  const silent = timeouts ?? (closed && { ...closed, followers: nobody, loading: nobody, late: false });
  if (!silent || quorumLost || neverSynchronised) return [];
  const hosts = [...new Set([...dropped.timedOutHosts, ...ended.keys()])];
  const known = hosts.flatMap((host) => roles.followers.sidAt(host) ?? []);
  const followers = sortUnique([...silent.followers, ...known]);
  const timedOutOnLeader = (follower: number) =>
    logs.some(({ sid: other, roles: { asFollower } }) => {
      const { leaderTimeouts } = asFollower;
      const isSame = other === follower && leaderTimeouts?.leader === sid;
      return isSame && Math.abs((leaderTimeouts.last.ms ?? 0) - (silent.last.ms ?? 0)) < partitionWindowMs;
    });
  const failsToFollow = (follower: number) =>
    logs.some((other) => other.sid === follower && other.roles.asFollower.failures > 0);
  const hasOutdatedLog = (follower: number) => {
    const contactMs = log.peers.heard.get(follower)?.last ?? Number.NEGATIVE_INFINITY;
    return logs.every((other) => other.sid !== follower || other.until + outOfOrderMs < contactMs);
  };
  // A log at level WARN does not show that a follower has just connected. Nor does one that begins afterwards.
  const coveredMs = (silent.last.ms ?? 0) - (log.first.ms ?? 0);
  const showsConnects = log.logsState && (log.hasElectionStart || coveredMs > partitionWindowMs);
  const wasLoading = (follower: number): boolean | undefined => {
    const timeout = states.timeouts.findLast((one) => one.by === sid && one.follower === follower);
    const shown =
      timeout && !hasOutdatedLog(follower) ? states.wasSynchronizingAt(follower, timeout.evidence.ms) : undefined;
    if (shown !== undefined) return shown;
    const wasKnown = (log.peers.heard.get(follower)?.first ?? Number.POSITIVE_INFINITY) < (silent.last.ms ?? 0);
    if (!silent.loading.has(follower)) return showsConnects || wasKnown ? false : undefined;
    // At level INFO, a leader does not log that a follower is in sync. Only the follower's own failure shows it.
    return failsToFollow(follower) ? true : undefined;
  };
  const unidentifiedHosts = hosts.filter((host) => roles.followers.sidAt(host) === undefined);
  const isLoading = unidentifiedHosts.length === 0 && followers.every(wasLoading);
  const others = [...ended]
    .filter(([, { first }]) => first.line !== silent.first.line)
    // `silent` has counted the timeouts.
    .map(([host, seen]) => (timeouts && dropped.timedOutHosts.includes(host) ? { ...seen, count: 0 } : seen));
  const loading = isLoading && followers.length > 0;
  const mayBeLoading =
    followers.length > 0 ? followers.some((follower) => wasLoading(follower) !== false) : !showsConnects && !closed;
  const isLimitUnknown = !isLoading && !silent.late && mayBeLoading;
  return [
    findingFromLogs(loading ? "error" : "warning", [sid], [silent, ...others], {
      kind: "follower-silent",
      followers,
      hosts: unidentifiedHosts,
      ended: closed !== undefined,
      late: silent.late,
      ...(loading && { loading }),
      ...(isLimitUnknown && { isLimitUnknown }),
      mutual: followers.length > 0 && followers.every(timedOutOnLeader),
    }),
  ];
}
