import { sidsOf } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";

export const cannotCommitRule: Rule<"cannot-commit"> = {
  kind: "cannot-commit",
  summary: "A server became the leader, but is not allowed to commit writes.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  tags: ["blocks-leading"],
  endsBy: ["restart"],
  check: ({ tallies }) => {
    const seen = tallies.of("not-designated");
    return seen.length === 0 ? [] : [findingFromLogs("error", sidsOf(seen), seen, { kind: "cannot-commit" })];
  },
};
