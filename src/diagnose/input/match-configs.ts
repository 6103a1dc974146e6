/**
 * Works out which ensemble each configuration belongs to, from its server ids and addresses. This is needed if the
 * input covers several ensembles and the file names do not help.
 */
import type { LogRecord } from "../../logs/records.ts";
import { type ConfigFile, isWildcard } from "../evidence/config/zoo-cfg.ts";

/** The first log entries of one ensemble (`own`) and of all other ensembles in the input (`others`). */
export interface EnsembleRecords {
  readonly own: readonly LogRecord[];
  readonly others: readonly LogRecord[];
}

/**
 * Selects the configurations that may belong to one ensemble, when the input covers several ensembles. Compares the
 * server ids and addresses in each configuration with those in the logs. `own` has the ensemble's log records, and
 * `others` has the rest.
 */
export function selectEnsembleConfigs(configs: readonly ConfigFile[], { own, others }: EnsembleRecords): ConfigFile[] {
  const sids = new Set(own.map(({ sid }) => sid));
  const [ownAddresses, otherAddresses] = [findElectionAddresses(own), findElectionAddresses(others)];
  return configs.filter((config) => {
    const { servers } = config;
    if (servers.size > 0 && ![...servers.keys()].some((id) => sids.has(id))) return false;
    return listsAnyAddress(config, ownAddresses) || !listsAnyAddress(config, otherAddresses);
  });
}

/** The election address of a server. `hosts` may have both a name and an IP address. */
interface ElectionAddress {
  readonly sid: number;
  readonly hosts: readonly string[];
  readonly port: number;
}

/**
 * Returns the election addresses that logs mention, either when a server starts listening or when it fails to connect
 * to a peer.
 */
function findElectionAddresses(records: readonly LogRecord[]): ElectionAddress[] {
  const addresses = new Map<string, ElectionAddress>();
  for (const { sid: own, entry } of records) {
    const listens = entry.kind === "failure" && entry.signature === "listens" ? entry.args["address"] : undefined;
    const [sid, address] = entry.kind === "unreachable" ? [entry.to, entry.address] : [own, listens];
    const [, hosts = "", port] = /^(.*):(\d+)$/.exec(address ?? "") ?? [];
    if (port) addresses.set(`${sid} ${address}`, { sid, hosts: hosts.split("/"), port: Number(port) });
  }
  return [...addresses.values()];
}

function listsAnyAddress({ servers }: ConfigFile, addresses: readonly ElectionAddress[]): boolean {
  return addresses.some(({ sid, hosts, port }) =>
    servers
      .get(sid)
      ?.endpoints.some(
        ({ host, electionPort }) => electionPort === port && (hosts.includes(host) || hosts.some(isWildcard)),
      ),
  );
}
