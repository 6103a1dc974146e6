import { findingFromResponses, responsesInMode, unidentifiedResponders } from "../../analysis/status-responses.ts";
import type { Rule } from "../../engine/rule.ts";

export const notReadyRule: Rule<"not-ready"> = {
  kind: "not-ready",
  summary: "A pod or container is running, but is not ready.",
  severities: ["error"],
  needs: ["status output"],
  basis: "observed",
  rank: "symptom",
  tags: ["symptom-only", "no-service"],
  check: (facts) => {
    const unready = responsesInMode("unready", facts);
    return unready.length === 0
      ? []
      : [findingFromResponses("error", unready, { kind: "not-ready", hosts: unidentifiedResponders(unready) })];
  },
  causedBy: [
    {
      anyOf: "all",
      errorsOnly: true,
      because: "A server with another fault fails its readiness probe.",
      when: (_effect, cause) => cause.kind !== "not-ready",
    },
  ],
};
