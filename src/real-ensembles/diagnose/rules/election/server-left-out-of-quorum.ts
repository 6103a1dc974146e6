import { findOwnSide, isLeftOut } from "../../analysis/causes.ts";
import { findPastExclusions, findStalledElections } from "../../analysis/stalled-election.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";
import { isAmong } from "../../model/finding.ts";

export const leftOutRule: Rule<"left-out"> = {
  kind: "left-out",
  summary: "The ensemble has a leader, but one server does not join that leader.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  needsWholeLog: true,
  rank: "symptom",
  tags: ["symptom-only"],
  endsBy: ["service", "closing-status"],
  check: (facts) => [...findingsOf("left-out", findStalledElections, facts), ...findPastExclusions(facts)],
  causedBy: [
    {
      kind: "disk-failed",
      because: "A leader that cannot write its epoch cannot accept followers.",
      when: (effect, cause) => isAmong(effect.leader, cause.sids),
    },
    {
      kind: "partition",
      because: "The server is on one side of the partition.",
      when: (effect, cause) => findOwnSide(effect.sids, cause) !== undefined,
    },
    {
      anyOf: ["process-down", "link-broken", "cannot-bind"],
      because: "The server or its connections have a known fault.",
      when: (effect, cause, context) => !isLeftOut(cause, effect) && context.involves(cause, effect.sids),
    },
  ],
};
