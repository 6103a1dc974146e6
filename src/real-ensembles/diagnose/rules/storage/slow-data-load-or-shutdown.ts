import type { Rule } from "../../engine/rule.ts";
import { isFragment, type ServerLog } from "../../evidence/server-log/summary.ts";
import { findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const standstillRule: Rule<"standstill"> = {
  kind: "standstill",
  summary: "A server spends minutes reading or writing its data, or shutting down, and is missing meanwhile.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  tags: ["blocks-leading"],
  endsBy: ["service"],
  check: ({ logs }) => logs.flatMap(findStandstill),
  basis: ({ dataMs }) => (dataMs === null ? "inferred" : "observed"),
  needsWholeLog: ({ dataMs }) => dataMs === null,
  servers: { cutOff: ({ sids }) => sids },
};

/** Shorter pauses are normal if a server has a lot of data. */
const minStandstillMs = 60_000;

function findStandstill(log: ServerLog): FindingOf<"standstill">[] {
  const { slowestDataAccess: access, slowestShutdown: shutdown } = log.stalls;
  // A long time between two log lines can also mean that lines were cut from the log.
  const canTrustPause = !log.hasGaps && (access !== undefined || !isFragment(log));
  const slowShutdown = shutdown && canTrustPause && shutdown.ms >= minStandstillMs ? shutdown : undefined;
  const slowAccess = access && access.ms >= minStandstillMs ? access : undefined;
  const longest = slowShutdown ?? slowAccess;
  if (!longest) return [];
  const seen = [...(slowShutdown ? [slowShutdown.from] : []), (slowAccess ?? longest).to].map(singleOccurrence);
  const detail = { ms: longest.ms, dataMs: access?.ms ?? null, left: slowShutdown !== undefined };
  return [findingFromLogs(slowShutdown ? "error" : "warning", [log.sid], seen, { kind: "standstill", ...detail })];
}
