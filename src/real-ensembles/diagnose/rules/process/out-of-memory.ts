import { findProfileByIdVariable } from "../../../../core/formats/containers/images.ts";
import { isFromSameLog } from "../../analysis/causes.ts";
import { classifyExits, endingsOfCrash } from "../../analysis/process-exits.ts";
import type { Rule } from "../../engine/rule.ts";
import { findCommonSetup } from "../../evidence/containers.ts";
import { findingsOf } from "../../facts/facts.ts";

export const outOfMemoryRule: Rule<"out-of-memory"> = {
  kind: "out-of-memory",
  summary: "A server ran out of memory or threads.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "observed",
  rank: "host",
  tags: ["process-down", "blocks-leading", "ensemble-wide"],
  endsBy: endingsOfCrash,
  onceOver: () => "warning",
  check: (facts) => findingsOf("out-of-memory", classifyExits, facts),
  enrich: (finding, facts) => {
    const heapVariable = findProfileByIdVariable(findCommonSetup(facts, finding.sids)?.id)?.heapVariable;
    return heapVariable ? { ...finding, heapVariable } : finding;
  },
  causedBy: [
    {
      kind: "out-of-memory",
      because: "The JVM repeats the error in the same log, without a server id.",
      when: (effect, cause, context) =>
        effect.sids.length === 0 && cause.sids.length > 0 && isFromSameLog(effect, cause, context),
    },
  ],
};
