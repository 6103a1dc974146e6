import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../ensemble-state/ensemble-state.ts";
import { isFragment } from "../../evidence/server-log/detect-log-excerpt.ts";
import type { FindingOf } from "../../model/finding-helpers.ts";
import { isKnownSid } from "../../model/server-id.ts";

export const standstillRule: Rule<"standstill"> = {
  kind: "standstill",
  summary: "A server spends minutes reading or writing its data, or shutting down, and is missing meanwhile.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  tags: ["blocks-leading"],
  check: findStandstills,
  basis: ({ dataMs }) => (dataMs === null ? "inferred" : "observed"),
  needsWholeLog: ({ dataMs }) => dataMs === null,
  servers: { cutOff: ({ sids }) => sids },
};

/** A server must hang for this many ms to be reported. Shorter pauses are normal if it has a lot of data. */
const minStandstillMs = 60_000;

function findStandstills({ logs }: Facts): FindingOf<"standstill">[] {
  return logs.flatMap((log): FindingOf<"standstill">[] => {
    const { sid, standstill, hasGaps } = log;
    const { data, leaving } = standstill;
    // A long pause in a log may only mean that lines are missing. Trust a short excerpt only if it also mentions slow
    // loading or saving.
    const isWhole = !hasGaps && (data !== undefined || !isFragment(log));
    const own = leaving && isWhole && leaving.ms >= minStandstillMs ? leaving : undefined;
    const longest = own ?? (data && data.ms >= minStandstillMs ? data : undefined);
    if (!longest) return [];
    const lines = [...(own ? [own.from] : []), ...(data && data.ms >= minStandstillMs ? [data.to] : [longest.to])];
    const detail = { kind: "standstill", ms: longest.ms, dataMs: data?.ms ?? null, left: own !== undefined } as const;
    return [
      findingFromLogs(own ? "error" : "warning", isKnownSid(sid) ? [sid] : [], lines.map(singleOccurrence), detail),
    ];
  });
}
