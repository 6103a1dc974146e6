/** Works out how the containers of a Compose project reach each other. */

import { fieldsOf } from "../parsers/object-type-guards.ts";
import type { ComposeProject, ComposeService } from "./compose-project.ts";
import type { Variable } from "./env-variables.ts";

/** A client setting with the wrong port: it names a container, but uses the port published on the Docker host. */
export interface HostPortConnection {
  /** The address that the client setting uses, for example "zoo2:2182". */
  readonly address: string;
  /** The port on which the container listens. */
  readonly port: number;
  readonly line: number;
}

/**
 * At least this many containers with numbered names (zk1, zk2, zk3) count as one ensemble. Two may be unrelated
 * servers.
 */
const minNumbered = 3;

/**
 * Returns whether containers seem to belong to one ensemble: a client setting lists several of them, or their names are
 * numbered.
 */
export function looksLikeEnsemble(names: readonly string[], settings: readonly Variable[]): boolean {
  const isList = ({ value }: Variable) => names.filter((name) => findPortsOfHost(value, name).length > 0).length > 1;
  const stems = new Set(names.map((name) => name.replace(/\d+$/, "")));
  return settings.some(isList) || (names.length >= minNumbered && stems.size === 1 && !stems.has(names[0] ?? ""));
}

/**
 * Finds client settings that connect to a Compose service at the wrong port. An example is `zoo2:2182` if the service
 * publishes `2182:2181`.
 *
 * @param ports the `ports` field of the service
 */
export function findHostPortConnections(
  name: string,
  ports: unknown,
  settings: readonly Variable[],
): HostPortConnection[] {
  const pairs = (Array.isArray(ports) ? ports : []).flatMap((pair) => {
    const [, outer, inner] = /^(?:[\d.]+:)?(\d+):(\d+)(?:\/tcp)?$/.exec(String(pair)) ?? [];
    return outer === undefined ? [] : [[Number(outer), Number(inner)] as const];
  });
  return settings.flatMap(({ value, line }) =>
    findPortsOfHost(value, name).flatMap((usedPort): HostPortConnection[] => {
      const port = pairs.find(([outer]) => outer === usedPort)?.[1];
      const isInner = pairs.some(([, inner]) => inner === usedPort);
      return port === undefined || isInner ? [] : [{ address: `${name}:${usedPort}`, port, line }];
    }),
  );
}

/** Returns the port of each `host:port` in `text` whose host is `name`. */
function findPortsOfHost(text: string, name: string): number[] {
  return Array.from(text.matchAll(/(?<![\w.-])([\w.-]+):(\d{2,5})(?![\w.:])/g))
    .filter(([, host]) => host === name)
    .map(([, , port]) => Number(port));
}

/** Returns the items of a list, or the keys of a map. */
function namesIn(value: unknown): string[] {
  return (Array.isArray(value) ? value : Object.keys(fieldsOf(value))).map(String);
}

/** Returns the names under which Docker's DNS knows a service. */
function hostNamesOf({ name, fields: { container_name, hostname, networks } }: ComposeService): string[] {
  const aliases = Object.values(fieldsOf(networks)).flatMap((network) => namesIn(fieldsOf(network)["aliases"]));
  return [name, container_name, hostname, ...aliases].flatMap((one) => (one === undefined ? [] : [String(one)]));
}

/**
 * Returns the extra host names that a Compose service can resolve through `extra_hosts`, `links` and `external_links`.
 */
function addedHostNamesOf({ fields: { extra_hosts, links, external_links } }: ComposeService): string[] {
  const linked = [...namesIn(links), ...namesIn(external_links)].map((link) => link.replace(/^.*:/, ""));
  return [...namesIn(extra_hosts).map((host) => host.replace(/[:=].*$/, "")), ...linked];
}

/** Returns the names of all containers in a Compose project, plus the `extra_hosts` and links of the service `own`. */
export function findHostNames({ services }: ComposeProject, own: ComposeService): string[] {
  return [...new Set([...services.flatMap(hostNamesOf), ...addedHostNamesOf(own)])];
}

/** Returns the names of the containers that share no network with a service (Compose Specification, "Networks"). */
export function findHostsOnOtherNetworks(project: ComposeProject, own: ComposeService): string[] {
  const networks = networksOf(own, project);
  if (!networks) return [];
  const isApart = (other: ComposeService) => networksOf(other, project)?.every((name) => !networks.includes(name));
  const near = project.services.filter((other) => !isApart(other));
  const reachable = new Set([...near.flatMap(hostNamesOf), ...addedHostNamesOf(own)]);
  return project.services.flatMap(hostNamesOf).filter((name) => !reachable.has(name));
}

/** Returns the networks of a service, or undefined if they are not known. */
function networksOf({ fields }: ComposeService, project: ComposeProject): string[] | undefined {
  if ("network_mode" in fields || "extends" in fields) return undefined;
  const keys = namesIn(fields["networks"]);
  const names = (keys.length > 0 ? keys : ["default"]).map((key) => {
    const { name, external } = fieldsOf(project.networks[key]);
    return String(name ?? fieldsOf(external)["name"] ?? key);
  });
  // A name such as `${NET}` or `app_default` may mean this project's default network, so the networks are unknown.
  return names.some((name) => name.includes("$") || name.endsWith("_default")) ? undefined : names;
}
