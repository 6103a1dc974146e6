/** Works out whether the ensemble still has a quorum, given all the faults that `diagnose` found. */

import type { Facts } from "../ensemble-state/build-facts-about-ensemble.ts";
import { determineLeadership, serversPossiblyServingElsewhere } from "../ensemble-state/final-leader-and-followers.ts";
import type { Finding } from "../model/finding.ts";
import type { RuleSet } from "./look-up-rules.ts";

/**
 * Records in the `diagnose` findings whether the ensemble still has a quorum without all the servers reported as
 * missing.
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
  // The quorum state without the servers that are really gone. A server that leads or follows is running, even if it
  // was reported as missing.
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
    // The servers removed from a scaled-down Kubernetes StatefulSet have no pods, so they cannot be serving elsewhere.
    if (finding.kind === "scaled-down") return { ...finding, standing: { ...withoutAbsent, elsewhere: [] } };
    if (!("standing" in finding) || finding.standing.without.length === 0) return finding;
    return {
      ...finding,
      standing: isIsolated(finding) ? onlyServing : finding.sids.every(serves) ? withoutGone : withoutAbsent,
    };
  });
}
