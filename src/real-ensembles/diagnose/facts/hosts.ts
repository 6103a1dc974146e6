import { isSameHost, selectOnHost } from "../../../core/formats/hosts.ts";
import { sidsOf, sortUnique } from "../../../core/lists.ts";
import { sidFromName } from "../../logs/sid-from-name.ts";
import type { StatusResponse } from "../evidence/status-responses.ts";
import { type ConfigFile, type ConfigServer, idsOnHost } from "../evidence/zoo-cfg.ts";
import { includesAny } from "../model/finding.ts";
import { portOf, stripPort } from "../parse/addresses.ts";
import type { Facts } from "./facts.ts";
import { findServingServers } from "./leadership.ts";
import { listFailuresOfEachLog } from "./logs.ts";

/** A larger number in a host name, as in node102, is not taken as a server id. */
const maxSidInName = 9;

/** Returns the servers on a host, from configurations or logs, or else from the host's name. */
export function serversOnHost(host: string | undefined, facts: Facts): number[] {
  if (host === undefined) return [];
  const { configs, members } = facts;
  const listed = serversListedOnHost(host, facts);
  if (listed.length > 0) return listed;
  const named = sidFromName(host, false);
  const isLikely = named !== undefined && named <= maxSidInName && configs.every(({ servers }) => servers.size === 0);
  return named !== undefined && (isLikely || members.has(named)) ? [named] : [];
}

/** Unlike `serversOnHost`, does not guess an id from a name such as "zk3". */
export function serversListedOnHost(host: string, { configs, logs }: Facts): number[] {
  const listed = idsOnHost(host, configs);
  if (listed.length > 0) return sortUnique(listed);
  const called = logs.flatMap(({ peers }) => [
    ...Array.from(peers.hosts, ([sid, address]) => ({ sid, address })),
    ...Array.from(peers.unreachable, ([sid, { address }]) => ({ sid, address })),
  ]);
  const named = called.flatMap(({ sid, address }) =>
    stripPort(address)
      .split("/")
      .map((name) => ({ sid, host: name })),
  );
  return sortUnique(sidsOf(selectOnHost(named, host)));
}

/** The `server.N` lines of all configurations. */
export function listServerLines(configs: readonly ConfigFile[]): ConfigServer[] {
  return configs.flatMap(({ servers }) => [...servers.values()]);
}

/** Returns the election ports of `sids` (all servers if empty), or none if 3888 is among them. */
function portsFromFailedConnections(sids: readonly number[], { logs }: Facts): number[] {
  const called = listFailuresOfEachLog(logs).filter(({ peer }) => sids.length === 0 || sids.includes(peer));
  const ports = called.map(({ address }) => Number(portOf(address) ?? 3888));
  return ports.includes(3888) ? [] : sortUnique(ports);
}

/** The quorum and election ports, from the configuration, the logs or the defaults. */
export function peerPorts(sids: readonly number[], facts: Facts): number[] {
  const servers = listServerLines(facts.configs).filter(({ id }) => sids.includes(id));
  const ports = servers.flatMap(({ endpoints }) =>
    endpoints.flatMap(({ quorumPort, electionPort }) => [quorumPort, electionPort]),
  );
  const called = ports.length > 0 ? ports : portsFromFailedConnections(sids, facts);
  return called.length > 0 ? sortUnique(called) : [2888, 3888];
}

export function electionPorts(sids: readonly number[], facts: Facts): number[] {
  const servers = listServerLines(facts.configs).filter(({ id }) => sids.includes(id));
  const ports = servers.flatMap(({ endpoints }) => endpoints.map(({ electionPort }) => electionPort));
  const called = ports.length > 0 ? ports : portsFromFailedConnections(sids, facts);
  return called.length > 0 ? sortUnique(called) : [3888];
}

export function clientPorts(sids: readonly number[], { configs }: Facts): number[] {
  const inLines = listServerLines(configs).flatMap(({ id, clientPort, secure }) =>
    sids.includes(id) ? (clientPort ?? secure?.port ?? []) : [],
  );
  const set = configs.flatMap(({ settings }) => Number(settings.get("clientPort")?.value ?? Number.NaN));
  const ports = [...inLines, ...set].filter((port) => Number.isInteger(port));
  return ports.length > 0 ? sortUnique(ports) : [2181];
}

/** Whether the line of server `id` names `host`, with or without a domain. */
export function isHostOf(host: string, id: number, { configs }: Facts): boolean {
  return idsOnHost(host, configs).includes(id);
}

export function isOneHost({ configs }: Facts): boolean {
  const hosts = configs.map(
    ({ servers }) => new Set([...servers.values()].flatMap(({ endpoints }) => endpoints.map(({ host }) => host))),
  );
  return hosts.some(({ size }) => size > 0) && hosts.every(({ size }) => size <= 1);
}

export function isHostServing(host: string | undefined, sids: readonly number[], facts: Facts): boolean {
  const isOwn = (one: StatusResponse) =>
    isSameHost(one.host, host) || (one.sid !== undefined && sids.includes(one.sid));
  return (
    includesAny(findServingServers(facts), sids) ||
    facts.answers.some((one) => isOwn(one) && /^(?:leader|follower|observer)$/.test(one.mode))
  );
}

export function unidentifiedHosts(
  all: readonly { readonly host: string | undefined; readonly sids: readonly number[] }[],
): string[] {
  return [...new Set(all.flatMap(({ host, sids }) => (sids.length === 0 && host !== undefined ? [host] : [])))];
}
