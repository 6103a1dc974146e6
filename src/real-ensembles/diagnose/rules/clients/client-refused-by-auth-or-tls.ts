import { groupBy, sidsOf } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { isFragment } from "../../evidence/server-log/summary.ts";
import type { FailedHandshake } from "../../evidence/server-log/tls-tracker.ts";
import { type Facts, findingFromLogs } from "../../facts/facts.ts";
import type { Evidence, FindingOf } from "../../model/finding.ts";
import type { ClientTls } from "../../model/finding-types/clients.ts";
import { classifyTlsError, isKeyStoreError, parseValidityDate } from "../../parse/java-errors.ts";

export const clientRefusedRule: Rule<"client-refused"> = {
  kind: "client-refused",
  summary:
    "A server rejects clients that do not authenticate or do not use TLS. This kind also covers TLS handshakes with " +
    "clients that fail because a certificate has expired, is missing or is not trusted.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  check: (facts) => [...findRefusedClients(facts), ...findFailedHandshakes(facts)],
};

/** Fewer failed TLS handshakes may come from a port scanner. */
const minFailures = 3;

/** Not about certificates: the client disconnected, or does not use TLS. */
const unrelatedErrors = /NotSslRecord|ClosedChannel|Connection (?:closed|reset)|handshake timed out/;

function findFailedHandshakes(facts: Facts): FindingOf<"client-refused">[] {
  const { logs, tallies } = facts;
  const all = logs.flatMap((log) => log.peers.tls.clients.map((one) => ({ log, ...one, tls: describeHandshake(one) })));
  const failed = all.filter(
    ({ exceptionText, seen }) =>
      !unrelatedErrors.test(exceptionText + seen.first.text) && !isKeyStoreError(exceptionText),
  );
  const groups = groupBy(failed, ({ tls: { problem, by } }) => `${problem} ${by}`);
  const reported = groups.filter((group) => {
    const count = group.reduce((sum, { seen }) => sum + seen.count, 0);
    return count >= minFailures || group.some(({ log }) => isFragment(log));
  });
  if (reported.length > 0)
    return reported.map((group) => {
      const [{ tls, reason }] = group;
      const seen = group.map((one) => one.seen);
      const sids = sidsOf(group.map(({ log }) => log));
      const finding = findingFromLogs("warning", sids, seen, { kind: "client-refused", plain: false, tls });
      // The "Caused by" line is not part of `seen`, because every entry there counts as a failed handshake.
      return { ...finding, evidence: [...finding.evidence.slice(0, 3), ...(reason ? [reason] : [])] };
    });
  // At log level ERROR, a failed handshake is logged without its exception.
  const withoutException = tallies.of("client-handshake").filter(({ stream }) => {
    const log = logs.find((one) => one.stream === stream);
    return log?.peers.tls.clients.length === 0 && tallies.of("netty-exception").every((one) => one.stream !== stream);
  });
  if (withoutException.reduce((sum, { count }) => sum + count, 0) < minFailures) return [];
  const tls: ClientTls = { problem: "other", by: "server", ends: null, begins: null, reason: null };
  return [
    findingFromLogs("warning", sidsOf(withoutException), withoutException, {
      kind: "client-refused",
      plain: false,
      tls,
    }),
  ];
}

function describeHandshake({ exceptionText, seen, reason }: FailedHandshake): ClientTls {
  // A "fatal alert" means that the client ended the handshake, usually because it rejected the certificate.
  const by = /fatal alert/i.test(exceptionText) ? "client" : "server";
  return {
    problem: classifyTlsError(exceptionText),
    by,
    ...parseValidityDate(exceptionText),
    reason: messageIn(reason ?? seen.first),
  };
}

function messageIn({ text }: Evidence): string {
  return text.replace(/^.*(?:Exception|Error): (?=.)/, "");
}

/** One or two may just come from a user who tries a command by hand. */
const minRefusals = 3;

function findRefusedClients({ tallies }: Facts): FindingOf<"client-refused">[] {
  const plain = tallies.of("netty-exception").filter(({ cause }) => /NotSslRecordException/.test(cause));
  return [tallies.of("client-refused"), plain].flatMap((refused) => {
    const isMany = refused.reduce((sum, { count }) => sum + count, 0) >= minRefusals;
    const detail = { kind: "client-refused", plain: refused === plain } as const;
    return isMany ? [findingFromLogs("warning", sidsOf(refused), refused, detail)] : [];
  });
}
