import { groupBy, sidsOf } from "../../../../core/lists.ts";
import { connectionFindings, findRepairedLinks } from "../../analysis/failed-connections.ts";
import { describeKeyStoreError } from "../../analysis/handshake-failures.ts";
import { classifyExits, endingsOfCrash } from "../../analysis/process-exits.ts";
import type { Rule } from "../../engine/rule.ts";
import { keepLatestProcess } from "../../evidence/server-log/failure-counts.ts";
import { type Facts, findingFromLogs, findingsOf } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const keyStoreRule: Rule<"key-store"> = {
  kind: "key-store",
  summary: "A server cannot use its TLS key store or trust store.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "observed",
  tags: ["process-down", "failed-start", "ensemble-wide"],
  endsBy: endingsOfCrash,
  onceOver: () => "warning",
  check: (facts) => [
    ...findingsOf("key-store", classifyExits, facts),
    ...findingsOf("key-store", connectionFindings, facts),
    ...findingsOf("key-store", findRepairedLinks, facts),
    ...findClientStoreErrors(facts),
    ...findMissingKeyStores(facts),
  ],
};

/** A server reads the stores for client TLS when the first client connects, not at startup. */
function findClientStoreErrors(facts: Facts): FindingOf<"key-store">[] {
  const errors = keepLatestProcess(facts.tallies.of("client-store"));
  return groupBy(errors, ({ stream }) => String(stream)).flatMap((group) => {
    const reason = describeKeyStoreError(group[0].cause, group[0].stream, facts);
    return reason === null ? [] : [findingFromLogs("error", sidsOf(group), group, { kind: "key-store", reason })];
  });
}

function findMissingKeyStores({ tallies }: Facts): FindingOf<"key-store">[] {
  const all = tallies.of("no-key-store");
  const [one] = all;
  return one ? [findingFromLogs("error", sidsOf(all), all, { kind: "key-store", reason: one.first.text })] : [];
}
