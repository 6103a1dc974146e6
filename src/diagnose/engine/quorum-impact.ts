import { isOutState } from "../../logs/timeline/server-states.ts";
import type { Facts } from "../facts/facts.ts";
import { determineLeadership, serversPossiblyServingElsewhere } from "../facts/leadership.ts";
import { lastLogs } from "../facts/logs.ts";
import type { Finding } from "../model/finding.ts";
import type { RuleSet } from "./rule.ts";

/** Records whether a quorum remains without all the servers that any finding reports as absent. */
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
  const { states } = facts;
  const isOut = (sid: number) =>
    !serves(sid) && (states.sids.includes(sid) ? isOutState(states.finalState(sid)) : isRefusing(sid, facts));
  const absent = participants.filter((sid) => reported.has(sid) || isOut(sid));
  const withoutAbsent = stateWithout(absent);
  // A server can be reported as unreachable and still lead or follow.
  const withoutGone = stateWithout(absent.filter((sid) => !serves(sid)));
  const onlyServing = stateWithout(participants.filter((sid) => !serves(sid)));
  const reachesNoQuorum = withoutAbsent.elsewhere.length > 0 && withoutAbsent.support.have < withoutAbsent.support.need;
  // The server that logged the failures may itself be cut off: S1 cannot reach S2 and S3, but they serve and S1 does
  // not.
  const isIsolated = (finding: Finding) =>
    !reachesNoQuorum && finding.kind === "unreachable" && finding.peers.every(serves) && !finding.sids.some(serves);
  return findings.map((finding) => {
    if (finding.kind === "cannot-bind" && finding.port === "client" && finding.inUse && finding.sids.some(serves))
      return { ...finding, severity: "warning", serves: true };
    if (finding.kind === "database" && isSeen && leader !== null && !finding.sids.some(serves))
      return { ...finding, leader };
    // The pods of a scaled-down StatefulSet no longer exist, so they cannot have a quorum of their own.
    if (finding.kind === "scaled-down") return { ...finding, standing: { ...withoutAbsent, elsewhere: [] } };
    if (!("standing" in finding) || finding.standing.without.length === 0) return finding;
    if (isIsolated(finding)) return { ...finding, standing: onlyServing };
    return { ...finding, standing: finding.sids.every(serves) ? withoutGone : withoutAbsent };
  });
}

/** Whether a server refuses one peer at the end of the logs, and no other peer hears from it. */
function isRefusing(sid: number, { logs }: Facts): boolean {
  const current = lastLogs(logs);
  const refused = current.filter(({ unreachable }) => unreachable.get(sid)?.cause === "refused");
  const isUnheard = current.every((log) => refused.includes(log) || log.looking?.firstVoteMs.has(sid) === false);
  return current.length > 1 && refused.length > 0 && isUnheard;
}
