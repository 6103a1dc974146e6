import { isQuorum } from "../../../../core/trace/cluster/quorum.ts";
import { isServingLeader } from "../../../logs/server-states/server-states.ts";
import { outOfOrderMs } from "../../../logs/server-states/timed-record.ts";
import { isSoonAfter, occurredOnce, repeatedElectionsCause } from "../../analysis/causes.ts";
import { findLeaderLosses } from "../../analysis/lost-leader.ts";
import type { CauseContext, Rule } from "../../engine/rule.ts";
import { type Facts, findingsOf } from "../../facts/facts.ts";
import { type Finding, type FindingOf, includesAll, isAmong } from "../../model/finding.ts";

export const quorumLostRule: Rule<"quorum-lost"> = {
  kind: "quorum-lost",
  summary: "A leader lost its quorum of followers.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  rank: "symptom",
  tags: ["symptom-only"],
  endsBy: (finding) => (isExplainedByStops(finding) ? ["service", "closing-status"] : ["closing-status"]),
  servers: { recovered: findNextLeader },
  check: (facts) => findingsOf("quorum-lost", findLeaderLosses, facts),
  causedBy: [
    repeatedElectionsCause,
    {
      kind: "slow-disk",
      because: "A disk was slow at that time.",
      when: (effect, cause) => cause.lost?.leader === effect.sids[0],
    },
    {
      kind: "leader-silent",
      because: "The followers report the same event.",
      when: (effect, cause, { states }) =>
        cause.leader === null ? followsOwnSilence(effect, states) : cause.leader === effect.sids[0],
    },
    {
      kind: "paused",
      because: "The leader was paused.",
      when: (effect, cause) => isAmong(effect.sids[0], cause.sids),
    },
    {
      kind: "no-quorum",
      because: "It was the first sign of the lasting outage.",
      when: (effect, cause) => occurredOnce(effect) && isSoonAfter(effect, cause),
    },
    {
      kind: "unreachable",
      because: "There is no quorum without the servers that are gone.",
      when: (effect, cause) =>
        !isQuorum(cause.standing.support) &&
        isAmong(effect.sids[0], cause.sids) &&
        occurredOnce(effect) &&
        isSoonAfter(effect, cause),
    },
    {
      kind: "stopped-outside",
      because: "Followers keep being restarted.",
      when: (effect, cause) => !includesAll(cause.sids, effect.sids),
    },
  ],
};

/** The stops explain the loss if a count proves that the leader would have kept its quorum without them. */
function isExplainedByStops({ sids, synced, stopped, need, late }: FindingOf<"quorum-lost">): boolean {
  if (!stopped || late || need === 0) return false;
  return new Set([...sids, ...(synced ?? []), ...stopped]).size >= need;
}

/** A leader that resumes after a pause finds that its followers have left. */
function followsOwnSilence({ sids: [sid], first, last }: Finding, states: CauseContext["states"]): boolean {
  if (sid === undefined) return false;
  return [first, last].every((line) => states.stateAt(sid, (line?.ms ?? 0) - outOfOrderMs) === "silent");
}

/** Any leader ends an outage that stops have caused. If no log shows one, the old leader must serve again. */
function findNextLeader(
  { sids, stopped, last }: FindingOf<"quorum-lost">,
  { states, endMs }: Facts,
): readonly number[] {
  if (!stopped || !last?.ms) return sids;
  const later = { from: last.ms, to: endMs };
  const leader = states.sids.find((sid) => states.changesWithin(sid, later).some(isServingLeader));
  return leader === undefined ? sids : [leader];
}
