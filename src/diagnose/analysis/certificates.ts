/** Finds certificates that servers do not accept from each other. */

import type { ServerLog } from "../evidence/server-log/server-log.ts";
import { type Facts, singleOccurrence } from "../facts/facts.ts";
import type { TlsProblem } from "../model/findings/connections.ts";
import type { Occurrence } from "../model/repeated-log-message.ts";
import { exceptionMessageOf } from "../parse/java-errors.ts";
import { classifyTlsError, isKeyStoreError } from "../parse/tls-errors.ts";

const certificateProblems: ReadonlySet<TlsProblem> = new Set<TlsProblem>(["time", "name", "untrusted", "refused"]);

export function isCertificateProblem(problem: TlsProblem): boolean {
  return certificateProblems.has(problem);
}

/** One server's rejection of another's certificate. */
export interface Refusal {
  readonly problem: TlsProblem;
  /** The owner of the certificate and the server that rejects it; null if unknown. */
  readonly of: number | null;
  readonly by: number | null;
  /** The server that logged it, and the peer that it connected to; null for an incoming connection. */
  readonly teller: number;
  readonly to: number | null;
  readonly address: string;
  readonly said: string;
  readonly seen: Occurrence;
  readonly reasons: readonly Occurrence[];
}

export function findCertificateRefusals({ sid, tls }: ServerLog): Refusal[] {
  return tls.all.flatMap(({ peer, address, said, seen, reason }): Refusal[] => {
    const problem = classifyTlsError(said);
    if (isKeyStoreError(said) || !isCertificateProblem(problem)) return [];
    // An alert comes from the peer, and is about the certificate that the peer received.
    const [of, by] = /fatal alert/i.test(said) ? [sid, peer] : [peer, sid];
    const to = address === "" ? null : peer;
    const reasons = reason ? [singleOccurrence(reason)] : [];
    return [{ problem, of, by, teller: sid, to, address, said, seen, reasons }];
  });
}

/**
 * Returns why a server cannot load its own certificates, or null if that is not the error. `cause` is the first
 * exception; the last one has the reason.
 */
export function describeKeyStoreError(cause: string, stream: number, { tallies }: Facts): string | null {
  if (!isKeyStoreError(cause)) return null;
  const below = tallies.of("caused-by").filter((tally) => tally.stream === stream);
  const reason = below.map(({ args }) => /(?:Key|Trust)ManagerException: (.*)/.exec(args["cause"] ?? "")?.[1]);
  return exceptionMessageOf(reason.find((one) => one !== undefined) ?? cause);
}
