import { groupBy, sortUnique } from "../../../../core/lists.ts";
import { isSaslError, kerberosReason } from "../../analysis/handshake-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { hasRestartedBetween, keepLatestProcess } from "../../evidence/server-log/failure-counts.ts";
import { findingFromLogs } from "../../facts/facts.ts";
import { peersOf, sidsAndPeers } from "../../model/finding.ts";

export const saslFailedRule: Rule<"sasl-failed"> = {
  kind: "sasl-failed",
  summary: "A server tries to authenticate to other servers with SASL, and fails.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  rank: "link",
  tags: ["link-broken"],
  endsBy: ["contact"],
  check({ tallies }) {
    // In FIPS mode, every DIGEST-MD5 login fails. The `fips-digest` rule reports that.
    const refusals = tallies.of("fips-digest");
    const failures = keepLatestProcess(tallies.of("sasl-failed").filter(isSaslError)).filter((failure) =>
      refusals.every((refusal) => hasRestartedBetween(refusal, failure)),
    );
    return groupBy(failures, ({ sid }) => String(sid)).map((group) => {
      const peers = sortUnique(group.map(({ args }) => Number(args["to"])));
      const reason = kerberosReason(group[0].cause);
      return findingFromLogs("error", [group[0].sid], group, { kind: "sasl-failed", peers, reason });
    });
  },
  servers: { involved: sidsAndPeers, absent: peersOf },
  causedBy: [{ kind: "sasl-refused", because: "The other side logs why it refuses." }],
};
