import { groupBy, sidsOf } from "../../../../core/lists.ts";
import { leaderLossCauses } from "../../analysis/causes.ts";
import type { Rule } from "../../engine/rule.ts";
import { isFragment, type ServerLog } from "../../evidence/server-log/summary.ts";
import { findingFromLogs } from "../../facts/facts.ts";
import { type Evidence, type FindingOf, sidsAndLeader } from "../../model/finding.ts";
import type { Occurrence } from "../../model/occurrence.ts";

export const leaderLostRule: Rule<"leader-lost"> = {
  kind: "leader-lost",
  summary:
    "Followers repeatedly lost their connection to the leader. This kind is for logs at level WARN, which do not " +
    "show elections. `diagnose` reports three or more losses. In short log excerpts, two losses are enough if " +
    "several followers had them at the same moments.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  rank: "symptom",
  tags: ["symptom-only"],
  check: ({ logs }) => findLostLeaders(logs),
  servers: { involved: sidsAndLeader },
  causedBy: leaderLossCauses,
};

const simultaneousMs = 2000;

const maxUnreportedLosses = 2;

/** A log at level WARN has no election messages, so these losses are the only hint that elections took place. */
function findLostLeaders(logs: readonly ServerLog[]): FindingOf<"leader-lost">[] {
  const lost = logs.flatMap((log) => {
    const { sid, roles } = log;
    const { leaderLost } = roles.asFollower;
    if (!leaderLost) return [];
    return [{ ...leaderLost, sid, isChosen: isFragment(log), leader: leaderLost.isMixed ? null : leaderLost.leader }];
  });
  const reported = lost.filter(
    (one) => one.count > maxUnreportedLosses || lost.some((other) => isSameLoss(one, other)),
  );
  return groupBy(reported, ({ leader }) => String(leader)).map((group) => {
    const times = Math.max(...group.map(({ count }) => count));
    const isTogether = group.some((one) => group.some((other) => isSameLoss(one, other)));
    const together = isTogether ? ({ together: true } as const) : {};
    return findingFromLogs("warning", sidsOf(group), group, {
      kind: "leader-lost",
      leader: group[0].leader,
      times,
      ...together,
    });
  });
}

interface Loss extends Occurrence {
  readonly sid: number;
  readonly isChosen: boolean;
}

function isSameLoss(one: Loss, other: Loss): boolean {
  const isAt = (a: Evidence, b: Evidence) => Math.abs((a.ms ?? 0) - (b.ms ?? 0)) < simultaneousMs;
  const isAgain = one.count > 1 && other.count > 1 && one.isChosen && other.isChosen;
  return one.sid !== other.sid && isAgain && isAt(one.first, other.first) && isAt(one.last, other.last);
}
