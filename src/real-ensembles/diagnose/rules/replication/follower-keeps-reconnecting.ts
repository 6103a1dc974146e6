import type { Rule } from "../../engine/rule.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { findingFromLogs } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";
import { exceptionMessageOf } from "../../parse/java-errors.ts";

export const followerReturnsRule: Rule<"follower-returns"> = {
  kind: "follower-returns",
  summary:
    "A follower keeps leaving and rejoining the same leader. The finding is an error if the follower's own log " +
    "shows it leaving right after joining, at least three times. It is a warning if the follower's log is missing, " +
    "and the leader's log shows at least five joins within an hour.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "observed",
  rank: "symptom",
  endsBy: ["calm"],
  servers: { recovered: ({ follower }) => [follower] },
  check: ({ logs }) => [...logs.flatMap(findInFollowerLog), ...findInLeaderLogs(logs)],
  causedBy: [
    {
      anyOf: "all",
      because: "The follower has a fault of its own.",
      when: (effect, cause) => cause.sids.includes(effect.follower),
    },
    {
      kind: "follower-silent",
      because: "The leader keeps dropping the follower.",
      when: (effect, cause) => cause.followers.includes(effect.follower),
    },
  ],
};

const minRejoins = 3;

function findInFollowerLog({ sid, roles }: ServerLog): FindingOf<"follower-returns">[] {
  const { briefFollows } = roles.asFollower;
  if (!briefFollows || briefFollows.seen.count < minRejoins) return [];
  const reason = /^Exception when /.test(briefFollows.reason) ? "" : exceptionMessageOf(briefFollows.reason);
  const { leader, seen } = briefFollows;
  return [findingFromLogs("error", [leader], [seen], { kind: "follower-returns", follower: sid, reason })];
}

function findInLeaderLogs(logs: readonly ServerLog[]): FindingOf<"follower-returns">[] {
  const isLogged = (follower: number) => logs.some(({ sid }) => sid === follower);
  return logs.flatMap(({ sid, roles }) =>
    [...roles.followers.reconnecting].flatMap(([follower, seen]) =>
      isLogged(follower) ? [] : [findingFromLogs("warning", [sid], [seen], { kind: "follower-returns", follower })],
    ),
  );
}
