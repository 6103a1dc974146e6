import { classifyExits } from "../../analysis/process-exits.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";
import { includesAny } from "../../model/finding.ts";

export const abortedRule: Rule<"aborted"> = {
  kind: "aborted",
  summary: "A server fails to start.",
  severities: ["error"],
  needs: ["server logs", "host output"],
  basis: "observed",
  tags: ["process-down", "failed-start", "ensemble-wide", "startup-complaint"],
  endsBy: ["restart", "election", "later-status", "closing-status"],
  check: (facts) => findingsOf("aborted", classifyExits, facts),
  causedBy: [
    {
      kind: "bad-server-line",
      because: "ZooKeeper 3.4 fails this way on a server line without ports.",
      when: (effect, cause) =>
        /out of bounds|ArrayIndexOutOfBounds/.test(effect.reason) &&
        (cause.sids.length === 0 || includesAny(cause.sids, effect.sids)),
    },
  ],
};
