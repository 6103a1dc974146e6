/** What configurations of several servers do not agree on. */

import { sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import {
  type ConfigFile,
  type ConfigServer,
  findConfigOwner,
  isWildcard,
  versionOf,
} from "./evidence/config/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import type { Evidence, Finding } from "./model/finding.ts";

type How = Extract<Finding, { kind: "members-differ" }>["how"];

/** What they say otherwise of servers, of TLS between them, and of client ports. */
export function compareConfigs(about: Facts): Finding[] {
  const listed = about.configs.filter(({ servers }) => servers.size > 0);
  // Dynamic files of several versions are a history, not a disagreement.
  const histories = groupBy(listed, (config) => String(versionOf(config)));
  return [
    ...histories.flatMap((configs) => differences(configs, about)),
    ...clientPorts(about),
    ...folders(about),
    ...tlsOfSome(about),
  ];
}

interface Difference {
  readonly id: number;
  readonly how: How;
  readonly files: readonly string[];
  readonly right?: string;
  /** Whether it is only the ports of its address that are others. */
  readonly ports?: boolean;
  readonly evidence: readonly Evidence[];
}

/** Servers that one file has and another has not, or has otherwise; of the same files one finding. */
function differences(configs: readonly ConfigFile[], about: Facts): Finding[] {
  const ids = sortUnique(configs.flatMap(({ servers }) => [...servers.keys()]));
  const all = ids.flatMap((id) => differenceOf(id, configs, about) ?? []);
  const renamed = all.some(({ how }) => how === "missing") ? renamedIn(configs, all, about) : undefined;
  if (renamed) return [renamed];
  return groupBy(all, ({ how, files }) => JSON.stringify([how, files])).map((group): Finding => {
    const [{ id, how, files, right, evidence }] = group;
    const isOne = group.length === 1 && right !== undefined;
    const isOfPorts = group.every(({ ports }) => ports === true);
    const detail = { kind: "members-differ", id, ids: group.map((one) => one.id), how, files } as const;
    return findingFromFiles("error", ownersOf(files, about), evidence, {
      ...detail,
      ...(isOne && { right }),
      ...(isOfPorts && { ports: true }),
    });
  });
}

/** Where the same servers have other ids in some files, and all that differs comes of it. */
function renamedIn(configs: readonly ConfigFile[], all: readonly Difference[], about: Facts): Finding | undefined {
  const lines = configs.flatMap((config) =>
    Array.from(config.servers.values(), (server) => ({ config, server, address: addressOf(server) })),
  );
  const places = groupBy(lines, ({ address }) => address);
  const isOnce = places.every((place) => new Set(place.map(({ config }) => config)).size === place.length);
  const moved = places.filter((place) => new Set(place.map(({ server }) => server.id)).size > 1);
  const known = new Set(moved.map(([{ address }]) => address));
  const isAll = all.every(({ id }) => lines.every(({ server, address }) => server.id !== id || known.has(address)));
  if (!isOnce || !isAll) return undefined;
  const idIn = (config: ConfigFile, [{ address }]: (typeof moved)[number]) =>
    lines.find((line) => line.config === config && line.address === address)?.server.id;
  const numbered = groupBy(configs, (config) => String(moved.map((place) => idIn(config, place))));
  const [fewest, ...others] = numbered.sort((a, b) => a.length - b.length);
  const most = others.at(-1);
  if (!fewest || !most) return undefined;
  const renamed = moved.flatMap((place) => {
    const [id, other] = [idIn(fewest[0], place), idIn(most[0], place)];
    const [{ server }] = place;
    return id === undefined || other === undefined ? [] : [{ host: server.endpoints[0]?.host ?? "", id, other }];
  });
  // A server that one of them does not have at all is missing there.
  if (renamed.length < moved.length) return undefined;
  const [first] = moved;
  const lineIn = (config: ConfigFile) => first?.find((line) => line.config === config)?.server.evidence;
  const evidence = [fewest[0], most[0]].flatMap((config) => lineIn(config) ?? []);
  const files = fewest.map(({ file }) => file);
  const ids = sortUnique(renamed.flatMap(({ id, other }) => [id, other]));
  const isClear = moved.length === 1 && others.length === 1 && fewest.length < most.length;
  const right = isClear ? lineIn(most[0])?.text.trim() : undefined;
  return findingFromFiles("error", ownersOf(files, about), evidence, {
    ...{ kind: "members-differ", id: ids[0] ?? 0, ids, how: "id", files, renamed },
    ...(right !== undefined && { right }),
  });
}

function differenceOf(id: number, configs: readonly ConfigFile[], about: Facts): Difference | undefined {
  const lines = configs.flatMap((config) => {
    const server = config.servers.get(id);
    return server ? [{ config, server }] : [];
  });
  const without = configs.filter(({ servers }) => !servers.has(id));
  const evidence = lines.map(({ server }) => server.evidence);
  if (without.length > 0) return { id, how: "missing", files: without.map(({ file }) => file), evidence };
  const roles = groupBy(lines, ({ server }) => server.role);
  if (roles.length > 1) return { id, how: "role", ...minority(roles) };
  const known = lines.filter(({ server }) => !server.endpoints.some(({ host }) => isWildcard(host)));
  const addresses = groupBy(known, ({ server }) => addressOf(server));
  const hosts = new Set(known.map(({ server }) => server.endpoints.map(({ host }) => host).join()));
  return addresses.length > 1
    ? { id, how: "address", ports: hosts.size === 1, ...oddOnes(id, addresses, about) }
    : undefined;
}

type Line = { readonly config: ConfigFile; readonly server: ConfigServer };

/** Those whose line is wrong, and the right one where that can be told. */
function oddOnes(id: number, groups: readonly (readonly Line[])[], about: Facts): Omit<Difference, "id" | "how"> {
  const { myids, configs, logs } = about;
  const hasOwn = (group: readonly Line[]) => group.some(({ config }) => findConfigOwner(config, myids, configs) === id);
  // Whom nobody calls back is at odds with all, though not all of their files are here.
  const isAlone = logs.some((log) => log.sid === id && log.looking !== undefined && log.heard.size === 0);
  const weightOf = (group: readonly Line[]) => group.length - (isAlone && hasOwn(group) ? 0.5 : 0);
  const [fewest = [], ...others] = [...groups].sort((a, b) => weightOf(a) - weightOf(b));
  const most = others.at(-1) ?? [];
  const odd = minority([fewest, ...others]);
  const hostsOf = ([line]: readonly Line[]) => line?.server.endpoints.map(({ host }) => host).join();
  const right = most[0]?.server.evidence.text.trim();
  const isClear = others.length === 1 && weightOf(fewest) < weightOf(most);
  // A server that has moved may be the only one that knows.
  const isKnown = isClear && right !== undefined && (!hasOwn(fewest) || hostsOf(fewest) === hostsOf(most));
  return isKnown ? { ...odd, right } : odd;
}

/** The files of those who are fewest, with a line of theirs and one of the others. */
function minority(groups: readonly (readonly Line[])[]): Pick<Difference, "files" | "evidence"> {
  const [fewest = [], ...others] = [...groups].sort((a, b) => a.length - b.length);
  const evidence = [fewest, ...others].flatMap((group) => group.slice(0, 1).map(({ server }) => server.evidence));
  return { files: fewest.map(({ config }) => config.file), evidence };
}

/** Servers that speak TLS to each other, and others that do not, without port unification. */
function tlsOfSome(about: Facts): Finding[] {
  const whole = about.configs.filter(({ settings }) => settings.has("dataDir"));
  const isOn = ({ settings }: ConfigFile, key: string) => settings.get(key)?.value.toLowerCase() === "true";
  const secure = whole.filter((config) => isOn(config, "sslQuorum"));
  const plain = whole.filter((config) => !isOn(config, "sslQuorum"));
  if (secure.length === 0 || plain.length === 0 || secure.every((config) => isOn(config, "portUnification"))) return [];
  const of = (configs: readonly ConfigFile[]) =>
    ownersOf(
      configs.map(({ file }) => file),
      about,
    );
  const evidence = secure.flatMap(({ settings }) => settings.get("sslQuorum")?.evidence ?? []);
  return [
    findingFromFiles("error", of(secure), evidence, { kind: "tls-differs", with: of(secure), without: of(plain) }),
  ];
}

function addressOf({ endpoints }: ConfigServer): string {
  return endpoints.map(({ host, quorumPort, electionPort }) => `${host}:${quorumPort}:${electionPort}`).join("|");
}

function ownersOf(files: readonly string[], { configs, myids }: Facts): number[] {
  return configs
    .filter(({ file }) => files.includes(file))
    .flatMap((config) => findConfigOwner(config, myids, configs) ?? []);
}

/** What a setting says for each server of which the host is known. */
function settingsOf(key: string, { configs, myids }: Facts) {
  return configs.flatMap((config) => {
    const owner = findConfigOwner(config, myids, configs);
    const host = owner === undefined ? onlyHost(config) : config.servers.get(owner)?.endpoints[0]?.host;
    const setting = config.settings.get(key);
    // To each of the machines localhost is another host.
    const isOwn = host !== undefined && /^(?:localhost$|127\.)/.test(host) && onlyHost(config) === undefined;
    if (host === undefined || isWildcard(host) || isOwn || !setting) return [];
    return [{ owner, host, value: setting.value, evidence: setting.evidence, config }];
  });
}

/** The host of all its servers, where they have one: then it does not matter whose a configuration is. */
function onlyHost({ servers }: ConfigFile): string | undefined {
  const hosts = new Set([...servers.values()].flatMap(({ endpoints }) => endpoints.map(({ host }) => host)));
  return servers.size > 1 && hosts.size === 1 ? [...hosts][0] : undefined;
}

/** Servers on one host that keep their data, and so their ids, in one folder. */
function folders(about: Facts): Finding[] {
  // Containers have files of their own, and a relative path is another one to each process.
  const own = settingsOf("dataDir", about).filter(
    ({ config, value }) => config.ignored === undefined && /^(?:\/|[a-z]:)/i.test(value),
  );
  return groupBy(own, ({ host, value }) => `${host} ${value.replace(/\/+$/, "")}`).flatMap((group): Finding[] => {
    const owners = sortUnique(group.flatMap(({ owner }) => owner ?? []));
    const evidence = group.map((one) => one.evidence);
    // The configuration of one server may be there twice, and one of them not say whose it is.
    const portOf = ({ settings }: ConfigFile) => settings.get("clientPort")?.value;
    const known = new Set(group.flatMap(({ owner, config }) => (owner === undefined ? [] : portOf(config))));
    const others = group.filter(({ owner, config }) => owner === undefined && !known.has(portOf(config)));
    const servers = new Set(others.map(({ config }) => portOf(config)));
    return owners.length + servers.size < 2
      ? []
      : [findingFromFiles("error", owners, evidence, { kind: "shared-folder", folder: group[0].value })];
  });
}

/** Servers on one host that have one clientPort. */
function clientPorts(about: Facts): Finding[] {
  // Each container has ports of its own, whatever the host has for them.
  const own = settingsOf("clientPort", about).filter(({ config }) => config.neighbours === undefined);
  const ports = own.map((one) => ({ ...one, port: Number(one.value) }));
  return groupBy(ports, ({ host, port }) => `${host} ${port}`).flatMap((group): Finding[] => {
    const owners = [...new Set(group.flatMap(({ owner }) => owner ?? []))];
    const [{ host, port }] = group;
    if (owners.length < 2) return [];
    const uses = owners.map((id) => ({ id, what: "client" }) as const);
    return [
      findingFromFiles(
        "error",
        owners,
        group.map(({ evidence }) => evidence),
        { kind: "port-collision", host, port, uses },
      ),
    ];
  });
}
