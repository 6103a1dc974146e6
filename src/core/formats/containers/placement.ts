/** Where containers run and how they reach each other, whichever tool defines them (Docker's "Networking overview"). */

import { fieldsOf, listOf } from "../object-type-guards.ts";

/**
 * Why a container does not run:
 * - `state`: Docker reports another state than "running"
 * - `profile`: COMPOSE_PROFILES leaves out its profiles
 * - `replicas`: it has 0 replicas
 */
export type StopReason = "state" | "profile" | "replicas";

export const hostNetwork = "host";
export const defaultBridge = "bridge";
export const noNetwork = "none";

/** Whether Docker resolves the names of containers on the network. */
export function hasNames(network: string): boolean {
  return ![hostNetwork, defaultBridge, noNetwork].includes(network);
}

export interface Placement {
  readonly name: string | undefined;
  readonly isServer: boolean;
  readonly stopped?: StopReason | undefined;
  /** The Compose profiles of which one must be chosen to start it. Empty if `.env` has chosen. */
  readonly profiles?: readonly string[];
  /** Compose's `container_name`. */
  readonly containerName?: string | undefined;
  /** It takes another container's `volumes`, or has a static address outside its network's `subnet`. */
  readonly doubt?: "volumes" | "subnet" | undefined;
  /** The container's names and fixed addresses on each of its networks. */
  readonly networks: ReadonlyMap<string, readonly string[]>;
  readonly hasUnknownNetwork?: boolean;
  /** The container itself resolves these names on any network but the host's. */
  readonly ownNames: readonly string[];
  /** The address or the container that each extra host or link stands for. */
  readonly addedHosts: ReadonlyMap<string, string>;
  readonly hostPorts: readonly HostPorts[];
}

/** The containers that are defined together, as by a Compose project or a script. */
export interface Site {
  readonly placements: readonly Placement[];
  /** Set if it spreads the containers over machines. */
  readonly orchestrator?: "swarm" | "kubernetes" | undefined;
  /** Nothing shows Swarm, but a server has settings that are mostly written for it. */
  readonly mayBeSwarm?: boolean;
  /** Whether something outside the input may give this name to a container. */
  readonly mayDefine: (host: string) => boolean;
}

/** A range of ports that are all published. `address` is empty for all addresses of the host. */
interface HostPorts {
  readonly address: string;
  readonly from: number;
  readonly to: number;
}

/** Reads `2181:2181`, `127.0.0.1:2181:2181`, `2888-2890:2888-2890` and `{ published: 2181 }`. */
export function parseHostPorts(ports: unknown): HostPorts[] {
  return listOf(ports).flatMap((port) => {
    const { host_ip = "", published, protocol = "tcp" } = fieldsOf(port);
    const text = published === undefined ? String(port) : `${host_ip}:${published}:0/${protocol}`;
    const [, address = "", from, to = from, targets = ""] =
      /^(?:(.*):)?([1-9]\d*)(?:-(\d+))?:([\d-]+)(?:\/tcp)?$/.exec(text) ?? [];
    // With `2181-2183:2181`, Docker picks any free port of the range.
    const isFixed = from === to || targets.includes("-");
    return from && isFixed ? [{ address: address.replace("0.0.0.0", ""), from: Number(from), to: Number(to) }] : [];
  });
}

/** @param hosts such as `zk1:10.0.0.1` or `zk1=10.0.0.1`, and `links` such as `container` or `container:alias` */
export function parseAddedHosts(hosts: readonly string[], links: readonly string[]): Map<string, string> {
  const added = new Map<string, string>();
  for (const [name = "", address = ""] of hosts.map((host) => host.split(/[:=](.*)/))) added.set(name, address);
  for (const [container = "", alias = container] of links.map((link) => link.split(":"))) added.set(alias, container);
  return added;
}

/** Docker resolves both `NAME` and `NAME.NETWORK`. */
export function hasHost({ networks }: Placement, host: string, isOn = (_network: string) => true): boolean {
  const isHost = (own: string) => own.toLowerCase() === host.toLowerCase();
  return [...networks].some(
    ([network, hosts]) => isOn(network) && hosts.some((own) => isHost(own) || isHost(`${own}.${network}`)),
  );
}

/** Docker also writes the first label of a dotted host name into the container's /etc/hosts. */
export function isOwnFirstLabel(host: string, { ownNames }: Placement): boolean {
  return ownNames.some((name) => name.startsWith(`${host}.`)) && !host.includes(".");
}

/** The containers that `from` reaches at `host`, or would reach if they ran. */
export function resolveHost(host: string, from: Placement, { placements }: Site): Placement[] {
  const isOwn = from.ownNames.includes(host) || isOwnFirstLabel(host, from);
  if (isOwn && !from.networks.has(hostNetwork)) return [from];
  const added = from.addedHosts.get(host);
  const isShared = (network: string) => from.networks.has(network);
  return placements.filter((one) => hasHost(one, added ?? host, isShared) || (added && one.name === added));
}
