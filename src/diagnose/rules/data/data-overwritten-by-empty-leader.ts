import { epochOf, hexZxid } from "../../../zxid.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import type { OverwrittenData } from "../../evidence/server-log/zxid-tracker.ts";
import { findingFromLogs, singleOccurrence } from "../../facts/facts.ts";

export const overwrittenRule: Rule<"overwritten"> = {
  kind: "overwritten",
  summary:
    "A server replaced its data with that of a leader that was elected without any, as when one server is grown " +
    "to three.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  rank: "urgent",
  check({ data, logs }) {
    return [...data].flatMap(([sid, { lostToEmptyLeader, lostToOlderLeader }]) => {
      const one =
        lostToEmptyLeader ??
        (lostToOlderLeader && reusesEpoch(lostToOlderLeader, logs) ? lostToOlderLeader : undefined);
      if (!one) return [];
      const { lostZxid, leader, leaderZxid, wasTruncated } = one;
      const detail = { had: hexZxid(lostZxid.zxid), leader, taken: hexZxid(leaderZxid.zxid), isCut: wasTruncated };
      const seen = [lostZxid.evidence, leaderZxid.evidence].map(singleOccurrence);
      return [findingFromLogs("error", [sid], seen, { kind: "overwritten", ...detail })];
    });
  },
};

/** A new leader that starts an epoch which the ensemble had already reached was elected without the lost writes. */
function reusesEpoch({ lostZxid, leader, leaderZxid }: OverwrittenData, logs: readonly ServerLog[]): boolean {
  const terms = logs.flatMap(({ sid, roles }) => (sid === leader ? roles.terms : []));
  const term = terms.filter(({ from }) => (from.ms ?? 0) <= (leaderZxid.evidence.ms ?? 0)).at(-1);
  return term?.epoch !== undefined && term.epoch <= epochOf(lostZxid.zxid);
}
