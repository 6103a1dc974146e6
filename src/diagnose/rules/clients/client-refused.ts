/** TLS handshakes with clients that fail: one finding for each reason, which the innermost exception says. */

import { sidsOf } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { isFragment } from "../../evidence/server-log/fragments.ts";
import type { Handshake } from "../../evidence/server-log/tls-tracker.ts";
import { type Facts, findingFromLogs } from "../../facts/facts.ts";
import type { Evidence, Finding } from "../../model/finding.ts";
import type { ClientTls } from "../../model/findings/connections.ts";
import { classifyTlsError, isKeyStoreError, parseValidityDate } from "../../parse/tls-errors.ts";

/** Fewer may be a scanner, or somebody who tries; in a piece of a log they were chosen. */
const manyFailed = 3;

/** Who hangs up, or speaks no TLS at all, has no trouble with certificates. */
const ofOthers = /NotSslRecord|ClosedChannel|Connection (?:closed|reset)|handshake timed out/;

export function clientTlsFindings(about: Facts): Finding[] {
  const { logs, tallies } = about;
  const all = logs.flatMap((log) => log.tls.clients.map((one) => ({ log, ...one, tls: tlsOf(one) })));
  const failed = all.filter(({ said, seen }) => !ofOthers.test(said + seen.first.text) && !isKeyStoreError(said));
  const groups = groupBy(failed, ({ tls: { problem, by } }) => `${problem} ${by}`);
  const told = groups.filter((group) => {
    const count = group.reduce((sum, { seen }) => sum + seen.count, 0);
    return count >= manyFailed || group.some(({ log }) => isFragment(log));
  });
  if (told.length > 0)
    return told.map((group) => {
      const [{ tls, reason }] = group;
      const seen = group.map((one) => one.seen);
      const sids = sidsOf(group.map(({ log }) => log));
      const finding = findingFromLogs("warning", sids, seen, { kind: "client-refused", plain: false, tls });
      // The line that says why is no other failure.
      return { ...finding, evidence: [...finding.evidence.slice(0, 3), ...(reason ? [reason] : [])] };
    });
  // Where errors alone are logged, the exceptions are left out.
  const mute = tallies.of("client-handshake").filter(({ stream }) => {
    const log = logs.find((one) => one.stream === stream);
    return log?.tls.clients.length === 0 && tallies.of("netty-exception").every((one) => one.stream !== stream);
  });
  if (mute.reduce((sum, { count }) => sum + count, 0) < manyFailed) return [];
  const tls: ClientTls = { problem: "other", by: "server", ends: null, begins: null, reason: null };
  return [findingFromLogs("warning", sidsOf(mute), mute, { kind: "client-refused", plain: false, tls })];
}

function tlsOf({ said, seen, reason }: Handshake): ClientTls {
  // An alert is what the client says, of the certificate that it got.
  const by = /fatal alert/i.test(said) ? "client" : "server";
  return { problem: classifyTlsError(said), by, ...parseValidityDate(said), reason: messageIn(reason ?? seen.first) };
}

/** What the last exception says that a line names. */
function messageIn({ text }: Evidence): string {
  return text.replace(/^.*(?:Exception|Error): (?=.)/, "");
}
