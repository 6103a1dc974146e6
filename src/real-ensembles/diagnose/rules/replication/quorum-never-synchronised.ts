import { sortUnique } from "../../../../core/trace/lists.ts";
import { leaderLossErrors } from "../../analysis/causes.ts";
import { quorumSize } from "../../analysis/lost-leader.ts";
import { findSilentPeers } from "../../analysis/silent-peers.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { cached, findingFromLogs } from "../../facts/facts.ts";
import { type Finding, type FindingOf, isAmong } from "../../model/finding.ts";
import { parseSyncedSids } from "../../parse/java-errors.ts";

export const neverSynchronisedRule: Rule<"never-synchronised"> = {
  kind: "never-synchronised",
  summary: "A leader is elected, perhaps repeatedly, but no quorum synchronizes with it.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  rank: "symptom",
  tags: ["blocks-leading"],
  recovery: ["closing-status"],
  check: (facts) => facts.logs.flatMap((log) => checkLeader(log, quorumSize(facts), cached(findSilentPeers, facts))),
  causedBy: [
    {
      kind: "cannot-follow",
      because: "The followers log why they cannot follow this leader.",
      when: (effect, cause) => !cause.observes && !leaderLossErrors.has(cause.cause) && cause.leader === effect.sids[0],
    },
    {
      kind: "cannot-follow",
      because: "The followers cannot reach their leader, although the timestamps may not show which one it is.",
      when: (_effect, cause) => !cause.observes && (cause.cause === "unreachable" || cause.cause === "no-address"),
    },
    {
      anyOf: ["process-down"],
      errorsOnly: true,
      because: "The followers that connected failed before they were synchronized.",
      forAll: (effect) => effect.late,
    },
    {
      anyOf: ["cannot-bind", "one-way", "disk-failed", "duplicate-sid"],
      because: "The leader has a fault of its own.",
      when: (effect, cause) => isAmong(effect.sids[0], cause.sids),
    },
  ],
};

function checkLeader(
  { sid, roles }: ServerLog,
  need: number,
  silent: readonly Finding[],
): FindingOf<"never-synchronised">[] {
  const failure = roles.asLeader.neverSynchronised;
  if (!failure) return [];
  const deaf = silent.flatMap((one) => (one.kind === "one-way" ? unheardPeers(sid, one.sids, one.peer) : []));
  const synced = parseSyncedSids(failure.reason);
  const late = failure.came.filter((one) => one !== sid && !synced?.includes(one));
  const [to] = failure.deserters.values();
  const deserted = to === undefined ? {} : { deserted: { by: sortUnique(failure.deserters.keys()), to } };
  return [
    findingFromLogs("error", [sid], [failure], { kind: "never-synchronised", synced, need, deaf, late, ...deserted }),
  ];
}

/** `sids` and `peer` are from a `one-way` finding. If votes are lost in both directions, `sids` has both servers. */
function unheardPeers(sid: number, sids: readonly number[], peer: number): number[] {
  if (sids[0] === sid) return [peer];
  return sids.slice(0, 1).filter(() => sids.includes(sid));
}
