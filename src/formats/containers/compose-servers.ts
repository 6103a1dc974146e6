/** Finds the ZooKeeper servers in a Compose file. */

import {
  findHostNames,
  findHostPortConnections,
  findHostsOnOtherNetworks,
  type HostPortConnection,
  looksLikeEnsemble,
} from "./compose-network.ts";
import {
  type ComposeProject,
  type ComposeService,
  countReplicas,
  loadComposeProject,
  profilesOf,
} from "./compose-project.ts";
import {
  buildContainerServer,
  type ContainerServer,
  serverIdVariables,
  serverListVariables,
  type Unevaluated,
} from "./docker-entrypoint-config.ts";
import type { EnvFiles } from "./env-files.ts";
import { hasPlaceholder } from "./env-variables.ts";
import { type ImageVersion, parseImageVersion, variablesOfImage } from "./find-image.ts";
import { parsePortMappings, parsePublishedPorts } from "./port-mappings.ts";
import { mayHoldConfig, suppliesConfig } from "./volume-mounts.ts";

/** The host names that a container can resolve, or "untold" if the input does not show all of them. */
export type Neighbours = readonly string[] | "untold";

export interface ComposeServer extends ContainerServer {
  /**
   * The host names that the container can resolve. Undefined if it may use host networking, or if the input is neither
   * a Compose file nor a `docker run` command.
   */
  readonly neighbours: Neighbours | undefined;
  /** The names of the other containers in the Compose file that share no network with this container. */
  readonly onOtherNetworks?: readonly string[];
  /**
   * The ports that the container publishes to other hosts. Undefined if they are unknown, or the container has its own
   * IP address.
   */
  readonly published: readonly number[] | undefined;
  /** The container port for each host port. */
  readonly forwarded?: ReadonlyMap<number, number>;
  /**
   * Set if the container may have more settings than the Compose file shows, for example from a mounted file or a start
   * command.
   */
  readonly isOpen?: true;
  /**
   * The number of replicas of this container. A global service in Docker Swarm runs once per node, and the number of
   * nodes is unknown. The value 2 then stands for "more than one".
   */
  readonly copies: number;
  readonly version: ImageVersion | undefined;
  /**
   * Set if the container seems to belong to an ensemble but has no server list. The value is the line number to quote:
   * the container's definition, or the `replicas:` line of a Kubernetes manifest.
   */
  readonly unlisted?: number;
  /** Set if the container has several replicas. They may then all get the same server id. */
  readonly scaled?: Scaled;
  /**
   * The client settings that use the wrong port for this container. Example: the container publishes `2182:2181`, and
   * another container connects to port 2182 instead of 2181.
   */
  readonly miscalled?: readonly HostPortConnection[];
  /** The Compose profiles that start the container. A container without profiles always starts. */
  readonly profiles?: readonly string[];
}

/** A Compose service, Deployment or StatefulSet with several replicas. */
export interface Scaled {
  readonly as: "service" | "Deployment" | "StatefulSet";
  readonly name: string;
}

/** Returns whether a text is a Compose file that mentions ZooKeeper. */
export function looksLikeCompose(text: string): boolean {
  return /^services\s*:/m.test(text) && /zookeeper|ZOO_MY_ID|ZOO_SERVERS/i.test(text);
}

/**
 * Returns the ZooKeeper servers that a Compose file starts. Returns none if the text is not valid YAML.
 *
 * @param override the text of the override file; its lines are numbered as if it followed `text`
 */
export async function readCompose(
  text: string,
  files: EnvFiles = new Map(),
  override?: string,
): Promise<ComposeServer[]> {
  const project = await loadComposeProject(text, files, override);
  const { services } = project;
  const settings = services.flatMap(({ variables }) => variables.all);
  const withoutList = services.filter(cannotGetServerList).map(({ name }) => name);
  const isEnsemble = withoutList.length > 1 && looksLikeEnsemble(withoutList, settings);
  const hasFixedAddresses = /ipv4_address/.test(`${text}${override ?? ""}`);
  return services.filter(runsZooKeeper).map((service) => {
    const { name, task, fields, variables, imageLine } = service;
    const server = buildServer(service);
    const neighbours = findNeighbours(project, service);
    const hasKnownPorts = neighbours && !hasFixedAddresses && !hasPlaceholder(listContainerPorts(fields["ports"]));
    const isScaled = countReplicas(fields) > 1;
    const isUnlisted =
      (isEnsemble || isScaled) && withoutList.includes(name) && !server.ignored.some((one) => one.server);
    return {
      ...server,
      neighbours,
      onOtherNetworks: findHostsOnOtherNetworks(project, service),
      published: hasKnownPorts ? parsePublishedPorts(fields["ports"]) : undefined,
      copies: task === undefined ? countReplicas(fields) : 1,
      version: parseImageVersion(imageOf(service), () => imageLine),
      profiles: profilesOf(fields),
      ...(hasKnownPorts && { forwarded: parsePortMappings(fields["ports"]) }),
      ...(hasOutsideConfig(service) && { isOpen: true }),
      ...(isUnlisted && { unlisted: variables.definitionLine }),
      ...(isScaled && { scaled: { as: "service", name } }),
      ...(neighbours && { miscalled: findHostPortConnections(name, fields["ports"], settings) }),
    };
  });
}

function imageOf({ fields }: ComposeService): string {
  return String(fields["image"] ?? "");
}

function runsZooKeeper(service: ComposeService): boolean {
  return /zookeeper/i.test(imageOf(service)) || service.variables.get("ZOO_SERVERS", "ZOO_MY_ID") !== undefined;
}

/** Returns the container ports from a service's `ports`, separated by commas. For example, `2182:2181` gives `2181`. */
function listContainerPorts(ports: unknown): string {
  return [ports ?? []]
    .flat()
    .map((port) => (typeof port === "string" ? port.replace(/^.*:/, "") : JSON.stringify(port)))
    .join();
}

function buildServer(service: ComposeService): ContainerServer {
  const { name, task, variables } = service;
  const label = task === undefined ? name : `${name}.${task}`;
  const server = buildContainerServer(label, imageOf(service), variables, findOutsideSources(service));
  const hasList = server.settings.some(({ key }) => key.startsWith("server."));
  // True if the container's server id or server list is an unexpanded variable such as `$SERVERS`.
  const hasUnknownValue =
    !hasList && hasPlaceholder(variables.get(...serverListVariables, ...serverIdVariables)?.value ?? "");
  if (hasUnknownValue) return { ...server, settings: [], myid: undefined, ignored: [] };
  return mountsMyid(service) ? { ...server, myid: undefined } : server;
}

function findNeighbours(project: ComposeProject, service: ComposeService): Neighbours | undefined {
  if ("network_mode" in service.fields) return undefined;
  const names = findHostNames(project, service);
  return project.hasIncludes || names.some(hasPlaceholder) ? "untold" : names;
}

function mountsMyid({ fields }: ComposeService): boolean {
  return /\bmyid\b/.test(JSON.stringify(fields["volumes"] ?? ""));
}

/**
 * Lists the sources outside the Compose file that may change a service's settings: unread env files, mounted files and
 * start commands.
 */
function findOutsideSources(service: ComposeService): Unevaluated[] {
  const { name, fields, unreadEnvFiles } = service;
  const sources: Unevaluated[] = unreadEnvFiles.map((file) => ({ kind: "file", name: file }));
  if (mountsMyid(service)) sources.push({ kind: "file", name: "myid" });
  if (suppliesConfig(fields["volumes"]) || suppliesConfig(fields["configs"])) sources.push({ kind: "config", name });
  if (["build", "command", "entrypoint", "extends"].some((key) => key in fields))
    sources.push({ kind: "script", name });
  return sources;
}

function hasOutsideConfig(service: ComposeService): boolean {
  const { fields } = service;
  return findOutsideSources(service).length > 0 || "configs" in fields || mayHoldConfig(fields["volumes"]);
}

/**
 * Returns true if a Docker Compose service will definitely start without a list of ZooKeeper servers. It uses a known
 * image, and gets no list from a variable such as `ZOO_SERVERS`, a mounted file or a script.
 */
function cannotGetServerList(service: ComposeService): boolean {
  const { list } = variablesOfImage(imageOf(service)) ?? {};
  if (list === undefined || hasOutsideConfig(service)) return false;
  const isList = (name: string) => serverListVariables.some((variable) => name.includes(variable));
  return list === "" || !service.variables.all.some(({ name }) => isList(name));
}
