import { type ConfigFile, findConfigOwner } from "../evidence/config/zoo-cfg.ts";
import type { Facts } from "../facts/facts.ts";
import type { Evidence } from "../model/finding.ts";
import { isRemoteHost } from "../parse/localhost-addresses.ts";

export interface HostAddressBinding {
  readonly sid: number;
  /** With the election port, such as "192.0.2.7:3888". */
  readonly address: string;
  readonly evidence: Evidence;
}

/** Finds containers whose own `server.N` line has the Docker host's address, which does not exist inside them. */
export function findHostAddressBindings({ configs, myids }: Pick<Facts, "configs" | "myids">): HostAddressBinding[] {
  return configs.flatMap((config) => {
    const sid = findConfigOwner(config, myids, configs);
    const own = sid === undefined ? undefined : config.servers.get(sid);
    const [place] = own?.endpoints ?? [];
    const isBound = isForwarding(config) && own?.endpoints.every(({ host }) => isRemoteHost(host));
    if (!own || !place || !isBound) return [];
    return [{ sid: own.id, address: `${place.host}:${place.electionPort}`, evidence: own.evidence }];
  });
}

function isForwarding({ forwarded, isOpen, settings, servers }: ConfigFile): boolean {
  return servers.size > 1 && !isOpen && (forwarded?.size ?? 0) > 0 && !settings.has("quorumListenOnAllIPs");
}
