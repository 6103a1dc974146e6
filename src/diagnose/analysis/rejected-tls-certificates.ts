import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import { type Facts, singleOccurrence } from "../facts/facts.ts";
import type { TlsProblem } from "../model/finding-types/connection-problems.ts";
import type { Occurrence } from "../model/repeated-log-message.ts";
import { exceptionMessageOf } from "../parse/java-errors.ts";
import { classifyTlsError, isKeyStoreError } from "../parse/tls-errors.ts";

const certificateProblems: ReadonlySet<TlsProblem> = new Set<TlsProblem>(["time", "name", "untrusted", "refused"]);

export function isCertificateProblem(problem: TlsProblem): boolean {
  return certificateProblems.has(problem);
}

export interface Refusal {
  readonly problem: TlsProblem;
  /** Null if unknown. */
  readonly certificateOwner: number | null;
  readonly rejectedBy: number | null;
  readonly loggedBy: number;
  readonly to: number | null;
  readonly address: string;
  readonly exceptionText: string;
  readonly seen: Occurrence;
  readonly reasons: readonly Occurrence[];
}

export function findCertificateRefusals({ sid, tls }: ServerLog): Refusal[] {
  return tls.all.flatMap(({ peer, address, exceptionText, seen, reason }): Refusal[] => {
    const problem = classifyTlsError(exceptionText);
    if (isKeyStoreError(exceptionText) || !isCertificateProblem(problem)) return [];
    // "fatal alert" means that the peer rejected this server's certificate. Any other error means that this server
    // rejected the peer's.
    const [certificateOwner, rejectedBy] = /fatal alert/i.test(exceptionText) ? [sid, peer] : [peer, sid];
    const to = address === "" ? null : peer;
    const reasons = reason ? [singleOccurrence(reason)] : [];
    return [{ problem, certificateOwner, rejectedBy, loggedBy: sid, to, address, exceptionText, seen, reasons }];
  });
}

export function describeKeyStoreError(cause: string, stream: number, { tallies }: Facts): string | null {
  if (!isKeyStoreError(cause)) return null;
  const below = tallies.of("caused-by").filter((tally) => tally.stream === stream);
  const reason = below.map(({ args }) => /(?:Key|Trust)ManagerException: (.*)/.exec(args["cause"] ?? "")?.[1]);
  return exceptionMessageOf(reason.find((one) => one !== undefined) ?? cause);
}
