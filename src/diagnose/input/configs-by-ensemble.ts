/** Which configurations are those of one ensemble, where logs of several are given and the names of files do not tell. */
import type { LogRecord } from "../../logs/model/record.ts";
import { type ConfigFile, isWildcard } from "../evidence/config/zoo-cfg.ts";

/** The first records of one of several ensembles, and those of the others. */
export interface EnsembleRecords {
  readonly own: readonly LogRecord[];
  readonly others: readonly LogRecord[];
}

/** Without those that have none of its servers, or whose addresses are those of another one alone. */
export function selectEnsembleConfigs(configs: readonly ConfigFile[], { own, others }: EnsembleRecords): ConfigFile[] {
  const sids = new Set(own.map(({ sid }) => sid));
  const [here, there] = [placesIn(own), placesIn(others)];
  return configs.filter((config) => {
    const { servers } = config;
    if (servers.size > 0 && ![...servers.keys()].some((id) => sids.has(id))) return false;
    return fits(config, here) || !fits(config, there);
  });
}

/** Where a server is for elections; a host may have a name and a number. */
interface Place {
  readonly sid: number;
  readonly hosts: readonly string[];
  readonly port: number;
}

/** Where servers listen, and where they are called. */
function placesIn(records: readonly LogRecord[]): Place[] {
  const places = new Map<string, Place>();
  for (const { sid: own, entry } of records) {
    const listens = entry.kind === "failure" && entry.signature === "listens" ? entry.args["address"] : undefined;
    const [sid, address] = entry.kind === "unreachable" ? [entry.to, entry.address] : [own, listens];
    const [, hosts = "", port] = /^(.*):(\d+)$/.exec(address ?? "") ?? [];
    if (port) places.set(`${sid} ${address}`, { sid, hosts: hosts.split("/"), port: Number(port) });
  }
  return [...places.values()];
}

function fits({ servers }: ConfigFile, places: readonly Place[]): boolean {
  return places.some(({ sid, hosts, port }) =>
    servers
      .get(sid)
      ?.endpoints.some(
        ({ host, electionPort }) => electionPort === port && (hosts.includes(host) || hosts.some(isWildcard)),
      ),
  );
}
