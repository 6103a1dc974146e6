/** Servers that stand for minutes in reading or writing their data, or in shutting down: meanwhile they neither vote nor serve. */

import { isFragment } from "../../evidence/server-log/fragments.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";
import { isKnownSid } from "../../model/server-id.ts";

/** Shorter times are usual with much data, in ms. */
const longMs = 60_000;

export function standstillFindings({ logs }: Facts): Finding[] {
  return logs.flatMap((log): Finding[] => {
    const { sid, standstill, hasGaps } = log;
    const { data, leaving } = standstill;
    // Of a piece the lines between may be missing: there its data must show it.
    const isWhole = !hasGaps && (data !== undefined || !isFragment(log));
    const own = leaving && isWhole && leaving.ms >= longMs ? leaving : undefined;
    const longest = own ?? (data && data.ms >= longMs ? data : undefined);
    if (!longest) return [];
    const lines = [...(own ? [own.from] : []), ...(data && data.ms >= longMs ? [data.to] : [longest.to])];
    const detail = { kind: "standstill", ms: longest.ms, dataMs: data?.ms ?? null, left: own !== undefined } as const;
    return [
      findingFromLogs(own ? "error" : "warning", isKnownSid(sid) ? [sid] : [], lines.map(singleOccurrence), detail),
    ];
  });
}
