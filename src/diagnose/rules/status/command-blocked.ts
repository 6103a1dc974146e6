/** Servers that do not allow the commands by which others watch them. */

import { sortUnique } from "../../../trace/cluster/sids.ts";
import { isRepeatedlyStopped } from "../../ending.ts";
import { findCommonSetup } from "../../evidence/config/container-setup.ts";
import { type Facts, findingFromFiles, findingFromLogs } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Finding, Severity } from "../../model/finding.ts";

/** What servers log themselves of such commands says the same. */
export function refusedCommandFindings(about: Facts): Finding[] {
  const { refusedCommands, configs, tallies } = about;
  if (refusedCommands.length === 0 || tallies.of("command-blocked").length > 0) return [];
  const hosts = new Set(refusedCommands.map(({ host }) => host));
  const servers = configs.flatMap((config) => [...config.servers.values()]);
  const sids = sortUnique(
    new Set(servers.flatMap(({ id, endpoints }) => (endpoints.some((one) => hosts.has(one.host)) ? [id] : []))),
  );
  const commands = [...new Set(refusedCommands.flatMap((one) => one.commands))];
  const lines = refusedCommands.map(({ evidence }) => evidence);
  const probed = lines.some(({ text }) => /Liveness probe failed/.test(text));
  const detail = { kind: "command-blocked", commands, probed, ...findWhitelistSetting(about, sids) } as const;
  return [findingFromFiles(severityOf(probed, about), sids, lines, detail)];
}

/** Who serves does so, whatever those hear who watch it. */
export function severityOf(probed: boolean, about: Facts): Severity {
  if (probed) return "error";
  return determineLeadership(about).isSeen ? "note" : "warning";
}

/** The variable by which containers are told what they allow, or the value of a chart, where these are known. */
export function findWhitelistSetting(about: Facts, sids: readonly number[]): { readonly variable?: string } {
  const isOfChart = about.objects.some(({ lines }) => lines.some((line) => /fourlwCommandsWhitelist/.test(line)));
  const variable = isOfChart ? "fourlwCommandsWhitelist" : findCommonSetup(about, sids)?.commands;
  return variable ? { variable } : {};
}

/** What liveness probes ask: where that is refused, a healthy server is restarted. */
const probing: ReadonlySet<string> = new Set(["ruok", "srvr", "stat"]);

export function blockedCommandFindings(about: Facts): Finding[] {
  const { tallies, kills, lives } = about;
  const blocked = tallies.of("command-blocked");
  if (blocked.length === 0) return [];
  const commands = [...new Set(blocked.map(({ args }) => String(args["command"])))].sort();
  const sids = new Set(blocked.map(({ sid }) => sid));
  const isStopped =
    kills.some(({ by, sid }) => by === "probe" && (sid === undefined || sids.has(sid))) ||
    lives.some((one) => sids.has(one.sid) && isRepeatedlyStopped(one));
  const probed = isStopped && commands.some((command) => probing.has(command));
  return [
    findingFromLogs(severityOf(probed, about), [...sids], blocked, {
      kind: "command-blocked",
      commands,
      probed,
      ...findWhitelistSetting(about, [...sids]),
    }),
  ];
}
