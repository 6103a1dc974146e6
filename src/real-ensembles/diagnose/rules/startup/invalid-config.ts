import { isFromSameLog } from "../../analysis/causes.ts";
import { classifyExits } from "../../analysis/process-exits.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";
import { includesAny } from "../../model/finding.ts";

export const invalidConfigRule: Rule<"invalid-config"> = {
  kind: "invalid-config",
  summary: "A server does not start because it rejects its configuration.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  tags: ["process-down", "failed-start", "ensemble-wide", "startup-complaint"],
  endsBy: ["restart", "election", "later-failure", "later-status", "closing-status"],
  check: (facts) => findingsOf("invalid-config", classifyExits, facts),
  causedBy: [
    {
      anyOf: ["myid-missing", "myid-not-number"],
      because: "The exception below the message is about the myid file.",
      when: (effect, cause, context) =>
        /^Invalid config, /.test(effect.reason) && isFromSameLog(effect, cause, context),
    },
    {
      kind: "empty-dynamic",
      because: "An empty dynamic file lists no participants.",
      when: (effect) => /participants/.test(effect.reason),
    },
    {
      anyOf: ["config-error"],
      errorsOnly: true,
      because: "The configuration shows which line is wrong.",
      when: (effect, cause) =>
        cause.sids.length === 0 || effect.sids.length === 0 || includesAny(cause.sids, effect.sids),
    },
  ],
};
