/** What is wrong with one configuration by itself. */

import { isBareIpv6 } from "../deployment/server-address.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { type ConfigFile, type ConfigLine, findConfigOwner, isWildcard, membersOf } from "./evidence/config/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import type { PortUse } from "./model/findings/configs.ts";
import { decodeAsLatin1, invisibleCharacters } from "./parse/java-text.ts";

export function configFindings(about: Facts): Finding[] {
  // A server that complains of a limit shows that the lines are all there are.
  const isWhole = about.tallies.of("caused-by").some(({ args }) => /Limit is not set/.test(args["cause"] ?? ""));
  return about.configs.flatMap((config) => {
    const owner = findConfigOwner(config, about.myids, about.configs);
    const sids = owner === undefined ? [] : [owner];
    return [
      ...lineFindings(config, sids, isWhole),
      ...sizeFindings(config, sids),
      ...observerFindings(config, owner),
      ...groupFindings(config, sids),
      ...portFindings(config, owner),
      ...selfFindings(config, owner),
      ...noteFindings(config, owner),
    ];
  });
}

function lineFindings(
  { file, badLines, twice, settings, servers, lines }: ConfigFile,
  sids: readonly number[],
  isAll: boolean,
): Finding[] {
  // One mistake is made in all lines, as a rule.
  const bad = groupBy(badLines, ({ value }) => String(isBareIpv6(value))).map((group): Finding => {
    const [{ key, value: written }] = group;
    const value = invisibleCharacters.test(written) ? decodeAsLatin1(written) : written;
    const lines = group.map(({ evidence }) => evidence);
    const detail = { keys: group.map((one) => one.key), bare: isBareIpv6(value) };
    return findingFromFiles("error", sids, lines, { kind: "bad-server-line", key, value, ...detail });
  });
  const again = twice.map(({ id, evidence }): Finding => {
    const detail = { kind: "id-twice", id, times: evidence.length, alone: servers.size === 1 } as const;
    const free = twice.length === 1 && evidence.length === 2 ? freeAmong([...servers.keys()]) : undefined;
    return findingFromFiles("error", sids, evidence, { ...detail, ...(free !== undefined && { free }) });
  });
  const top = settings.get("dataDir")?.evidence;
  // QuorumPeerConfig.checkValidity; a dynamic file has neither.
  const isWhole = settings.has("dataDir") && (servers.size > 1 || settings.has("dynamicConfigFile"));
  // One that is there under another name is told as such.
  const isThere = (key: string) => lines.some((line) => line.key.toLowerCase().endsWith(key.toLowerCase()));
  // Whoever quotes the lines that matter leaves out those that every sample has.
  const isQuoted = !isAll && !isThere("tickTime") && !/\.(?:cfg|conf|properties)$/.test(file);
  const absent = isWhole && !isQuoted ? ["initLimit", "syncLimit"].filter((key) => !isThere(key)) : [];
  const [key] = absent;
  if (key === undefined) return [...bad, ...again];
  const missing = findingFromFiles("error", sids, top ? [top] : [], { kind: "setting-missing", key, keys: absent });
  return [...bad, ...again, missing];
}

/** The one number that is missing where ids are counted from 0 or 1, and one more server has none. */
function freeAmong(ids: readonly number[]): number | undefined {
  const from = ids.includes(0) ? 0 : 1;
  const missing = Array.from({ length: ids.length + 1 }, (_, at) => from + at).filter((id) => !ids.includes(id));
  return missing.length === 1 ? missing[0] : undefined;
}

/** How many servers a chart is to start, by its values: Bitnami's, or Confluent's. */
function podsIn({ lines }: ConfigFile): ConfigLine | undefined {
  const has = (key: string) => lines.some((line) => line.key === key);
  const key = has("cp-zookeeper") ? "servers" : has("tickTime") || has("fourlwCommandsWhitelist") ? "replicaCount" : "";
  return lines.find((line) => line.key === key && /^\d{1,3}$/.test(line.value));
}

function sizeFindings(config: ConfigFile, sids: readonly number[]): Finding[] {
  const voters = [...config.servers.values()].filter(({ role }) => role === "participant");
  const pods = config.servers.size === 0 ? podsIn(config) : undefined;
  const participants = pods ? Number(pods.value) : voters.length;
  const evidence = pods ? [pods.evidence] : voters.map((voter) => voter.evidence);
  if (participants === 0 || config.groups.length > 0) return [];
  if (participants < 3 && (pods ? participants : config.servers.size) > 1) {
    return [findingFromFiles("warning", sids, evidence, { kind: "tiny-ensemble", participants })];
  }
  return participants % 2 === 0
    ? [findingFromFiles("warning", sids, evidence, { kind: "even-ensemble", participants })]
    : [];
}

/** QuorumPeerConfig.setupPeerType: where the two disagree, the list of servers decides. */
function observerFindings({ settings, servers }: ConfigFile, owner: number | undefined): Finding[] {
  const setting = settings.get("peerType");
  const told = setting?.value.toLowerCase() === "observer";
  const own = owner === undefined ? undefined : servers.get(owner);
  if (servers.size === 0) return [];
  if (told && setting) {
    const listed = own ? own.role === "observer" : [...servers.values()].some(({ role }) => role === "observer");
    const sids = owner === undefined ? [] : [owner];
    const evidence = [setting.evidence, ...(own ? [own.evidence] : [])];
    return listed ? [] : [findingFromFiles("error", sids, evidence, { kind: "observer-votes" })];
  }
  if (own?.role !== "observer") return [];
  return [findingFromFiles("note", [own.id], [own.evidence], { kind: "observer-untold" })];
}

function groupFindings(config: ConfigFile, sids: readonly number[]): Finding[] {
  const { groups, weights, servers } = config;
  if (groups.length === 0) return [];
  const groupless = membersOf(config).filter(({ role, group }) => role === "participant" && group === undefined);
  const ids = groupless.map(({ sid }) => sid);
  const lines = ids.flatMap((id) => servers.get(id)?.evidence ?? []);
  const weightless = groups.filter((group) => group.ids.every((id) => (weights.get(id) ?? 1) === 0));
  return [
    ...(ids.length > 0 ? [findingFromFiles("error", sids, lines, { kind: "groupless", ids })] : []),
    ...weightless.map(
      ({ group, ids: all, evidence }): Finding =>
        findingFromFiles("warning", sids, [evidence], { kind: "weightless-group", group, ids: all }),
    ),
  ];
}

/** 0.0.0.0 for others than the server that reads it; several on one host tell each other by their ports. */
function selfFindings({ servers, neighbours, ignored }: ConfigFile, owner: number | undefined): Finding[] {
  const all = [...servers.values()];
  const any = all.filter(({ endpoints }) => endpoints.every(({ host }) => isWildcard(host)));
  const ports = new Set(any.flatMap(({ endpoints }) => endpoints.map(({ electionPort }) => electionPort)));
  const isOneHost = any.length === all.length && ports.size === any.length;
  const others = any.filter(({ id }) => id !== owner);
  // Containers are told by themselves.
  if (neighbours !== undefined || ignored !== undefined || isOneHost || any.length < 2) return [];
  const ids = others.map(({ id }) => id);
  const hosts = [...new Set(others.flatMap(({ endpoints }) => endpoints.map(({ host }) => host)))];
  const evidence = others.map((one) => one.evidence);
  const detail = { kind: "no-such-host", ids, hosts, self: true, contained: false, known: [] } as const;
  return [findingFromFiles("error", owner === undefined ? [] : [owner], evidence, detail)];
}

interface Use extends PortUse {
  readonly host: string;
  readonly port: number;
  readonly evidence: Evidence;
}

/** Ports that are given twice on one host. */
function portFindings(config: ConfigFile, owner: number | undefined): Finding[] {
  const uses = [...config.servers.values()].flatMap(({ id, endpoints, clientPort, evidence }): Use[] =>
    endpoints.flatMap(({ host, quorumPort, electionPort }) => {
      // To each of the servers 0.0.0.0 is another host.
      const where = isWildcard(host) ? `${host} ${id}` : host;
      const use = (what: PortUse["what"], port: number): Use => ({ id, what, host: where, port, evidence });
      // Each container has one of its own, whatever the host has for it.
      const client = clientPort === null || config.neighbours ? [] : [use("client", clientPort)];
      return [use("quorum", quorumPort), use("election", electionPort), ...client];
    }),
  );
  const all = [...uses, ...(config.neighbours ? [] : ownClientPort(config, owner, uses))];
  const places = new Map<string, Use[]>();
  for (const use of all) places.set(`${use.host} ${use.port}`, [...(places.get(`${use.host} ${use.port}`) ?? []), use]);
  const sids = owner === undefined ? [] : [owner];
  const twice = [...places.values()].filter((group) => new Set(group.map(({ id, what }) => `${id} ${what}`)).size > 1);
  // Whoever writes one line so writes all lines so.
  const isOfLine = (group: readonly Use[]) =>
    group.map(({ id, what }) => `${id} ${what}`).join() === ownPorts(group[0]);
  return groupBy(twice, (group) => (isOfLine(group) ? String(group[0]?.port) : placeOf(group))).map((groups) => {
    const all = groups.flat();
    const [{ host = "", port = 0 } = {}] = all;
    const detail = {
      kind: "port-collision",
      host: host.replace(/ .*$/, ""),
      port,
      uses: all.map(({ id, what }) => ({ id, what })),
      ...(isOfLine(groups[0]) && { lines: groups.flatMap(([one]) => one?.id ?? []) }),
    } as const;
    const evidence = all.map((one) => one.evidence);
    return findingFromFiles("error", sids, evidence, detail);
  });
}

/** The two that servers call, of one line. */
function ownPorts(use: Use | undefined): string {
  return `${use?.id} quorum,${use?.id} election`;
}

function placeOf([first]: readonly Use[]): string {
  return `${first?.host} ${first?.port}`;
}

/** The clientPort of the file, on the host of its server; where that is not known, only if it collides on every host. */
function ownClientPort({ settings, servers }: ConfigFile, owner: number | undefined, uses: readonly Use[]): Use[] {
  const setting = settings.get("clientPort");
  const port = Number(setting?.value);
  if (!setting || !Number.isInteger(port) || uses.length === 0) return [];
  const own =
    owner ??
    ([...servers.keys()].every((id) => uses.some((use) => use.id === id && use.port === port))
      ? uses[0]?.id
      : undefined);
  const host = uses.find(({ id }) => id === own)?.host;
  if (own == null || host === undefined) return [];
  const inLine = uses.some(({ id, what }) => id === own && what === "client");
  return inLine ? [] : [{ id: own, what: "client", host, port, evidence: setting.evidence }];
}

/** Those whose servers pass their own address on to others as it stands in their zoo.cfg (ZOOKEEPER-2164). */
const passesOn = /^3\.(?:5\.[0-7]|6\.0)$/;
/** Tags of images that are moved to each new version of these. */
const mayPassOn = /^3\.[56]$/;

function noteFindings({ settings, servers, image }: ConfigFile, owner: number | undefined): Finding[] {
  const sids = owner === undefined ? [] : [owner];
  const whitelist = settings.get("4lw.commands.whitelist");
  const allowed = (whitelist?.value ?? "")
    .split(",")
    .map((word) => word.trim())
    .filter(Boolean);
  const isClosed =
    whitelist !== undefined && !allowed.includes("*") && !["srvr", "mntr"].some((word) => allowed.includes(word));
  const own = owner === undefined ? undefined : servers.get(owner);
  const isAny = own?.endpoints.every(({ host }) => isWildcard(host)) ?? false;
  const passing = image && passesOn.test(image.version) ? [image.evidence] : [];
  const isHarmless = image !== undefined && passing.length === 0 && !mayPassOn.test(image.version);
  const severity = passing.length > 0 && servers.size > 1 ? "warning" : "note";
  const detail = { kind: "wildcard-address", peer: null, peers: [], proven: true } as const;
  return [
    ...(isClosed ? [findingFromFiles("note", sids, [whitelist.evidence], { kind: "commands-closed", allowed })] : []),
    ...(own && isAny && !isHarmless ? [findingFromFiles(severity, sids, [own.evidence, ...passing], detail)] : []),
  ];
}
