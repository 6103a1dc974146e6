import { findPeerTypeMismatches } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const observerMissingPeerTypeRule: Rule<"observer-untold"> = {
  kind: "observer-untold",
  summary:
    "A server line marks a server as `:observer`, but that server's own configuration lacks `peerType=observer`.",
  severities: ["note"],
  needs: ["server logs", "zoo.cfg"],
  basis: "observed",
  tags: ["server-trait"],
  fileGroup: "ensemble",
  check: (facts) => findingsOf("observer-untold", findPeerTypeMismatches, facts),
};
