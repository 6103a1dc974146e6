import type { LogRecord } from "../../logs/records.ts";
import { type ConfigFile, isWildcard } from "../evidence/config/zoo-cfg.ts";

/** The first records of one ensemble, and of all others in the input. */
export interface EnsembleRecords {
  readonly own: readonly LogRecord[];
  readonly others: readonly LogRecord[];
}

/** Selects the configurations whose ids and addresses may belong to the logs in `own`. */
export function selectEnsembleConfigs(configs: readonly ConfigFile[], { own, others }: EnsembleRecords): ConfigFile[] {
  const sids = new Set(own.map(({ sid }) => sid));
  const [ownAddresses, otherAddresses] = [findElectionAddresses(own), findElectionAddresses(others)];
  return configs.filter((config) => {
    const { servers } = config;
    if (servers.size > 0 && ![...servers.keys()].some((id) => sids.has(id))) return false;
    return listsAnyAddress(config, ownAddresses) || !listsAnyAddress(config, otherAddresses);
  });
}

/** `hosts` may have both a name and an IP address. */
interface ElectionAddress {
  readonly sid: number;
  readonly hosts: readonly string[];
  readonly port: number;
}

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
