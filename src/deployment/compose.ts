/** The ZooKeeper servers of a docker-compose file. */

import { fieldsOf } from "../parsers/plain-data.ts";
import { expandDefaults } from "../parsers/shell.ts";
import { type ParsedYaml, readYaml } from "../parsers/yaml.ts";
import { positionAt } from "../text/lines.ts";
import { findHostPortConnections, type HostPortConnection, looksLikeEnsemble } from "./compose-network.ts";
import { type EnvFiles, mergeEnvFiles, substituteEnvVariables } from "./env-files.ts";
import {
  buildContainerServer,
  type ContainerServer,
  hasPlaceholder,
  serverIdVariables,
  serverListVariables,
  type Variable,
  Variables,
} from "./image-entrypoints.ts";
import { variablesOfImage } from "./images.ts";

export type Neighbours = readonly string[] | "untold";

export interface ComposeServer extends ContainerServer {
  /**
   * Names that resolve within it to containers of the file; `untold` where it has a network of its own, and nothing says who
   * is in it; undefined where it has that of its host.
   */
  readonly neighbours: Neighbours | undefined;
  /** Its ports that other hosts can reach; undefined where that is not known, or it has an address of its own. */
  readonly published: readonly number[] | undefined;
  /** Of its ports each that the host has under a number: that, and its own. */
  readonly forwarded?: ReadonlyMap<number, number>;
  /** Present where a file or a command that is not here may set more than its variables do. */
  readonly isOpen?: true;
  /** How many containers of it there are, all with the same variables; 2 stands for one on each machine. */
  readonly copies: number;
  /** Of ZooKeeper, where the tag of the image is one, and the line that has it. */
  readonly version: ImageVersion | undefined;
  /** Present where it is to be of an ensemble with others of the file, and nothing in it says so: the line of its name. */
  readonly unlisted?: number;
  /** Present where several are made of one description, which cannot give each an id of its own. */
  readonly scaled?: Scaled;
  /** Who calls it at a port that only the host knows. */
  readonly miscalled?: readonly HostPortConnection[];
}

/** Containers of one service, or pods of a Deployment or StatefulSet, and how that is called. */
export interface Scaled {
  readonly as: "service" | "Deployment" | "StatefulSet";
  readonly name: string;
}

export interface ImageVersion {
  /** "3.5.6"; "3.5" where the tag says no more. */
  readonly text: string;
  readonly line: number;
}

/** Whether a text is such a file, and has ZooKeeper in it. */
export function looksLikeCompose(text: string): boolean {
  return /^services\s*:/m.test(text) && /zookeeper|ZOO_MY_ID|ZOO_SERVERS/i.test(text);
}

/**
 * @param files with variables, that stand beside it
 * @returns none where it is not YAML, or has no ZooKeeper
 */
export async function readCompose(written: string, files: EnvFiles = new Map()): Promise<ComposeServer[]> {
  const text = substituteEnvVariables(written, files);
  const yaml = await readYaml(text);
  const all = Object.entries(fieldsOf(fieldsOf(yaml.data)["services"]));
  const services = withTasks(Object.fromEntries(all.map(([name, one]) => [name, mergeEnvFiles(fieldsOf(one), files)])));
  const told = services.flatMap(({ name, fields }) => variablesOf(fields["environment"], name, yaml, text).all);
  const bare = services.filter(isBare).map(({ name }) => name);
  const isEnsemble = bare.length > 1 && looksLikeEnsemble(bare, told);
  return services.flatMap(({ name, task, fields }) => {
    const { image = "", environment } = fields;
    const variables = variablesOf(environment, name, yaml, text);
    const isOurs = /zookeeper/i.test(String(image)) || variables.has("ZOO_SERVERS") || variables.has("ZOO_MY_ID");
    const neighbours = fields["network_mode"] === undefined ? namesIn(services, fields) : undefined;
    // Of a server whose list is not known here nothing can be said.
    const isUnknown = hasPlaceholder(variables.get(...serverListVariables, ...serverIdVariables)?.value ?? "");
    const version = parseImageVersion(String(image), () => lineAt(text, yaml.offset(["services", name], "image")));
    const copies = task === undefined ? copiesOf(fields) : 1;
    const label = task === undefined ? name : `${name}.${task}`;
    const published = neighbours && !/ipv4_address/.test(text) ? parsePublishedPorts(fields["ports"]) : undefined;
    const known = buildContainerServer(label, String(image), variables);
    const isSetMore = isSetElsewhere(fields);
    const server = variables.get(...serverIdVariables) || !isSetMore ? known : { ...known, myid: undefined };
    const isScaled = copiesOf(fields) > 1;
    const isUnlisted = (isEnsemble || isScaled) && bare.includes(name) && !server.ignored.some((one) => one.server);
    const more = {
      ...{ neighbours, published, copies, version },
      ...(published && { forwarded: parsePortMappings(fields["ports"]) }),
      ...((isSetMore || hasOwnConfig(fields["volumes"])) && { isOpen: true as const }),
      ...(isUnlisted && { unlisted: variables.top }),
      ...(isScaled && { scaled: { as: "service", name } as const }),
      ...(neighbours && { miscalled: findHostPortConnections(name, fields["ports"], told) }),
    };
    if (!isOurs) return [];
    return isUnknown ? [{ ...server, ...more, settings: [], myid: undefined, ignored: [] }] : [{ ...server, ...more }];
  });
}

/** Whether a service runs ZooKeeper, and neither a variable nor a file or a command that is not here can give it a list of servers. */
function isBare({ fields }: Service): boolean {
  const { image, environment } = fields;
  const variables = variablesOfImage(String(image));
  if (isSetElsewhere(fields) || !variables || hasOwnConfig(fields["volumes"])) return false;
  return variables.list === "" || !serverListVariables.some((name) => JSON.stringify(environment ?? "").includes(name));
}

/** Whether a configuration is mounted, in place of what the image writes. */
export function hasOwnConfig(volumes: unknown): boolean {
  return /zoo\.cfg|\/conf\b|\.properties/.test(JSON.stringify(volumes ?? ""));
}

/** Whether a file or a command that is not here may set more for a service than its variables do. */
function isSetElsewhere(fields: Record<string, unknown>): boolean {
  const isGiven = ["build", "env_file", "command", "entrypoint", "configs", "extends"].some((key) => key in fields);
  return isGiven || /\bmyid\b/.test(JSON.stringify(fields["volumes"] ?? ""));
}

interface Service {
  readonly name: string;
  /** Its number among those of the service, where the swarm gives each its own variables. */
  readonly task: number | undefined;
  readonly fields: Record<string, unknown>;
}

const slot = /\{\{ *\.Task\.Slot *\}\}/g;

/** More tasks than anybody runs are not looked at. */
export const maxTasks = 100;

/** Each service; of those that number their tasks (`{{.Task.Slot}}`) each task. */
function withTasks(services: Record<string, unknown>): Service[] {
  return Object.entries(services).flatMap(([name, service]): Service[] => {
    const fields = fieldsOf(service);
    const written = JSON.stringify(fields);
    const { mode } = fieldsOf(fields["deploy"]);
    if (written.search(slot) < 0 || mode === "global") return [{ name, task: undefined, fields }];
    return Array.from({ length: Math.min(copiesOf(fields), maxTasks) }, (_, at) => {
      const own = JSON.parse(written.replace(slot, String(at + 1))) as Record<string, unknown>;
      return { name, task: at + 1, fields: own };
    });
  });
}

function copiesOf({ deploy, scale }: Record<string, unknown>): number {
  const { mode, replicas = scale } = fieldsOf(deploy);
  return mode === "global" ? 2 : typeof replicas === "number" ? replicas : 1;
}

/** `zookeeper:3.5.6`, `zookeeper:3.8`, `bitnami/zookeeper:3.8.0-debian-10`; Confluent's have tags of another product. */
export function parseImageVersion(image: string, line: () => number): ImageVersion | undefined {
  const [, text] = /(?:^|\/)zookeeper:(\d+\.\d+(?:\.\d+)?)(?![\d.])/.exec(image) ?? [];
  return text === undefined ? undefined : { text, line: line() };
}

function lineAt(text: string, at: number): number {
  return positionAt(text, at).line;
}

/** By which Docker finds the containers of a file: services, names, aliases; and what one service adds for itself. */
function namesIn(services: readonly Service[], own: Record<string, unknown>): string[] {
  const texts = (value: unknown) => (Array.isArray(value) ? value : Object.keys(fieldsOf(value))).map(String);
  const all = services.flatMap(({ name, fields }) => {
    const { container_name: container, hostname, networks } = fields;
    const aliases = Object.values(fieldsOf(networks)).flatMap((network) => texts(fieldsOf(network)["aliases"]));
    return [name, container, hostname, ...aliases].flatMap((one) => (one === undefined ? [] : [String(one)]));
  });
  const { extra_hosts: hosts, links, external_links: others } = own;
  const linked = [...texts(links), ...texts(others)].map((link) => link.replace(/^.*:/, ""));
  return [...new Set([...all, ...texts(hosts).map((host) => host.replace(/[:=].*$/, "")), ...linked])];
}

/** The ports of a container in `2181:2181`, `127.0.0.1:2181:2181`, `2888-2890:2888-2890/tcp`, or `{ target: 2181 }`. */
export function parsePublishedPorts(ports: unknown): number[] {
  return (Array.isArray(ports) ? ports : []).flatMap((port) => {
    const target = String(fieldsOf(port)["target"] ?? port).replace(/^.*:|\/\w+$/g, "");
    const [from = Number.NaN, to = from] = target.split("-").map(Number);
    return Array.from({ length: Math.min(Math.max(to - from + 1, 0), mostPorts) || 0 }, (_, at) => from + at);
  });
}

const mostPorts = 10_000;

/** Of `20001:2888` or `{ published: 20001, target: 2888 }` both, by the port of the host. */
export function parsePortMappings(ports: unknown): Map<number, number> {
  const pairs = (Array.isArray(ports) ? ports : []).flatMap((port): [number, number][] => {
    const { published, target } = fieldsOf(port);
    const [, host = published, own = target] = /(?:^|:)(\d+):(\d+)(?:\/tcp)?$/.exec(String(port)) ?? [];
    return host === undefined || own === undefined ? [] : [[Number(host), Number(own)]];
  });
  return new Map(pairs);
}

/** The environment of a service, a map or a list, with the line of each variable. */
function variablesOf(environment: unknown, service: string, { offset }: ParsedYaml, text: string): Variables {
  const path = ["services", service];
  const isList = Array.isArray(environment);
  const all = Object.entries(isList ? environment : fieldsOf(environment)).map(([key, value]): [string, Variable] => {
    const line = isList
      ? lineAt(text, offset([...path, "environment", Number(key)]))
      : lineAt(text, offset([...path, "environment"], key));
    const [, name = key, content = ""] = isList ? (/^([^=]*)=?(.*)$/s.exec(String(value)) ?? []) : [];
    return [name, { value: expandDefaults(isList ? content : String(value)), line }];
  });
  return new Variables(new Map(all), lineAt(text, offset(path.slice(0, 1), service)));
}
