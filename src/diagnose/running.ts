/** Servers that run, and yet cannot be what they are meant to be. */

import { sidsOf } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { type ConfigFile, findConfigOwner, isDynamic } from "./evidence/config/zoo-cfg.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import { type Facts, findingFromFiles, findingFromLogs, singleOccurrence } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";

export function runtimeFindings(about: Facts): Finding[] {
  return [...muteFindings(about), ...emptyFindings(about), ...portlessFindings(about), ...fileFindings(about)];
}

function fileFindings({ tallies, machines }: Facts): Finding[] {
  // What systemd allows it says more than what a shell does.
  const limits = machines.units.flatMap(({ limit }) => limit ?? []);
  return groupBy(tallies.of("open-files"), ({ sid }) => String(sid)).map((group) => {
    const one = findingFromLogs("error", sidsOf(group), group, { kind: "open-files" });
    return { ...one, evidence: [...one.evidence.slice(0, 3), ...limits.slice(0, 1)] };
  });
}

/** A leader that shuts down looks for another one, or ends, within seconds. */
const shutdownMs = 10_000;

/** Leaders that lead on though nobody takes their requests any more: an exception ended the thread that did. */
function muteFindings({ tallies, logs }: Facts): Finding[] {
  const thrown = tallies.of("peer-exception");
  return tallies.of("requests-end").flatMap(({ sid, last: { ms } }) => {
    const end = ms ?? 0;
    const why = thrown.find((one) => one.sid === sid && Math.abs((one.last.ms ?? 0) - end) < 1000);
    const isLeading = logs.some(
      ({ sid: own, state, service, until }) =>
        own === sid &&
        state === "LEADING" &&
        service.isDone &&
        (service.terms.at(-1)?.from.ms ?? end) < end &&
        until - end > shutdownMs,
    );
    if (!why || !isLeading) return [];
    const said = why.last.text;
    const reason = why.cause || null;
    return [
      findingFromLogs("error", [sid], [why], { kind: "ended", code: null, said, reason, thread: true, flaw: "bug" }),
    ];
  });
}

/** A dynamic file is written anew at each reconfiguration: a server that is killed meanwhile leaves it empty. */
function emptyFindings({ configs, myids, lives }: Facts): Finding[] {
  const empty = configs.filter((config) => isDynamic(config) && config.servers.size === 0);
  const ends = lives.flatMap((one) => [...one.ends.values()]);
  const refused = ends.filter(({ reason }) => /number of participants|w\/o participants/.test(reason ?? ""));
  return empty.map((config) => {
    const owner = findConfigOwner(config, myids, configs);
    const seen = [singleOccurrence(config.top), ...refused.map((end) => end.seen)];
    return findingFromLogs("error", owner === undefined ? [] : [owner], seen, {
      kind: "empty-dynamic",
      file: config.file,
    });
  });
}

/**
 * Servers to which no client can connect; the name of a thread tells it where the log is that of 3.5.5 or later. One that runs
 * alone has no such thread, and opens no port where it says that none is set.
 */
function portlessFindings({ logs, configs, tallies }: Facts): Finding[] {
  const isIn = (signature: string, stream: number) => tallies.of(signature).some((one) => one.stream === stream);
  const isAlone = ({ stream, isStarting }: ServerLog) =>
    ["stand-alone", "no-plain-port", "no-secure-port"].every((one) => isIn(one, stream)) &&
    !isIn("client-port", stream) &&
    !isStarting;
  const closed = logs.filter((log) => log.closed !== undefined || isAlone(log));
  const bare = configs.filter((config) => isPortless(config, configs));
  if (closed.length + bare.length === 0) return [];
  const unset = tallies.of("no-plain-port").filter(({ stream }) => closed.some((log) => log.stream === stream));
  const seen = unset.length > 0 ? unset : closed.flatMap((log) => (log.closed ? [singleOccurrence(log.closed)] : []));
  const sids = sidsOf(closed);
  if (seen.length > 0) return [findingFromLogs("error", sids, seen, { kind: "no-client-port" })];
  const lines = bare.map(({ servers, top }) => [...servers.values()][0]?.evidence ?? top);
  return [findingFromFiles("error", sids, lines, { kind: "no-client-port" })];
}

/** Whether a whole configuration gives no port: none of its own, none in a server line, none in a dynamic file. */
function isPortless({ settings, servers }: ConfigFile, configs: readonly ConfigFile[]): boolean {
  if (!settings.has("dataDir") || settings.has("clientPort") || settings.has("secureClientPort")) return false;
  const dynamic = settings.has("dynamicConfigFile") ? configs.filter((one) => !one.settings.has("dataDir")) : [];
  if (settings.has("dynamicConfigFile") && dynamic.length === 0) return false;
  const lines = [...servers.values(), ...dynamic.flatMap((one) => [...one.servers.values()])];
  return lines.length > 0 && lines.every(({ clientPort }) => clientPort === null);
}
