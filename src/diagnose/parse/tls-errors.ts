import type { TlsProblem } from "../model/finding-types/connection-problems.ts";

const problems: readonly (readonly [TlsProblem, RegExp])[] = [
  ["plain", /[Uu]nrecognized SSL message|plaintext connection/],
  ["time", /expired|NotAfter|NotBefore|validity check failed/i],
  ["name", /No subject alternative|No name matching|doesn't match|Failed to verify (?:both )?host/i],
  [
    "version",
    /protocol_version|No appropriate protocol|cipher suites in common|handshake_failure|requested protocol \S+ (?:is )?not enabled|protocol versions? ?\[?\S+ (?:are|is) not accepted/i,
  ],
  ["missing", /Empty (?:client|server) certificate chain|null cert chain|peer not authenticated/i],
  ["refused", /fatal alert: (?:certificate_unknown|unknown_ca|bad_certificate)/i],
  ["untrusted", /PKIX|certification path|trusted certificate|trust anchor/i],
];

export function classifyTlsError(cause: string): TlsProblem {
  return problems.find(([, text]) => text.test(cause))?.[0] ?? "other";
}

export function isKeyStoreError(cause: string): boolean {
  return cause.includes("X509Exception");
}

const months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/** Java prints "NotAfter: Sat Dec 19 13:15:12 UTC 2026". */
export function parseValidityDate(cause: string): { readonly ends: string | null; readonly begins: string | null } {
  const dayOf = (which: string) => {
    const [, month = "", day = "", year] =
      new RegExp(`${which}: \\w+ (\\w+) (\\d+) [\\d:]+ \\S+ (\\d{4})`).exec(cause) ?? [];
    const at = months.indexOf(month) + 1;
    return year === undefined || at === 0 ? null : `${year}-${String(at).padStart(2, "0")}-${day.padStart(2, "0")}`;
  };
  return { ends: dayOf("NotAfter"), begins: dayOf("NotBefore") };
}
