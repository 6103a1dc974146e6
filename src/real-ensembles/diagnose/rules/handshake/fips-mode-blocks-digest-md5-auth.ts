import { sidsOf } from "../../../../core/trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";

export const fipsDigestRule: Rule<"fips-digest"> = {
  kind: "fips-digest",
  summary: "Servers of 3.9 or later are set to authenticate with DIGEST-MD5, which FIPS mode does not allow.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  rank: "link",
  endsBy: ["restart"],
  check: ({ tallies }) => {
    const refused = tallies.of("fips-digest");
    return refused.length === 0 ? [] : [findingFromLogs("error", sidsOf(refused), refused, { kind: "fips-digest" })];
  },
  explains: [
    {
      kinds: ["sasl-refused", "sasl-failed", "no-quorum", "left-out", "one-way", "unreachable", "ends-at-once"],
      because: "A server that cannot authenticate hears no other server.",
    },
    {
      kinds: ["ended"],
      because: "The threads that connect to other servers die of it.",
      when: isSaslFailure,
    },
  ],
};

function isSaslFailure(one: Finding): boolean {
  return one.kind === "ended" && /SaslClient|QuorumConnectionThread/.test(`${one.said} ${one.reason}`);
}
