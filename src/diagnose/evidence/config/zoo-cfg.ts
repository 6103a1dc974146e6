/** A zoo.cfg or dynamic file as it is written, wrong lines and all: what is wrong with it is found elsewhere. */

import type { Neighbours } from "../../../deployment/compose.ts";
import type { IgnoredVariable } from "../../../deployment/image-entrypoints.ts";
import { parseServerAddress, type ServerAddress } from "../../../deployment/server-address.ts";
import { areNamesZeroBased, sidFromName } from "../../../logs/identity/id-from-name.ts";
import { type Property, readProperties } from "../../../parsers/properties.ts";
import { splitLines } from "../../../text/lines.ts";
import { maskSecrets } from "../../../text/mask-secrets.ts";
import type { Member } from "../../members.ts";
import type { Evidence } from "../../model/finding.ts";
import { invisibleCharacters, stripTrailingComment } from "../../parse/java-text.ts";
import type { LineContext } from "../document/document.ts";
import { findCrlfLine, restoreLineEndings } from "./crlf.ts";
import type { MyidFile } from "./myid.ts";

/** A `server.N` line. */
export interface ConfigServer extends ServerAddress {
  readonly id: number;
  readonly evidence: Evidence;
}

/** A `group.N` line. */
interface ConfigGroup {
  readonly group: number;
  readonly ids: readonly number[];
  readonly evidence: Evidence;
}

/** A line that cannot be read. */
interface BadLine {
  readonly key: string;
  readonly value: string;
  readonly evidence: Evidence;
}

interface Setting {
  readonly value: string;
  readonly evidence: Evidence;
}

/** A line as it is, and as the server reads it. */
export interface ConfigLine {
  readonly key: string;
  readonly value: string;
  readonly raw: string;
  readonly evidence: Evidence;
}

export interface ConfigFile {
  readonly file: string;
  readonly lines: readonly ConfigLine[];
  /** By id; of an id that comes twice the last, as in Java. */
  readonly servers: ReadonlyMap<number, ConfigServer>;
  /** Ids that come twice, with the first and the second line. */
  readonly twice: readonly { readonly id: number; readonly evidence: readonly Evidence[] }[];
  readonly groups: readonly ConfigGroup[];
  readonly weights: ReadonlyMap<number, number>;
  readonly badLines: readonly BadLine[];
  readonly settings: ReadonlyMap<string, Setting>;
  /** A line that ends as on Windows, where the server does not run there. */
  readonly windowsLine?: Evidence | undefined;
  /** The first line that says anything. */
  readonly top: Evidence;
  /** Where it was, if a text shows it. */
  readonly shown?: LineContext | undefined;
  /** Of a container: the docker-compose file, or commands, that it is from. */
  readonly origin?: string;
  /** Of a container: the names that it can call others by; undefined where it may have the network of its host. */
  readonly neighbours?: Neighbours | undefined;
  /** Of a container: its ports that other hosts can reach; undefined where that is not known. */
  readonly published?: readonly number[] | undefined;
  /** Of a container: its ports by those that the host has for them. */
  readonly forwarded?: ReadonlyMap<number, number> | undefined;
  /** Of a container: whether a file or a command that is not here may set more. */
  readonly isOpen?: boolean;
  /** Of a container: variables that its image does not read, each with the one that it wants. */
  readonly ignored?: readonly (Omit<IgnoredVariable, "line"> & { readonly evidence: Evidence })[];
  /** Of a container: which ZooKeeper runs in it, by its image. */
  readonly image?: { readonly version: string; readonly evidence: Evidence } | undefined;
}

const known = /^\s*(?:server\.\d+|clientPort|dataDir|tickTime|initLimit|syncLimit|dynamicConfigFile)\s*[=:]/;

/**
 * Whether a text is a configuration: a `server.N=` line or a setting that every zoo.cfg has stands in it, and most of
 * its lines are settings, as they are not in a log that repeats some.
 */
export function looksLikeConfig(text: string): boolean {
  const lines = splitLines(text).filter((line) => /^\s*[^\s#!]/.test(line));
  const settings = lines.filter((line) => /^\s*[\w.-]+\s*[=:]/.test(line) && !/^\s*(?:\d{4}-|\d\d:\d\d:)/.test(line));
  return lines.some((line) => known.test(line)) && settings.length * 2 > lines.length;
}

/** Whether a file is one by its name, as its text cannot tell when it is empty. */
export function isConfigName(file: string): boolean {
  return /(?:^|[/\\])[^/\\]*(?:\.dynamic(?:\.[0-9a-f]{1,16})?|\.cfg|\.conf)$/.test(file);
}

/** Whether it is what a server writes its members to, and reads them from. */
export function isDynamic(config: Named): boolean {
  return dynamic.test(pathOf(config));
}

type Named = Pick<ConfigFile, "file" | "shown">;

/** What the server calls it, as far as that is known. */
function pathOf({ file, shown }: Named): string {
  return shown?.path || file;
}

export function readConfigFile(file: string, written: string): ConfigFile {
  const text = restoreLineEndings(written);
  const config = parseConfig(file, file, readProperties(text, "java"), text);
  const isOnWindows = /^[A-Za-z]:|\\/.test(config.settings.get("dataDir")?.value ?? "");
  // Kafka's scripts leave it to Java.
  return isOnWindows || file.endsWith(".properties") ? config : { ...config, windowsLine: findCrlfLine(file, text) };
}

/**
 * @param name as it is told apart from others, which may stand in the same file
 * @param text of the file
 */
export function parseConfig(name: string, file: string, properties: readonly Property[], text: string): ConfigFile {
  // Masked as a whole, because the key of a secret can be on another line than its value.
  const written = splitLines(maskSecrets(text));
  const lines: ConfigLine[] = [];
  const servers = new Map<number, ConfigServer>();
  const twice: { id: number; evidence: Evidence[] }[] = [];
  const groups: ConfigGroup[] = [];
  const weights = new Map<number, number>();
  const badLines: BadLine[] = [];
  const settings = new Map<string, Setting>();
  for (const property of properties) {
    const { key } = property;
    const raw = written[property.line - 1] ?? "";
    // A variable of a container is called otherwise.
    const isVariable = !/^(?:server|group|weight)\./.test(key) && raw.includes(`_`) && !raw.includes(key);
    const named = evidenceOf(file, property);
    const evidence = isVariable && raw.includes(property.value) ? { ...named, text: raw.trim() } : named;
    lines.push({ key, value: property.value, raw, evidence });
    // That the server has another one is told of the line.
    const value = stripTrailingComment(property.value);
    const [, kind, digits] = /^(server|group|weight)\.(.*)$/.exec(key) ?? [];
    const id = /^\d{1,15}$/.test(digits ?? "") ? Number(digits) : undefined;
    const address = kind === "server" && !invisibleCharacters.test(value) ? parseServerAddress(value) : undefined;
    if (kind === undefined) settings.set(key, { value, evidence });
    else if (id === undefined || (kind === "server" && !address)) badLines.push({ key, value, evidence });
    else if (kind === "group") groups.push({ group: id, ids: value.split(":").map(Number), evidence });
    else if (kind === "weight") weights.set(id, Number(value));
    else if (address) {
      const first = servers.get(id);
      const again = twice.find((one) => one.id === id);
      if (again) again.evidence.push(evidence);
      else if (first) twice.push({ id, evidence: [first.evidence, evidence] });
      servers.set(id, { ...address, id, evidence });
    }
  }
  const [first = { key: "", value: "", line: 1, column: 1 }] = properties;
  return { file: name, lines, servers, twice, groups, weights, badLines, settings, top: evidenceOf(file, first) };
}

function evidenceOf(file: string, { key, value, line }: Property): Evidence {
  return { file, line, at: null, ms: null, text: key === "" ? "" : `${key}=${value}` };
}

/** The ensemble that a configuration describes. */
export function membersOf({ servers, groups, weights }: ConfigFile): Member[] {
  return [...servers.values()].map(({ id, role }) => {
    const group = groups.find(({ ids }) => ids.includes(id))?.group;
    if (groups.length === 0 || role === "observer") return { sid: id, role };
    return { sid: id, role, weight: weights.get(id) ?? 1, ...(group !== undefined && { group }) };
  });
}

const dynamic = /\.dynamic(?:\.([0-9a-f]{1,16}))?$/;

type Versioned = Named & Partial<Pick<ConfigFile, "settings">>;

/** The version of its list of members, which the name of a dynamic file ends with; 0 before the first reconfiguration. */
export function versionOf(config: Versioned): bigint {
  const inside = /^[0-9a-f]{1,16}$/.exec(config.settings?.get("version")?.value ?? "");
  return BigInt(`0x${dynamic.exec(pathOf(config))?.[1] ?? inside?.[0] ?? "0"}`);
}

/**
 * The configurations that are in force: servers keep a dynamic file of each version that they had, and those of an earlier
 * one than the latest do not matter any more, also where that one is only named.
 */
export function selectActiveConfigs<T extends Versioned>(configs: readonly T[]): T[] {
  const latestOn = (host: string | undefined) => {
    const own = configs.filter(({ shown }) => shown?.host === host);
    const named = own.map(({ settings }) => dynamic.exec(settings?.get("dynamicConfigFile")?.value ?? "")?.[1]);
    const versions = [...own.map(versionOf), ...named.map((version) => BigInt(`0x${version ?? "0"}`))];
    return versions.reduce((most, each) => (each > most ? each : most), 0n);
  };
  // Those of several machines may be of several versions.
  return configs.filter((config) => !isDynamic(config) || versionOf(config) === latestOn(config.shown?.host));
}

/** An address that stands for every address of a host. */
export function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "[::]";
}

/**
 * Whose configuration it is, as far as can be told: by the myid file that belongs to it, by the server that is
 * 0.0.0.0 to itself, or by a name such as zoo-3.cfg or zk3/zoo.cfg.
 */
export function findConfigOwner(
  config: ConfigFile,
  myids: readonly MyidFile[],
  configs: readonly ConfigFile[],
): number | undefined {
  const myid = (shownWith(config, myids) ?? myids.find((one) => myidBelongsToConfig(one, config, configs)))?.id;
  if (myid !== undefined) return myid;
  const self = [...config.servers.values()].filter(({ endpoints }) => endpoints.every(({ host }) => isWildcard(host)));
  if (self.length === 1) return self[0]?.id;
  const named = nameOf(config);
  const isFromZero = config.shown?.isPod || areNamesZeroBased(configs.map(nameOf));
  const sid = sidFromName(named, isFromZero);
  return sid !== undefined && config.servers.has(sid) ? sid : undefined;
}

/** By which its server may be known. */
function nameOf({ file, shown }: ConfigFile): string {
  return shown?.host || file;
}

/** The one myid file that a text shows on the same machine. */
function shownWith({ shown, top }: ConfigFile, myids: readonly MyidFile[]): MyidFile | undefined {
  const near = myids.filter((one) => shown !== undefined && one.host === shown.host && one.evidence.file === top.file);
  return near.length === 1 ? near[0] : undefined;
}

/** Whether a myid file is in the data folder of a configuration, both are of one container, or they came in one folder of their own. */
export function myidBelongsToConfig(myid: MyidFile, config: ConfigFile, configs: readonly ConfigFile[]): boolean {
  if (myid.file === config.file) return true;
  const data = config.settings.get("dataDir")?.value.replace(/\/+$/, "");
  const folder = folderOf(myid.file);
  if (data !== undefined && folder === data) return true;
  const own = folderOf(config.file);
  const alone = configs.filter(({ file }) => folderOf(file) === own).length === 1;
  return alone && (folder === own || folder.startsWith(own === "" ? "data" : `${own}/`));
}

function folderOf(file: string): string {
  return file.includes("/") ? file.slice(0, file.lastIndexOf("/")) : "";
}

/** The line in which a configuration has the server that reads it. */
export function findOwnServerLine(
  config: ConfigFile,
  myids: readonly MyidFile[],
  configs: readonly ConfigFile[],
): Evidence | undefined {
  const owner = findConfigOwner(config, myids, configs);
  return owner === undefined ? undefined : config.servers.get(owner)?.evidence;
}

/** Whether the server that reads a configuration has 0.0.0.0 as its own address there. */
export function isOwnWildcard(config: ConfigFile, myids: readonly MyidFile[], configs: readonly ConfigFile[]): boolean {
  const owner = findConfigOwner(config, myids, configs);
  const own = owner === undefined ? undefined : config.servers.get(owner);
  return own?.endpoints.every(({ host }) => isWildcard(host)) ?? false;
}
