import type { Rule } from "../../engine/rule.ts";
import { minStandstillMs, type Stall } from "../../evidence/server-log/stall-tracker.ts";
import { isFragment, type ServerLog } from "../../evidence/server-log/summary.ts";
import { findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";
import { msOf } from "../../model/occurrence.ts";

export const standstillRule: Rule<"standstill"> = {
  kind: "standstill",
  summary: "A server took a minute or more to read or write its data, or to shut down.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  tags: ["blocks-leading"],
  endsBy: ["service"],
  check: ({ logs }) => logs.flatMap(findStandstills),
  basis: ({ dataMs }) => (dataMs === null ? "inferred" : "observed"),
  needsWholeLog: ({ dataMs }) => dataMs === null,
  servers: { cutOff: ({ sids }) => sids },
};

/** Stalls that are further apart have nothing to do with each other. */
const sameStallMs = 3_600_000;

function findStandstills(log: ServerLog): FindingOf<"standstill">[] {
  const { slowDataAccess: access, slowShutdown: shutdown } = log.stalls;
  const areApart = access && shutdown && Math.abs(msOf(access.to) - msOf(shutdown.to)) > sameStallMs;
  if (!areApart) return describeStandstill(log, access, shutdown);
  return [...describeStandstill(log, undefined, shutdown), ...describeStandstill(log, access, undefined)];
}

function describeStandstill(
  log: ServerLog,
  access: Stall | undefined,
  shutdown: Stall | undefined,
): FindingOf<"standstill">[] {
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
