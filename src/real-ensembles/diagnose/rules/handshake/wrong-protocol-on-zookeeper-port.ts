import { hasWrongAddressFor } from "../../analysis/causes.ts";
import { classifyPacketLengths } from "../../analysis/handshake-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";
import { includesAll } from "../../model/finding.ts";

export const otherProtocolRule: Rule<"other-protocol"> = {
  kind: "other-protocol",
  summary:
    "A program connects to the client port or the quorum port with the wrong protocol, such as HTTP, TLS or the " +
    "Kafka protocol.",
  severities: ["warning", "note"],
  needs: ["server logs"],
  basis: "observed",
  check: (facts) => findingsOf("other-protocol", classifyPacketLengths, facts),
  causedBy: [
    {
      kind: "members-differ",
      because: "Some server lines have the wrong port.",
      when: (effect, cause) => hasWrongAddressFor(cause.sids, effect.sids, cause),
    },
    {
      anyOf: ["database", "aborted"],
      because: "The server read the bytes from its own disk.",
      when: (effect, cause) => includesAll(cause.sids, effect.sids),
    },
  ],
};
