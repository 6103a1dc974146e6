import { isQuorum } from "../../../../core/trace/cluster/quorum.ts";
import { isSoonAfter, occurredOnce, repeatedElectionsCause } from "../../analysis/causes.ts";
import { findLeaderLosses } from "../../analysis/lost-leader.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";
import { includesAll, isAmong } from "../../model/finding.ts";

export const quorumLostRule: Rule<"quorum-lost"> = {
  kind: "quorum-lost",
  summary: "A leader lost its quorum of followers.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  rank: "symptom",
  tags: ["symptom-only"],
  endsBy: ["closing-status"],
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
      when: (effect, cause) => cause.leader !== null && cause.leader === effect.sids[0],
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
