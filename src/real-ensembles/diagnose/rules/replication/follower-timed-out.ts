import { sortUnique } from "../../../../core/lists.ts";
import { outOfOrderMs } from "../../../logs/server-states/timed-record.ts";
import type { Rule } from "../../engine/rule.ts";
import { isFragment, type ServerLog } from "../../evidence/server-log/summary.ts";
import { type Facts, findingFromLogs, partitionWindowMs } from "../../facts/facts.ts";
import { type FindingOf, includesAny } from "../../model/finding.ts";
import type { Occurrence } from "../../model/occurrence.ts";

export const followerSilentRule: Rule<"follower-silent"> = {
  kind: "follower-silent",
  summary: "A leader stopped hearing from a follower, but kept its quorum.",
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

/** The lines in which a leader gave up on followers. */
type Timeouts = NonNullable<ServerLog["roles"]["followers"]["timeouts"]>;

function findSilentFollowers(log: ServerLog, facts: Facts): FindingOf<"follower-silent">[] {
  const { asLeader, followers: tracker } = log.roles;
  if (asLeader.quorumLost || asLeader.neverSynchronised) return [];
  // An excerpt may not show why connections closed. Assume that followers that left together have timed out.
  const isOnlyExcerpt = isFragment(log) && facts.logs.length === 1;
  const closedByHost = isOnlyExcerpt ? tracker.dropped.lostTogether : new Map<string, Occurrence>();
  const timeouts = tracker.timeouts ?? assumeTimeout(closedByHost);
  if (!timeouts) return [];

  const hosts = [...new Set([...tracker.dropped.timedOutHosts, ...closedByHost.keys()])];
  const followers = sortUnique([...timeouts.followers, ...hosts.flatMap((host) => tracker.sidAt(host) ?? [])]);
  const unidentifiedHosts = hosts.filter((host) => tracker.sidAt(host) === undefined);
  const ended = closedByHost.size > 0;

  const wereLoading = followers.map((follower) => wasLoading(follower, timeouts, log, facts));
  const areAllLoading = unidentifiedHosts.length === 0 && wereLoading.every((answer) => answer === true);
  const mayBeLoading =
    followers.length > 0 ? wereLoading.some((answer) => answer !== false) : !showsConnects(log, timeouts) && !ended;
  const loading = areAllLoading && followers.length > 0;
  const isLimitUnknown = !areAllLoading && !timeouts.late && mayBeLoading;

  const lines = [timeouts, ...listOtherClosings(closedByHost, timeouts, log)];
  return [
    findingFromLogs(loading ? "error" : "warning", [log.sid], lines, {
      kind: "follower-silent",
      followers,
      hosts: unidentifiedHosts,
      ended,
      late: timeouts.late,
      ...(loading && { loading }),
      ...(isLimitUnknown && { isLimitUnknown }),
      mutual: followers.length > 0 && followers.every((follower) => timedOutOnLeader(follower, timeouts, log, facts)),
    }),
  ];
}

function assumeTimeout(closedByHost: ReadonlyMap<string, Occurrence>): Timeouts | undefined {
  const [firstClosed] = closedByHost.values();
  return firstClosed && { ...firstClosed, followers: new Set(), loading: new Set(), late: false };
}

/** A connection that `timeouts` has counted already is quoted, but not counted again. */
function listOtherClosings(
  closedByHost: ReadonlyMap<string, Occurrence>,
  timeouts: Timeouts,
  leaderLog: ServerLog,
): Occurrence[] {
  const tracker = leaderLog.roles.followers;
  const countedHosts = tracker.timeouts ? tracker.dropped.timedOutHosts : [];
  return [...closedByHost]
    .filter(([, { first }]) => first.line !== timeouts.first.line)
    .map(([host, closing]) => (countedHosts.includes(host) ? { ...closing, count: 0 } : closing));
}

/** Whether the follower was still copying the leader's data when it timed out. Undefined if no log shows that. */
function wasLoading(follower: number, timeouts: Timeouts, leaderLog: ServerLog, facts: Facts): boolean | undefined {
  const byOwnLog = wasLoadingByOwnLog(follower, leaderLog, facts);
  if (byOwnLog !== undefined) return byOwnLog;
  if (timeouts.loading.has(follower)) {
    // At level INFO, a leader does not log that a follower is in sync. Only the follower's own failure shows it.
    const failsToFollow = facts.logs.some(({ sid, roles }) => sid === follower && roles.asFollower.failures > 0);
    return failsToFollow ? true : undefined;
  }
  const firstContactMs = leaderLog.peers.heard.get(follower)?.first ?? Number.POSITIVE_INFINITY;
  const wasKnownBefore = firstContactMs < (timeouts.last.ms ?? 0);
  return showsConnects(leaderLog, timeouts) || wasKnownBefore ? false : undefined;
}

function wasLoadingByOwnLog(follower: number, leaderLog: ServerLog, { logs, states }: Facts): boolean | undefined {
  const timeout = states.timeouts.findLast((other) => other.by === leaderLog.sid && other.follower === follower);
  const lastContactMs = leaderLog.peers.heard.get(follower)?.last ?? Number.NEGATIVE_INFINITY;
  const isOutdated = logs.every(({ sid, until }) => sid !== follower || until + outOfOrderMs < lastContactMs);
  return timeout && !isOutdated ? states.wasSynchronizingAt(follower, timeout.evidence.ms) : undefined;
}

/** A log at level WARN does not show that a follower has just connected. Nor does one that begins afterwards. */
function showsConnects({ first, logsState, hasElectionStart }: ServerLog, timeouts: Timeouts): boolean {
  const coveredMs = (timeouts.last.ms ?? 0) - (first.ms ?? 0);
  return logsState && (hasElectionStart || coveredMs > partitionWindowMs);
}

/** Whether the follower also gave up on this leader, at about the same time. */
function timedOutOnLeader(follower: number, timeouts: Timeouts, leaderLog: ServerLog, { logs }: Facts): boolean {
  return logs.some(({ sid, roles }) => {
    const { leaderTimeouts } = roles.asFollower;
    if (sid !== follower || leaderTimeouts?.leader !== leaderLog.sid) return false;
    return Math.abs((leaderTimeouts.last.ms ?? 0) - (timeouts.last.ms ?? 0)) < partitionWindowMs;
  });
}
