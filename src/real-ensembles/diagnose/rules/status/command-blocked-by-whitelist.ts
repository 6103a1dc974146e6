import { sortUnique } from "../../../../core/lists.ts";
import { findingFromResponses, responsesInMode } from "../../analysis/status-responses.ts";
import type { Rule } from "../../engine/rule.ts";
import { findCommonSetup } from "../../evidence/containers.ts";
import { suggestsProbe } from "../../evidence/server-log/process-tracker.ts";
import { idsOnHost } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles, findingFromLogs } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { listOwnLives } from "../../facts/shared-files.ts";
import type { FindingOf, Severity } from "../../model/finding.ts";

export const commandBlockedRule: Rule<"command-blocked"> = {
  kind: "command-blocked",
  summary: "A server refuses a four-letter command, such as `ruok`, that is not in `4lw.commands.whitelist`.",
  severities: ["error", "warning", "note"],
  needs: ["server logs", "status output"],
  basis: "observed",
  // After each restart, the server serves until the probe begins.
  endsBy: ({ probed }) => (probed ? ["late-service"] : []),
  check: (facts) => [
    ...findRefusalsInLogs(facts),
    ...findRefusalsByStatus(facts),
    ...findRefusalsInClientOutput(facts),
  ],
};

function findRefusalsByStatus(facts: Facts): FindingOf<"command-blocked">[] {
  const refused = responsesInMode("refused", facts);
  const commands = [...new Set(refused.flatMap(({ command }) => command ?? []))];
  return refused.length === 0
    ? []
    : [findingFromResponses("note", refused, { kind: "command-blocked", probed: false, commands })];
}

function findRefusalsInClientOutput(facts: Facts): FindingOf<"command-blocked">[] {
  const { refusedCommands, configs, tallies } = facts;
  if (refusedCommands.length === 0 || tallies.of("command-blocked").length > 0) return [];
  const sids = sortUnique(refusedCommands.flatMap(({ host }) => idsOnHost(host, configs)));
  const commands = [...new Set(refusedCommands.flatMap((one) => one.commands))];
  const lines = refusedCommands.map(({ evidence }) => evidence);
  const probed = lines.some(({ text }) => /Liveness probe failed/.test(text));
  const detail = { kind: "command-blocked", commands, probed, ...findWhitelistSetting(facts, sids) } as const;
  return [findingFromFiles(severityOf(probed, facts), sids, lines, detail)];
}

function severityOf(probed: boolean, facts: Facts): Severity {
  if (probed) return "error";
  return determineLeadership(facts).isSeen ? "note" : "warning";
}

function findWhitelistSetting(facts: Facts, sids: readonly number[]): { readonly variable?: string } {
  const isOfChart = facts.objects.some(({ text }) => text.includes("fourlwCommandsWhitelist"));
  const variable = isOfChart ? "fourlwCommandsWhitelist" : findCommonSetup(facts, sids)?.commands;
  return variable ? { variable } : {};
}

/** Liveness probes send these. If the whitelist blocks one, a healthy server is restarted. */
const probeCommands: ReadonlySet<string> = new Set(["ruok", "srvr", "stat"]);

function findRefusalsInLogs(facts: Facts): FindingOf<"command-blocked">[] {
  const { tallies, kills } = facts;
  const blocked = tallies.of("command-blocked");
  if (blocked.length === 0) return [];
  const commands = [...new Set(blocked.map(({ args }) => String(args["command"])))].sort();
  const sids = new Set(blocked.map(({ sid }) => sid));
  const isStopped =
    kills.some(({ by, sid }) => by === "probe" && (sid === undefined || sids.has(sid))) ||
    listOwnLives(facts).some((one) => sids.has(one.sid) && one.series.some(suggestsProbe));
  const probed = isStopped && commands.some((command) => probeCommands.has(command));
  return [
    findingFromLogs(severityOf(probed, facts), [...sids], blocked, {
      kind: "command-blocked",
      commands,
      probed,
      ...findWhitelistSetting(facts, [...sids]),
    }),
  ];
}
