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
import { type Finding, includesAll, includesAny } from "../model/finding.ts";
import type { QuorumState } from "../model/quorum-state.ts";
import { showsProcess } from "./situation.ts";

/** Records whether a quorum remains without all the servers that any finding reports as absent. */
export function addQuorumImpact(findings: readonly Finding[], facts: Facts, rules: RuleSet): Finding[] {
  const serving = findServingServers(facts);
  const absent = listAbsentVoters(findings, facts, rules);
  return findings.map((finding) => {
    if (
      finding.kind === "cannot-bind" &&
      finding.port === "client" &&
      finding.inUse &&
      includesAny(finding.sids, serving)
    )
      return finding.past ? finding : { ...finding, severity: "warning", serves: true };
    // The pods of a scaled-down StatefulSet no longer exist, so they cannot have a quorum of their own.
    if (finding.kind === "scaled-down")
      return { ...finding, standing: { ...assessWithout(absent, facts), elsewhere: [] } };
    if (!("standing" in finding) || finding.standing.without.length === 0) return finding;
    return { ...finding, standing: assessWithout(selectAbsent(finding, absent, facts), facts) };
  });
}

function listAbsentVoters(findings: readonly Finding[], facts: Facts, rules: RuleSet): number[] {
  const serving = findServingServers(facts);
  const reported = new Set([...findings.flatMap(rules.absent), ...findDisconnectedVoters(facts)]);
  const isOut = (sid: number) => !serving.includes(sid) && facts.states.isOut(sid);
  const out = facts.members.participants.filter((sid) => reported.has(sid) || isOut(sid));
  return sortUnique(addMissingServers(out, facts));
}

/** The voters that the finding's effect counts as absent. */
function selectAbsent(finding: Finding, absent: readonly number[], facts: Facts): readonly number[] {
  const serving = findServingServers(facts);
  const isIdle = (sid: number) => !serving.includes(sid);
  if (isIsolated(finding, absent, facts)) return facts.members.participants.filter(isIdle);
  // A server can be reported as unreachable and still lead or follow.
  return includesAll(serving, finding.sids) ? absent.filter(isIdle) : absent;
}

/** The server that logged the failures may itself be cut off: S1 cannot reach S2 and S3, but they serve and S1 does not. */
function isIsolated(finding: Finding, absent: readonly number[], facts: Facts): boolean {
  if (finding.kind !== "unreachable" && finding.kind !== "unresolved" && finding.kind !== "tls") return false;
  const { elsewhere, support } = assessWithout(absent, facts);
  const reachesNoQuorum = elsewhere.length > 0 && !isQuorum(support);
  const { sids, peers } = finding;
  const serving = findServingServers(facts);
  return !reachesNoQuorum && peers.length > 0 && includesAll(serving, peers) && !includesAny(sids, serving);
}

function assessWithout(absent: readonly number[], facts: Facts): QuorumState {
  const { leader, isSeen } = determineLeadership(facts);
  const elsewhere = serversPossiblyServingElsewhere(absent, facts);
  const leaderElsewhere = isSeen && leader !== null && elsewhere.includes(leader) ? leader : null;
  const state = { ...facts.members.standing(absent), elsewhere, leader: leaderElsewhere };
  // A leader proves that there is a quorum, but not that any server is spare.
  const claimsSpare = state.support.have > state.support.need && !state.mayBeRemoved;
  const isProven = leader !== null && !claimsSpare;
  const serving = leader === null ? [] : findServingServers(facts);
  const doubtful = state.left.filter((sid) => !serving.includes(sid));
  const unseen = isQuorum(state.support) && !isProven ? findUnseenServers(doubtful, facts) : [];
  return unseen.length > 0 ? { ...state, unseen } : state;
}

/** Without logs, a finding only predicts what its problem does to servers that run. */
function findUnseenServers(sids: readonly number[], { logs, states, answers, endMs }: Facts): number[] {
  if (logs.length === 0) return [];
  const isActive = (sid: number) => endMs - (states.lastSeenMs(sid) ?? Number.NEGATIVE_INFINITY) < graceMs;
  const hasAnswered = (sid: number) => answers.some((answer) => answer.sid === sid && showsProcess(answer));
  return sids.filter((sid) => !isActive(sid) && !hasAnswered(sid));
}
