import { sidsOf } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { findingFromFiles, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { msOf } from "../../model/occurrence.ts";

export const noClientPortRule: Rule<"no-client-port"> = {
  kind: "no-client-port",
  summary: "A server has no client port, so no client can connect.",
  severities: ["error"],
  needs: ["server logs", "zoo.cfg"],
  basis: "observed",
  tags: ["server-trait"],
  check({ logs, configs, tallies }) {
    const isIn = (signature: string, stream: number) => tallies.of(signature).some((one) => one.stream === stream);
    const isPortlessStandalone = ({ stream, isStarting }: ServerLog) =>
      ["stand-alone", "no-plain-port", "no-secure-port"].every((one) => isIn(one, stream)) &&
      !isIn("client-port", stream) &&
      !isStarting;
    const portlessLogs = logs.filter((log) => log.noClientPortLine !== undefined || isPortlessStandalone(log));
    const portlessConfigs = configs.filter((config) => isPortless(config, configs));
    if (portlessLogs.length + portlessConfigs.length === 0) return [];
    const unset = tallies.of("no-plain-port").filter((line) => portlessLogs.some((log) => isOfPortlessRun(line, log)));
    const seen =
      unset.length > 0
        ? unset
        : portlessLogs.flatMap((log) => (log.noClientPortLine ? [singleOccurrence(log.noClientPortLine)] : []));
    const sids = sidsOf(portlessLogs);
    if (seen.length > 0) return [findingFromLogs("error", sids, seen, { kind: "no-client-port" })];
    const lines = portlessConfigs.map(
      ({ servers, firstSetting }) => [...servers.values()][0]?.evidence ?? firstSetting,
    );
    return [findingFromFiles("error", sids, lines, { kind: "no-client-port" })];
  },
  causedBy: [
    {
      kind: "misread-key",
      because: "The `clientPort` key is misread.",
      when: (_effect, cause) => cause.keys.includes("clientPort"),
    },
  ],
};

/** A later process logs "clientPort is not set" too, if it has the port in its server line. */
function isOfPortlessRun({ stream, last }: FailureCount, log: ServerLog): boolean {
  return stream === log.stream && msOf(last) <= msOf(log.noClientPortLine ?? last);
}

function isPortless({ settings, servers, isPartial }: ConfigFile, configs: readonly ConfigFile[]): boolean {
  if (isPartial) return false;
  if (!settings.has("dataDir") || settings.has("clientPort") || settings.has("secureClientPort")) return false;
  const dynamic = settings.has("dynamicConfigFile") ? configs.filter((one) => !one.settings.has("dataDir")) : [];
  if (settings.has("dynamicConfigFile") && dynamic.length === 0) return false;
  const lines = [...servers.values(), ...dynamic.flatMap((one) => [...one.servers.values()])];
  return lines.length > 0 && lines.every(({ clientPort, secure }) => clientPort === null && !secure);
}
