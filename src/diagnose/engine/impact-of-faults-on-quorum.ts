/** Works out whether the ensemble still has a quorum, given all the faults that `diagnose` found. */

import type { Facts } from "../ensemble-state/build-facts-about-ensemble.ts";
import { determineLeadership, serversPossiblyServingElsewhere } from "../ensemble-state/final-leader-and-followers.ts";
import type { Finding } from "../model/finding.ts";
import type { RuleSet } from "./look-up-rules.ts";

/**
 * Returns the findings with `standing` updated. That field says whether a quorum remains without all the servers that
 * any finding reports as missing.
 */
export function addQuorumImpact(findings: readonly Finding[], facts: Facts, rules: RuleSet): Finding[] {
  const { leader, isSeen, following } = determineLeadership(facts);
  const { participants } = facts.members;
  const serves = (sid: number) => isSeen && (sid === leader || following.includes(sid));
  const stateWithout = (without: readonly number[]) => {
    const elsewhere = serversPossiblyServingElsewhere(without, facts);
    const leaderElsewhere = isSeen && leader !== null && elsewhere.includes(leader) ? leader : null;
    return { ...facts.members.standing(without), elsewhere, leader: leaderElsewhere };
  };
  const reported = new Set(findings.flatMap(rules.absent));
  const absent = participants.filter((sid) => reported.has(sid));
  const withoutAbsent = stateWithout(absent);
  // The state of the quorum if the servers that the findings report as missing are left out. A reported server still
  // counts if it leads or follows, because it is running even if its election port is unreachable.
  const withoutGone = stateWithout(absent.filter((sid) => !serves(sid)));
  const onlyServing = stateWithout(participants.filter((sid) => !serves(sid)));
  const reachesNoQuorum = withoutAbsent.elsewhere.length > 0 && withoutAbsent.support.have < withoutAbsent.support.need;
  // Checks whether an "unreachable" finding comes from a server that is itself cut off. Example: S1 cannot reach S2 and
  // S3, but both of those are serving.
  const isIsolated = (finding: Finding) =>
    !reachesNoQuorum && finding.kind === "unreachable" && finding.peers.every(serves) && !finding.sids.some(serves);
  return findings.map((finding) => {
    if (finding.kind === "cannot-bind" && finding.port === "client" && finding.inUse && finding.sids.some(serves))
      return { ...finding, severity: "warning", serves: true };
    if (finding.kind === "database" && isSeen && leader !== null && !finding.sids.some(serves))
      return { ...finding, leader };
    // A scaled-down StatefulSet has no pods for the missing servers. Clear `elsewhere`, the list of servers that may be
    // serving in a separate quorum.
    if (finding.kind === "scaled-down") return { ...finding, standing: { ...withoutAbsent, elsewhere: [] } };
    if (!("standing" in finding) || finding.standing.without.length === 0) return finding;
    return {
      ...finding,
      standing: isIsolated(finding) ? onlyServing : finding.sids.every(serves) ? withoutGone : withoutAbsent,
    };
  });
}
