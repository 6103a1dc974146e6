import type { Rule } from "../../engine/rule.ts";
import { isFragment } from "../../evidence/server-log/detect-partial-log.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";
import { isKnownSid } from "../../model/member.ts";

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

/** Shorter pauses are normal if a server has a lot of data. */
const minStandstillMs = 60_000;

function findStandstills({ logs }: Facts): FindingOf<"standstill">[] {
  return logs.flatMap((log): FindingOf<"standstill">[] => {
    const { sid, stalls, hasGaps } = log;
    const { slowestDataAccess, slowestShutdown } = stalls;
    // A long time between two log lines can also mean that lines were cut from the log.
    const canTrustPause = !hasGaps && (slowestDataAccess !== undefined || !isFragment(log));
    const slowShutdown =
      slowestShutdown && canTrustPause && slowestShutdown.ms >= minStandstillMs ? slowestShutdown : undefined;
    const longest =
      slowShutdown ?? (slowestDataAccess && slowestDataAccess.ms >= minStandstillMs ? slowestDataAccess : undefined);
    if (!longest) return [];
    const lines = [
      ...(slowShutdown ? [slowShutdown.from] : []),
      ...(slowestDataAccess && slowestDataAccess.ms >= minStandstillMs ? [slowestDataAccess.to] : [longest.to]),
    ];
    const detail = {
      kind: "standstill",
      ms: longest.ms,
      dataMs: slowestDataAccess?.ms ?? null,
      left: slowShutdown !== undefined,
    } as const;
    return [
      findingFromLogs(
        slowShutdown ? "error" : "warning",
        isKnownSid(sid) ? [sid] : [],
        lines.map(singleOccurrence),
        detail,
      ),
    ];
  });
}
