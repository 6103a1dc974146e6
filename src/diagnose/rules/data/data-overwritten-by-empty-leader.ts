import { epochOf, hexZxid } from "../../../zxid.ts";
import type { Rule } from "../../engine/rule-interface.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../ensemble-state/ensemble-state.ts";
import type { ServerLog } from "../../evidence/server-log/server-log-summary.ts";
import type { OverwrittenData } from "../../evidence/server-log/zxid-tracker.ts";
import type { FindingOf } from "../../model/finding-accessors.ts";

export const overwrittenRule: Rule<"overwritten"> = {
  kind: "overwritten",
  summary:
    "A server replaced its data with that of a leader that was elected without any, as when one server is grown " +
    "to three.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  rank: "urgent",
  check: findOverwrittenData,
};

/**
 * Reports servers that replaced their data with a leader's empty or older data. Example: a standalone server is joined
 * by two empty servers, which elect one of themselves.
 */
function findOverwrittenData({ data, logs }: Facts): FindingOf<"overwritten">[] {
  return [...data].flatMap(([sid, { lostToEmptyLeader, lostToOlderLeader }]): FindingOf<"overwritten">[] => {
    const one =
      lostToEmptyLeader ?? (lostToOlderLeader && reusesEpoch(lostToOlderLeader, logs) ? lostToOlderLeader : undefined);
    if (!one) return [];
    const { lostZxid, leader, leaderZxid, isCut } = one;
    const detail = { had: hexZxid(lostZxid.zxid), leader, taken: hexZxid(leaderZxid.zxid), isCut };
    return [
      findingFromLogs("error", [sid], [singleOccurrence(lostZxid.evidence), singleOccurrence(leaderZxid.evidence)], {
        kind: "overwritten",
        ...detail,
      }),
    ];
  });
}

/**
 * Returns whether the new leader's epoch is at most the epoch of the overwritten data. That shows that the leader's
 * voters had lost the data.
 */
function reusesEpoch({ lostZxid, leader, leaderZxid }: OverwrittenData, logs: readonly ServerLog[]): boolean {
  const terms = logs.flatMap(({ sid, roles }) => (sid === leader ? roles.terms : []));
  const term = terms.filter(({ from }) => (from.ms ?? 0) <= (leaderZxid.evidence.ms ?? 0)).at(-1);
  return term?.epoch !== undefined && term.epoch <= epochOf(lostZxid.zxid);
}
