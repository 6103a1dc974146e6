/** Works out how the containers of a Compose project reach each other. */

import { fieldsOf } from "../object-type-guards.ts";
import type { ComposeProject, ComposeService } from "./compose-project.ts";
import type { Variable } from "./env-variables.ts";

/**
 * A client that connects to a container at the wrong port. It uses the port published on the Docker host, not the
 * container's own port.
 */
export interface HostPortConnection {
  /** The wrong address, as written in the client container's environment variable. Example: "zoo2:2182". */
  readonly address: string;
  /** The port on which the container listens. */
  readonly port: number;
  readonly line: number;
}

/**
 * Numbered container names (zk1, zk2, zk3) suggest an ensemble if there are at least this many. Two may be a
 * coincidence.
 */
const minNumbered = 3;

/**
 * Guesses whether containers form one ensemble. They do if a client connects to several of them, or if they have names
 * such as zk1, zk2, zk3.
 */
export function looksLikeEnsemble(names: readonly string[], settings: readonly Variable[]): boolean {
  const isList = ({ value }: Variable) => names.filter((name) => findPortsOfHost(value, name).length > 0).length > 1;
  const stems = new Set(names.map((name) => name.replace(/\d+$/, "")));
  return settings.some(isList) || (names.length >= minNumbered && stems.size === 1 && !stems.has(names[0] ?? ""));
}

/**
 * Finds clients that connect to a Compose service at the wrong port. Example: the service publishes `2182:2181`, and a
 * client uses `zoo2:2182` instead of `zoo2:2181`.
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

/** Finds the ports that `text` uses for the host `name`. Example: `zk1:2181,zk2:2182` gives `[2182]` for zk2. */
function findPortsOfHost(text: string, name: string): number[] {
  return Array.from(text.matchAll(/(?<![\w.-])([\w.-]+):(\d{2,5})(?![\w.:])/g))
    .filter(([, host]) => host === name)
    .map(([, , port]) => Number(port));
}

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

/** Returns all host names in a Compose project, plus those that the service `own` adds with `extra_hosts` or links. */
export function findHostNames({ services }: ComposeProject, own: ComposeService): string[] {
  return [...new Set([...services.flatMap(hostNamesOf), ...addedHostNamesOf(own)])];
}

/**
 * Returns the host names that the service `own` cannot reach, because their containers are on other networks (Compose
 * Specification, "Networks").
 */
export function findHostsOnOtherNetworks(project: ComposeProject, own: ComposeService): string[] {
  const networks = networksOf(own, project);
  if (!networks) return [];
  const sharesNoNetwork = (other: ComposeService) =>
    networksOf(other, project)?.every((name) => !networks.includes(name));
  const near = project.services.filter((other) => !sharesNoNetwork(other));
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
  // One Compose network can have two names. `app_default` is the full name of a project's `default` network, and
  // `${NET}` could be any network. Such names cannot be compared, so treat the networks as unknown.
  return names.some((name) => name.includes("$") || name.endsWith("_default")) ? undefined : names;
}
