import { findPeerTypeMismatches } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const observerVotesRule: Rule<"observer-votes"> = {
  kind: "observer-votes",
  summary: "A server has `peerType=observer`, but its server line lacks `:observer`. The server therefore votes.",
  severities: ["error"],
  needs: ["server logs", "zoo.cfg"],
  basis: "observed",
  tags: ["server-trait"],
  fileGroup: "ensemble",
  check: (facts) => findingsOf("observer-votes", findPeerTypeMismatches, facts),
};
