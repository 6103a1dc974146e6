import { sortUnique } from "../../../core/lists.ts";
import { isQuorum } from "../../../core/trace/cluster/quorum.ts";
import type { RuleSet } from "../engine/rule.ts";
import { findDisconnectedVoters } from "../facts/disconnected-peers.ts";
import { type Facts, graceMs } from "../facts/facts.ts";
import {
  addMissingServers,
  determineLeadership,
  findServingServers,
  serversPossiblyServingElsewhere,
} from "../facts/leadership.ts";
import type { Finding } from "../model/finding.ts";
import { showsProcess } from "./situation.ts";

/** Records whether a quorum remains without all the servers that any finding reports as absent. */
export function addQuorumImpact(findings: readonly Finding[], facts: Facts, rules: RuleSet): Finding[] {
  const { leader, isSeen } = determineLeadership(facts);
  const { participants } = facts.members;
  const serves = (sid: number) => findServingServers(facts).includes(sid);
  const stateWithout = (without: readonly number[]) => {
    const elsewhere = serversPossiblyServingElsewhere(without, facts);
    const leaderElsewhere = isSeen && leader !== null && elsewhere.includes(leader) ? leader : null;
    const state = { ...facts.members.standing(without), elsewhere, leader: leaderElsewhere };
    // A leader proves that there is a quorum, but not that any server is spare.
    const claimsSpare = state.support.have > state.support.need && !state.mayBeRemoved;
    const isProven = leader !== null && !claimsSpare;
    const doubtful = leader === null ? state.left : state.left.filter((sid) => !serves(sid));
    const unseen = isQuorum(state.support) && !isProven ? findUnseenServers(doubtful, facts) : [];
    return unseen.length > 0 ? { ...state, unseen } : state;
  };
  const reported = new Set([...findings.flatMap(rules.absent), ...findDisconnectedVoters(facts)]);
  const isOut = (sid: number) => !serves(sid) && facts.states.isOut(sid);
  const out = participants.filter((sid) => reported.has(sid) || isOut(sid));
  const absent = sortUnique(addMissingServers(out, facts));
  const withoutAbsent = stateWithout(absent);
  // A server can be reported as unreachable and still lead or follow.
  const withoutGone = stateWithout(absent.filter((sid) => !serves(sid)));
  const onlyServing = stateWithout(participants.filter((sid) => !serves(sid)));
  const reachesNoQuorum = withoutAbsent.elsewhere.length > 0 && !isQuorum(withoutAbsent.support);
  // The server that logged the failures may itself be cut off: S1 cannot reach S2 and S3, but they serve and S1 does
  // not.
  const isIsolated = (finding: Finding) => {
    if (finding.kind !== "unreachable" && finding.kind !== "unresolved" && finding.kind !== "tls") return false;
    const { sids, peers } = finding;
    return !reachesNoQuorum && peers.length > 0 && peers.every(serves) && !sids.some(serves);
  };
  return findings.map((finding) => {
    if (finding.kind === "cannot-bind" && finding.port === "client" && finding.inUse && finding.sids.some(serves))
      return finding.past ? finding : { ...finding, severity: "warning", serves: true };
    // The pods of a scaled-down StatefulSet no longer exist, so they cannot have a quorum of their own.
    if (finding.kind === "scaled-down") return { ...finding, standing: { ...withoutAbsent, elsewhere: [] } };
    if (!("standing" in finding) || finding.standing.without.length === 0) return finding;
    if (isIsolated(finding)) return { ...finding, standing: onlyServing };
    return { ...finding, standing: finding.sids.every(serves) ? withoutGone : withoutAbsent };
  });
}

/** Without logs, a finding only predicts what its problem does to servers that run. */
function findUnseenServers(sids: readonly number[], { logs, states, answers, endMs }: Facts): number[] {
  if (logs.length === 0) return [];
  const isActive = (sid: number) => endMs - (states.lastSeenMs(sid) ?? Number.NEGATIVE_INFINITY) < graceMs;
  const hasAnswered = (sid: number) => answers.some((answer) => answer.sid === sid && showsProcess(answer));
  return sids.filter((sid) => !isActive(sid) && !hasAnswered(sid));
}
