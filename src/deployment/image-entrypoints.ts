/** How the entry points of the usual images set up a server by variables: the official one, Bitnami's and Confluent's. */

import type { Property } from "../parsers/properties.ts";
import { detectContainerSetup, type Setup } from "./images.ts";

/** Variables with the id of a server, and with the list of all, by image. */
export const serverIdVariables: readonly string[] = ["ZOO_MY_ID", "ZOO_SERVER_ID", "ZOOKEEPER_SERVER_ID"];
export const serverListVariables: readonly string[] = ["ZOO_SERVERS", "ZOOKEEPER_SERVERS"];

/** What else the variables of an image say, by the setting of zoo.cfg that it becomes. */
const settingVariables: Readonly<Record<string, readonly string[]>> = {
  tickTime: ["ZOO_TICK_TIME", "ZOOKEEPER_TICK_TIME"],
  initLimit: ["ZOO_INIT_LIMIT", "ZOOKEEPER_INIT_LIMIT"],
  syncLimit: ["ZOO_SYNC_LIMIT", "ZOOKEEPER_SYNC_LIMIT"],
  clientPort: ["ZOO_PORT_NUMBER", "ZOO_PORT", "ZOOKEEPER_CLIENT_PORT"],
  maxClientCnxns: ["ZOO_MAX_CLIENT_CNXNS", "ZOOKEEPER_MAX_CLIENT_CNXNS"],
  minSessionTimeout: ["ZOO_MIN_SESSION_TIMEOUT", "ZOOKEEPER_MIN_SESSION_TIMEOUT"],
  maxSessionTimeout: ["ZOO_MAX_SESSION_TIMEOUT", "ZOOKEEPER_MAX_SESSION_TIMEOUT"],
  "autopurge.purgeInterval": [
    ...["ZOO_AUTOPURGE_PURGEINTERVAL", "ZOO_AUTOPURGE_INTERVAL", "ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL"],
  ],
  "autopurge.snapRetainCount": [
    ...["ZOO_AUTOPURGE_SNAPRETAINCOUNT", "ZOO_AUTOPURGE_RETAIN_COUNT", "ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT"],
  ],
};

export interface Variable {
  readonly value: string;
  readonly line: number;
}

/** A variable that is set, and that its image does not read: it wants another. */
export interface IgnoredVariable {
  readonly name: string;
  readonly wanted: string;
  readonly line: number;
  /** Where it has one of the servers that belong into a list: `zk1:2888:3888`, and the variable for ids, which tells how to write that. */
  readonly server?: { readonly place: string; readonly id: string };
}

/** A server as its container sets it up. */
export interface ContainerServer {
  /** Of the service, or whatever else starts the container. */
  readonly name: string;
  /** What the entry point writes into zoo.cfg, each with the line that it comes from. */
  readonly settings: readonly Property[];
  /** And into myid, which is 1 where nothing says otherwise; undefined where a variable says it that is not known here. */
  readonly myid: { readonly text: string; readonly line: number } | undefined;
  /** Variables that are for another image. */
  readonly ignored: readonly IgnoredVariable[];
  /** Undefined where the image is not known. */
  readonly setup: Setup | undefined;
}

/** The environment of a container. */
export class Variables {
  /** Where what nothing sets is said to stand. */
  readonly top: number;
  readonly #all: ReadonlyMap<string, Variable>;

  constructor(all: ReadonlyMap<string, Variable>, top: number) {
    this.#all = all;
    this.top = top;
  }

  get all(): (Variable & { readonly name: string })[] {
    return Array.from(this.#all, ([name, variable]) => ({ name, ...variable }));
  }

  has(name: string): boolean {
    return this.#all.has(name);
  }

  get(...names: readonly string[]): Variable | undefined {
    return names.flatMap((name) => this.#all.get(name) ?? [])[0];
  }
}

/** Whether the shell, the swarm or a chart has to fill in a value. */
export function hasPlaceholder(value: string): boolean {
  return /^\$|\{\{/.test(value);
}

/**
 * The settings that variables give, whatever the image.
 *
 * @param usual what the image writes where none is set; one that is still to be filled in counts as this, too
 */
export function settingsFromVariables(variables: Variables, usual: Readonly<Record<string, string | undefined>> = {}) {
  return Object.entries(settingVariables).flatMap(([key, names]): Property[] => {
    const set = variables.get(...names);
    const value = set && !hasPlaceholder(set.value) ? set.value : usual[key];
    return value === undefined || value === "" ? [] : [{ key, value, line: set?.line ?? variables.top, column: 1 }];
  });
}

export function buildContainerServer(name: string, image: string, variables: Variables): ContainerServer {
  const isConfluent = /confluent|cp-zookeeper/i.test(image);
  const isOfficial = !isConfluent && !/bitnami/i.test(image);
  const setup = detectContainerSetup(image, (variable) => variables.get(variable)?.value);
  const isAlone = setup?.list === "";
  // Confluent's writes only what is set, and both limits for an ensemble.
  const byDefault = (own: string, usual: string) => (isConfluent && !variables.has(own) ? undefined : usual);
  const limits = isConfluent || /bitnami/i.test(image) ? ["10", "5"] : ["5", "2"];
  // From 3.5 the official image has the port of clients in the server lines alone.
  const hasPort = isAlone || !isOfficial || /:3\.4/.test(image);
  const settings = [
    { key: "dataDir", value: "/data", line: variables.top, column: 1 },
    ...settingsFromVariables(variables, {
      tickTime: byDefault("ZOOKEEPER_TICK_TIME", "2000"),
      initLimit: limits[0],
      syncLimit: limits[1],
      clientPort: hasPort ? byDefault("ZOOKEEPER_CLIENT_PORT", "2181") : undefined,
    }),
    ...listensOnAll(variables),
    ...(isAlone || hasPlaceholder(variables.get(...serverListVariables)?.value ?? "")
      ? []
      : isConfluent
        ? confluentLines(variables)
        : serverLines(variables, isOfficial)),
  ];
  const own = setup?.id ? setup : undefined;
  const ignored = own
    ? [
        ...ignoredOf(serverIdVariables, own.id, variables),
        ...ignoredOf(serverListVariables, own.list, variables),
        ...singleServers(own, variables),
      ]
    : [];
  const myid = variables.get(...(own ? [own.id] : serverIdVariables));
  const line = myid?.line ?? ignored[0]?.line ?? variables.top;
  const id = myid?.value ?? "1";
  // Without the others it does not matter.
  const isUnsaid = hasPlaceholder(id) || (!myid && !settings.some(({ key }) => key.startsWith("server.")));
  return { name, settings, myid: isUnsaid ? undefined : { text: id, line }, ignored, setup };
}

/** `ZOO_LISTEN_ALLIPS_ENABLED: yes`, `ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS: true`, `ZOO_CFG_EXTRA: quorumListenOnAllIPs=true` */
function listensOnAll(variables: Variables): Property[] {
  const set = variables.all.find(({ name, value }) =>
    /LISTEN_(?:ON_)?ALL_?IPS/.test(name) ? /^(?:yes|true|1)$/i.test(value) : /quorumListenOnAllIPs=true/i.test(value),
  );
  return set ? [{ key: "quorumListenOnAllIPs", value: "true", line: set.line, column: 1 }] : [];
}

/** What is set of these in place of the one that is read. */
function ignoredOf(names: readonly string[], wanted: string, variables: Variables): IgnoredVariable[] {
  if (variables.has(wanted)) return [];
  return names.flatMap((name) => {
    const set = variables.get(name);
    return set ? [{ name, wanted, line: set.line }] : [];
  });
}

/** `ZOOKEEPER_SERVER_1=zk1:2888:3888`: each server in a variable of its own, as no image has it. */
function singleServers({ id, list: wanted }: Setup, variables: Variables): IgnoredVariable[] {
  if (variables.has(wanted)) return [];
  return variables.all.flatMap(({ name, value, line }): IgnoredVariable[] => {
    const [, place] = /^(?:server\.\d+=)?([^\s=:;,|]+:\d+:\d+)/.exec(value) ?? [];
    return place !== undefined && /SERVER_?\d+$/i.test(name) ? [{ name, wanted, line, server: { place, id } }] : [];
  });
}

/** `server.1=a:2888:3888;2181 …`, or addresses alone, which count from 1 where they do not end in `::id`. */
function serverLines(variables: Variables, isOfficial: boolean): Property[] {
  const given = variables.get(...serverListVariables);
  if (!given) return [];
  const isNamed = /\bserver\.\d+=/.test(given.value);
  // The entry point of the official image takes blanks alone: with commas all is one line.
  const parts = given.value.split(isNamed ? (isOfficial ? /\s+/ : /[\s,]+/) : /[\s,;]+/).filter(Boolean);
  return parts.map((part, at) => {
    const [, key, value] = /^(server\.[^=]+)=(.*)$/.exec(part) ?? [];
    const [, address = part, id = String(at + 1)] = /^(.*?)(?:::(\d+))?$/.exec(part) ?? [];
    return { key: key ?? `server.${id}`, value: value ?? address, line: given.line, column: 1 };
  });
}

/** Addresses between semicolons, in older images with their ids: `1|zk1:2888:3888;2|zk2:2888:3888`. */
function confluentLines(variables: Variables): Property[] {
  const given = variables.get(...serverListVariables);
  const parts = given?.value.split(";").filter((part) => part.trim() !== "") ?? [];
  return parts.map((part, at) => {
    const [, id = String(at + 1), value = part] = /^\s*(\d+)\|(.*)$/.exec(part) ?? [];
    return { key: `server.${id}`, value: value.trim(), line: given?.line ?? variables.top, column: 1 };
  });
}
