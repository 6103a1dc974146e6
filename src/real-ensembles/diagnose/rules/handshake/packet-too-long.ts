import { classifyPacketLengths } from "../../analysis/handshake-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const tooLongRule: Rule<"too-long"> = {
  kind: "too-long",
  summary: "A packet is longer than `jute.maxbuffer`.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  tags: ["blocks-leading"],
  check: (facts) => findingsOf("too-long", classifyPacketLengths, facts),
};
