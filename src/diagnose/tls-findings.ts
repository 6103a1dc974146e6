/** TLS between servers: each side says only a part of why it fails. */

import { sidsOf } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { certificateFindings, isCertificateProblem } from "./certificates.ts";
import { type Facts, findingFromLogs } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";
import { exceptionMessageOf } from "./parse/java-errors.ts";
import { classifyTlsError, isKeyStoreError } from "./parse/tls-errors.ts";

/** @param findings of connections, those among them that TLS broke */
export function withTls(findings: Finding[], about: Facts): Finding[] {
  const all = [...findings, ...certificateFindings(about), ...clientStoreFindings(about), ...keylessFindings(about)];
  return all.some(({ kind }) => kind === "tls") ? all : [...all, ...refusedFindings(about)];
}

/** Stores that are read when the first client comes, not at the start. */
function clientStoreFindings(about: Facts): Finding[] {
  return groupBy(about.tallies.of("client-store"), ({ stream }) => String(stream)).flatMap((group) => {
    const reason = describeKeyStoreError(group[0].cause, group[0].stream, about);
    return reason === null ? [] : [findingFromLogs("error", sidsOf(group), group, { kind: "key-store", reason })];
  });
}

/** Servers that are to speak TLS with others, and have no key of their own for it. */
function keylessFindings({ tallies }: Facts): Finding[] {
  const all = tallies.of("no-key-store");
  const [one] = all;
  return one ? [findingFromLogs("error", sidsOf(all), all, { kind: "key-store", reason: one.first.text })] : [];
}

/** Connections that others open, and that TLS breaks: who they are the log does not say. */
function refusedFindings({ tallies, members }: Facts): Finding[] {
  const refused = tallies
    .of("challenge")
    .filter(({ cause }) => /SSL|[Cc]ertificate/.test(cause) && !isCertificateProblem(classifyTlsError(cause)));
  return groupBy(refused, ({ cause }) => classifyTlsError(cause)).map((group) => {
    const detail = {
      peer: null,
      peers: [],
      address: "",
      problem: classifyTlsError(group[0].cause),
      certificate: null,
    } as const;
    return findingFromLogs("error", sidsOf(group), group, { kind: "tls", ...detail, standing: members.standing([]) });
  });
}

/**
 * Why a server cannot load its own certificates, which the last of several exceptions says; null where it can.
 *
 * @param cause the first of them
 */
export function describeKeyStoreError(cause: string, stream: number, { tallies }: Facts): string | null {
  if (!isKeyStoreError(cause)) return null;
  const below = tallies.of("caused-by").filter((tally) => tally.stream === stream);
  const reason = below.map(({ args }) => /(?:Key|Trust)ManagerException: (.*)/.exec(args["cause"] ?? "")?.[1]);
  return exceptionMessageOf(reason.find((one) => one !== undefined) ?? cause);
}
