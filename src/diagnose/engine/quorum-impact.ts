/** Works out whether the ensemble still has a quorum, given all the faults that `diagnose` found. */

import type { Facts } from "../facts/facts.ts";
import { determineLeadership, serversPossiblyServingElsewhere } from "../facts/leadership.ts";
import type { Finding } from "../model/finding.ts";
import type { RuleSet } from "./look-up-rules.ts";

/**
 * Works out whether enough servers remain for a quorum, and records the result in the findings. All findings are
 * considered together: if one reports S1 as down and another reports S2, both servers count as missing.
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
  // A server can be reported as unreachable and still be working as leader or follower. Calculate the quorum a second
  // time, counting such servers as present.
  const withoutGone = stateWithout(absent.filter((sid) => !serves(sid)));
  const onlyServing = stateWithout(participants.filter((sid) => !serves(sid)));
  const reachesNoQuorum = withoutAbsent.elsewhere.length > 0 && withoutAbsent.support.have < withoutAbsent.support.need;
  // Returns true if the server that logged the failed connections is itself the one that is cut off. Example: S1 of
  // five servers cannot reach S2 and S3, but both are serving clients and S1 is not.
  const isIsolated = (finding: Finding) =>
    !reachesNoQuorum && finding.kind === "unreachable" && finding.peers.every(serves) && !finding.sids.some(serves);
  return findings.map((finding) => {
    if (finding.kind === "cannot-bind" && finding.port === "client" && finding.inUse && finding.sids.some(serves))
      return { ...finding, severity: "warning", serves: true };
    if (finding.kind === "database" && isSeen && leader !== null && !finding.sids.some(serves))
      return { ...finding, leader };
    // Missing servers might be running with a quorum of their own, which `elsewhere` lists. That is impossible after a
    // Kubernetes StatefulSet was scaled down, because their pods no longer exist.
    if (finding.kind === "scaled-down") return { ...finding, standing: { ...withoutAbsent, elsewhere: [] } };
    if (!("standing" in finding) || finding.standing.without.length === 0) return finding;
    return {
      ...finding,
      standing: isIsolated(finding) ? onlyServing : finding.sids.every(serves) ? withoutGone : withoutAbsent,
    };
  });
}
