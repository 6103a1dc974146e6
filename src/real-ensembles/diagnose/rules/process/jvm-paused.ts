import { sortUnique } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { type Facts, findingFromFiles, findingFromLogs } from "../../facts/facts.ts";
import { serversOnHost } from "../../facts/hosts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const pausedRule: Rule<"paused"> = {
  kind: "paused",
  summary: "The JVM or its host was paused for 4 s or more.",
  severities: ["warning"],
  needs: ["server logs", "host output"],
  basis: "observed",
  tags: ["blocks-leading"],
  check: (facts) => [...findLoggedPauses(facts.logs), ...findGcPauses(facts)],
};

/** A pause this long can make client sessions expire. */
const longPauseMs = 4000;

function findLoggedPauses(logs: readonly ServerLog[]): FindingOf<"paused">[] {
  return logs.flatMap(({ sid, stalls: { pause } }): FindingOf<"paused">[] => {
    if (!pause || pause.longestMs < longPauseMs) return [];
    return [findingFromLogs("warning", [sid], [pause], { kind: "paused", longestMs: pause.longestMs })];
  });
}

function findGcPauses(facts: Facts): FindingOf<"paused">[] {
  const { collections } = facts.machines;
  if (collections.length === 0) return [];
  const sids = sortUnique(collections.flatMap(({ host }) => serversOnHost(host, facts)));
  const longestMs = Math.max(...collections.map(({ ms }) => ms));
  const evidence = collections.map((one) => one.evidence);
  return [findingFromFiles("warning", sids, evidence, { kind: "paused", longestMs })];
}
