import { checkEachConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const weightlessGroupRule: Rule<"weightless-group"> = {
  kind: "weightless-group",
  summary: "Every server in one quorum group (a `group.N` line) has weight 0.",
  severities: ["warning"],
  needs: ["zoo.cfg"],
  basis: "observed",
  fileGroup: "ensemble",
  check: (facts) =>
    checkEachConfig(facts, ({ groups, weights }, sids) =>
      groups
        .filter(({ ids }) => ids.every((id) => (weights.get(id) ?? 1) === 0))
        .map(({ group, ids, evidence }) =>
          findingFromFiles("warning", sids, [evidence], { kind: "weightless-group", group, ids }),
        ),
    ),
};
