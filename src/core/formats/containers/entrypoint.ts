/** Predicts the zoo.cfg and myid files that a Docker image writes at startup from its environment variables. */

import type { Property } from "../java-properties.ts";
import { findPlaceholders, hasPlaceholder, type Variable, Variables } from "./env-variables.ts";
import {
  bitnamiImage,
  configurableImages,
  confluentImage,
  describeSetup,
  findImageProfile,
  type ImageProfile,
  officialImage,
  type Setup,
} from "./images.ts";
import type { Mount } from "./ports-and-volumes.ts";
import { isServerLine, parseServerAddress } from "./server-line.ts";

export const serverIdVariables: readonly string[] = configurableImages.map(({ variables }) => variables.id);
export const serverListVariables: readonly string[] = [
  ...new Set(configurableImages.map(({ variables }) => variables.list)),
];

/** A possible source of a container's ZooKeeper settings that zk-elect cannot read, such as a mounted zoo.cfg. */
export interface Unevaluated {
  /**
   * The kind of thing that may change a container's ZooKeeper settings:
   *
   * - "variable": an environment variable whose value is set elsewhere.
   * - "file": a file with variables or a server id.
   * - "config": a mounted configuration file.
   * - "image": an unknown Docker image.
   * - "script": the container's start command.
   */
  readonly kind: "variable" | "file" | "config" | "image" | "script";
  /**
   * The name of the variable, file or Docker image that may change the ZooKeeper settings. For a start command or a
   * mounted zoo.cfg, it is the container's name.
   */
  readonly name: string;
}

/** The image reads `wanted` instead. */
export interface IgnoredVariable {
  readonly name: string;
  readonly wanted: string;
  readonly line: number;
  /** Set for one variable per server, as in `ZOOKEEPER_SERVER_1=zk1:2888:3888`. `id` names the image's id variable. */
  readonly server?: { readonly place: string; readonly id: string };
}

export type VariableProblem = ListProblem | "no-client-port" | "no-id";

export interface BadVariable {
  readonly name: string;
  readonly problem: VariableProblem;
  readonly line: number;
}

export interface ContainerSetting extends Property {
  /** An unknown variable, file or image may change the value. */
  readonly isAssumed?: boolean;
}

export interface ContainerServer {
  readonly name: string;
  readonly image: string | undefined;
  /** `line` points to the setting's variable or, for a default, to the container's definition. */
  readonly settings: readonly ContainerSetting[];
  /** The entry of a list with one server, if the image leaves it out of zoo.cfg and always runs standalone. */
  readonly droppedEntry?: Property | undefined;
  /** Undefined if it is not known, or if a standalone server has no id. */
  readonly myid: { readonly text: string; readonly line: number } | undefined;
  /** The folder for transaction logs, if the image sets `dataLogDir`. */
  readonly dataLogDir?: string | undefined;
  readonly ignored: readonly IgnoredVariable[];
  /** Variables list several servers, but the image reads none of them. */
  readonly ignoresList: boolean;
  readonly badVariables: readonly BadVariable[];
  /** Undefined for an unknown image. */
  readonly setup: Setup | undefined;
  readonly unevaluated: readonly Unevaluated[];
}

/**
 * If the image is missing or unknown, its behaviour is guessed from the names of the variables.
 * @param externalInfluences mounted files and start commands that may change the settings
 * @param isEnvDump the input lists only variables, and perhaps not all. A missing image is then no reason to doubt the guess
 */
export function buildContainerServer(
  name: string,
  image: string | undefined,
  given: Variables,
  externalInfluences: readonly Unevaluated[] = [],
  { isEnvDump = false } = {},
): ContainerServer {
  const known = findImageProfile(image);
  const profile = known ?? guessProfile(given);
  const isUnknownImage = !known && !isEnvDump;
  const { variables, files } = resolveValueFiles(given, profile);
  const { id: idVariable, list: listVariable } = profile.variables;
  const list = variables.get(...(known ? [listVariable] : serverListVariables));
  const { lines, problem, droppedEntry } = readServerLines(list, profile, isUnknownImage);

  const isFullyKnown = known !== undefined && externalInfluences.length === 0 && !isEnvDump;
  const isAsWritten = known !== undefined && externalInfluences.every(({ kind }) => kind === "file");
  const ignored = isFullyKnown && idVariable ? findIgnoredVariables(profile, variables) : [];
  const id = variables.get(...(known ? [idVariable] : serverIdVariables));
  const hasDefaultId = isFullyKnown && lines.length > 0 && !profile.requiresIdAndPort;
  const defaultId = hasDefaultId ? { value: "1", line: ignored[0]?.line ?? variables.definitionLine } : undefined;
  const givenId = id?.value ? id : defaultId;
  const myid = externalInfluences.includes(mountedMyid) ? undefined : givenId;
  return {
    name,
    image,
    settings: [
      readDataDir(profile, variables),
      ...readSettings(profile, variables, externalInfluences.length === 0).map((one) =>
        isUnknownImage ? { ...one, isAssumed: true } : one,
      ),
      ...lines,
    ],
    droppedEntry,
    dataLogDir: variables.get(profile.dataLogDirVariable ?? "")?.value || profile.dataLogDir,
    myid: myid && !hasPlaceholder(myid.value) ? { text: myid.value, line: myid.line } : undefined,
    ignored,
    ignoresList: known !== undefined && !list && countListedServers(profile, variables) > 1,
    badVariables: [
      ...(isAsWritten && list && problem ? [{ name: listVariable, problem, line: list.line }] : []),
      ...(isFullyKnown ? findMissingVariables(profile, variables, ignored) : []),
    ],
    setup: known && describeSetup(known, (variable) => variables.get(variable)?.value),
    unevaluated: [
      ...(isUnknownImage ? [{ kind: "image", name: image || name } as const] : []),
      ...externalInfluences,
      ...files,
      ...findUnknownValues(profile, given),
    ],
  };
}

/**
 * Whether the id comes from a mounted file. The official image keeps a myid that it finds, so a member of an ensemble
 * needs no variable for its id if its data folder is on the host.
 */
export function mountsMyid(mounts: readonly Mount[], variables: Variables): boolean {
  if (mounts.some(({ source, target }) => /\bmyid\b/.test(`${source} ${target}`))) return true;
  const list = variables.get(officialImage.variables.list)?.value ?? "";
  const lacksId = /server\.\d.*server\.\d/s.test(list) && !variables.get(...serverIdVariables);
  const dataMount = mounts.find(({ target }) => target.replace(/\/$/, "") === officialImage.dataDir);
  return lacksId && dataMount?.type === "path";
}

/** For servers without a list. Two that lack even its variable may be the standalone servers of two data centres. */
export function haveIdsOfEnsemble(servers: readonly Variables[]): boolean {
  // An id shows what the user meant, even under a name that the image does not read.
  const ids = new Set(servers.flatMap(({ all }) => all.findLast(({ name }) => /^ZOO\w*_ID$/.test(name))?.value || []));
  const hasEmptyList = servers.some((variables) => variables.get(...serverListVariables));
  return ids.size > (hasEmptyList ? 1 : 2);
}

export const mountedMyid: Unevaluated = { kind: "file", name: "myid" };

function readDataDir({ dataDir, dataDirVariable }: ImageProfile, variables: Variables): Property {
  const given = dataDirVariable === undefined ? undefined : variables.get(dataDirVariable);
  const isKnown = given !== undefined && given.value !== "" && !hasPlaceholder(given.value);
  const { value, line } = isKnown ? given : { value: dataDir, line: variables.definitionLine };
  return { key: "dataDir", value, line, column: 1 };
}

function readServerLines(list: Variable | undefined, profile: ImageProfile, isUnknownImage: boolean) {
  const format = isUnknownImage && profile !== confluentImage ? undefined : profile.listFormat;
  const { entries, problem } = parseServerList(list?.value ?? "", format);
  // An unknown image may have its own format.
  const isReadable = !isUnknownImage || !entries.some(isMalformed);
  const lines = list && isReadable ? entries.map((entry) => ({ ...entry, line: list.line, column: 1 })) : [];
  // Bitnami's image runs standalone if its list has only one server.
  const isStandalone = format === "addresses" && lines.length === 1 && isComplete(lines[0]) && !problem;
  return isStandalone ? { lines: [], problem, droppedEntry: lines[0] } : { lines, problem };
}

function guessProfile(variables: Variables): ImageProfile {
  if (variables.has(bitnamiImage.variables.id)) return bitnamiImage;
  const isZoo = variables.get(officialImage.variables.id, officialImage.variables.list) !== undefined;
  return !isZoo && variables.all.some(({ name }) => name.startsWith("ZOOKEEPER_")) ? confluentImage : officialImage;
}

function isMalformed({ key, value }: Pick<Property, "key" | "value">): boolean {
  return key.startsWith("server.") && !parseServerAddress(value);
}

function namesReadBy({ variables, settings, extraLines, numberedSettings = {} }: ImageProfile): string[] {
  const more = [...Object.values(settings), ...Object.values(numberedSettings)];
  return [variables.id, variables.list, ...more, ...(extraLines ? [extraLines] : [])];
}

/** `ZOO_SERVERS_FILE` names a file that zk-elect cannot see, so `ZOO_SERVERS` gets a placeholder. */
function resolveValueFiles(variables: Variables, profile: ImageProfile) {
  const all = new Map<string, Variable>(variables.all.map((one) => [one.name, one]));
  const files: Unevaluated[] = [];
  for (const name of profile.readsValuesFromFiles ? namesReadBy(profile) : []) {
    const file = variables.get(`${name}_FILE`);
    if (!file) continue;
    all.set(name, { value: `$${name}`, line: file.line });
    files.push({ kind: "file", name: file.value });
  }
  return { variables: new Variables(all, variables.definitionLine), files };
}

function findUnknownValues(profile: ImageProfile, variables: Variables): Unevaluated[] {
  const names = [...namesReadBy(profile), profile.dataDirVariable ?? []].flat();
  const values = names.flatMap((name) => variables.get(name)?.value ?? []);
  return values.flatMap(findPlaceholders).map((name) => ({ kind: "variable", name }));
}

function readSettings(profile: ImageProfile, variables: Variables, areAllKnown: boolean): ContainerSetting[] {
  const { settings, defaults, yesNoSettings = [] } = profile;
  const extra = readExtraSettings(profile, variables);
  const keys = new Set([...Object.keys(settings), ...Object.keys(defaults)]);
  for (const { key } of extra) keys.delete(key);
  const mapped = [...keys].flatMap((key): ContainerSetting[] => {
    const name = settings[key];
    const set = name === undefined ? undefined : variables.get(name);
    const place = { key, line: set?.line ?? variables.definitionLine, column: 1 };
    if (set?.value && !hasPlaceholder(set.value))
      return [
        { ...place, value: yesNoSettings.includes(key) ? String(/^(?:yes|true|1)$/i.test(set.value)) : set.value },
      ];
    const value = defaults[key];
    return value === undefined ? [] : [{ ...place, value, isAssumed: !areAllKnown || Boolean(set?.value) }];
  });
  return [...mapped, ...extra.filter(({ key, value }) => !hasPlaceholder(key + value))];
}

function readExtraSettings({ extraLines, extraPrefix, numberedSettings = {} }: ImageProfile, variables: Variables) {
  return variables.all.flatMap(({ name, value, line }): Property[] => {
    const setting = (key: string, text: string) => ({ key, value: text, line, column: 1 });
    if (name === extraLines)
      return Array.from(value.matchAll(/(?<!\S)([^\s=]+)=(\S*)/g), ([, key = "", text = ""]) => setting(key, text));
    if (extraPrefix && name.startsWith(extraPrefix))
      return [setting(name.slice(extraPrefix.length).replaceAll("_", "."), value)];
    const prefix = Object.keys(numberedSettings).find((key) => numberedSettings[key] === name);
    return prefix && value ? value.split(";").map((text, index) => setting(`${prefix}.${index + 1}`, text)) : [];
  });
}

function findIgnoredVariables({ variables: { id, list } }: ImageProfile, variables: Variables): IgnoredVariable[] {
  const insteadOf = (wanted: string, names: readonly string[]) =>
    variables.all.flatMap(({ name, line }) =>
      names.includes(name) && !variables.has(wanted) ? [{ name, wanted, line }] : [],
    );
  // Every known image ignores variables such as `ZOOKEEPER_SERVER_1=zk1:2888:3888`.
  const perServer = (variables.has(list) ? [] : variables.all).flatMap(({ name, value, line }) => {
    const [, place] = /^(?:server\.\d+=)?([^\s=:;,|]+:\d+:\d+)/.exec(value) ?? [];
    return place !== undefined && /SERVER_?\d+$/i.test(name)
      ? [{ name, wanted: list, line, server: { place, id } }]
      : [];
  });
  const lists = [...insteadOf(list, serverListVariables), ...perServer];
  const isStandalone = lists.length === 0 && !variables.has(list);
  return [...(isStandalone ? [] : insteadOf(id, serverIdVariables)), ...lists];
}

/** In the format of any image, with one variable for each server, or under any other name. */
function countListedServers(profile: ImageProfile, variables: Variables): number {
  if (readExtraSettings(profile, variables).some(isServerLine)) return 0;
  const addresses = variables.all.flatMap(({ value }) => value.match(/[\w\]]:\d{3,5}:\d{3,5}\b/g) ?? []);
  const entries = splitList(variables.get(...serverListVariables)?.value ?? "", undefined);
  const perServer = variables.all.filter(({ name, value }) => /^(?:ZOO|ZK)\w*SERVER_?\d+$/i.test(name) && value !== "");
  // A lone number is a client port after a semicolon.
  return Math.max(entries.filter(({ value }) => !/^\d+$/.test(value)).length, perServer.length, addresses.length);
}

function findMissingVariables(
  { requiresIdAndPort, variables: { id, list }, settings }: ImageProfile,
  variables: Variables,
  ignored: readonly IgnoredVariable[],
): BadVariable[] {
  if (!requiresIdAndPort) return [];
  const isSet = (name: string | undefined) => name !== undefined && Boolean(variables.get(name)?.value);
  const { clientPort, secureClientPort } = settings;
  const missing: BadVariable[] = [];
  if (clientPort !== undefined && !isSet(clientPort) && !isSet(secureClientPort))
    missing.push({ name: clientPort, problem: "no-client-port", line: variables.definitionLine });
  if (isSet(list) && !isSet(id) && !ignored.some(({ wanted }) => wanted === id))
    missing.push({ name: id, problem: "no-id", line: variables.definitionLine });
  return missing;
}

/** Omits assumed values. If the container mounts its own zoo.cfg, only `dataDir` is certain. */
export function selectCertainSettings({
  settings,
  unevaluated,
}: Pick<ContainerServer, "settings" | "unevaluated">): Property[] {
  const isMounted = unevaluated.some(({ kind }) => kind === "config");
  return settings.filter(({ key, isAssumed }) => (isMounted ? key === "dataDir" : !isAssumed));
}

interface ListEntry {
  readonly key: string;
  readonly value: string;
}

/** The reason why a Docker image cannot use the server list in an environment variable such as ZOO_SERVERS. */
type ListProblem =
  "list-format" | "bare-addresses" | "client-port-suffix" | "empty-entry" | "several-lines" | "line-break";

interface ServerList {
  /** Empty if a placeholder makes the list unreadable. */
  readonly entries: readonly ListEntry[];
  readonly problem: ListProblem | undefined;
}

/** Parses a variable such as ZOO_SERVERS. An undefined `format` accepts the formats of all images. */
function parseServerList(list: string, format: ImageProfile["listFormat"]): ServerList {
  const entries = splitList(list, format).map(dropUnknownClientPort);
  const hasUnknownValue = entries.some(({ key, value }) => hasPlaceholder(key + value) && !isComplete({ key, value }));
  if (hasUnknownValue || list.includes("{{")) return { entries: [], problem: undefined };
  return { entries, problem: findListProblem(list, entries, format) };
}

function isComplete(entry: ListEntry | undefined): boolean {
  return entry !== undefined && !hasPlaceholder(entry.key) && parseServerAddress(entry.value) !== undefined;
}

/** Without a client port such as `;${PORT}`, the rest of the entry can be validated. */
function dropUnknownClientPort({ key, value }: ListEntry): ListEntry {
  return { key, value: value.replace(/;[^;]*\$[^;]*$/, "") };
}

const namedEntry = /\bserver\.[^\s=:]+=/;

function splitList(list: string, format: ImageProfile["listFormat"]): ListEntry[] {
  if (format === "semicolons") return splitAtSemicolons(list);
  // The official image splits only at whitespace.
  const namedSeparator = format?.startsWith("lines") ? /\s+/ : /[\s,]+/;
  // Single quotes keep the backslash of a wrapped list. As a line of zoo.cfg, a lone backslash has no effect.
  const unwrapped = format?.startsWith("lines") ? list.replace(/(?<!\S)\\\n/g, "") : list;
  const parts = unwrapped.split(namedEntry.test(list) ? namedSeparator : /[\s,;]+/).filter(Boolean);
  return parts.map((part, index) => {
    // The official image copies every word into zoo.cfg, even `tickTime=2000`.
    const [, key, value = ""] = /^([\w.]+|server\.[^=]+)=(.*)$/.exec(part) ?? [];
    if (key !== undefined) return { key, value };
    const [, address = part, id = index + 1] = /^(.*?)(?:::(\d+))?$/.exec(part) ?? [];
    return { key: `server.${id}`, value: address };
  });
}

/** Confluent's template numbers the entries of `zk1:2888:3888;zk2:2888:3888` by their position. */
function splitAtSemicolons(list: string): ListEntry[] {
  const parts = list.split(";").filter((part) => part.trim() !== "");
  return parts.map((part, index) => ({ key: `server.${index + 1}`, value: part.trim() }));
}

function findListProblem(
  list: string,
  entries: readonly ListEntry[],
  format: ImageProfile["listFormat"],
): ListProblem | undefined {
  if (format === undefined || entries.length === 0) return undefined;
  if (format === "semicolons") return findSemicolonListProblem(list);
  if (format === "addresses") return findAddressListProblem(list);
  if (!list.includes("=")) return "bare-addresses";
  const hasClientPort = entries.some(({ value }) => /:\d+(?::\w+)?;(?:[^;=]*:)?\d+$/.test(value));
  return format === "lines-without-client-port" && hasClientPort ? "client-port-suffix" : undefined;
}

/** Confluent's template reads no id before an address, as in `1|zk1:2888:3888`. */
function findSemicolonListProblem(list: string): ListProblem | undefined {
  const parts = list.split(";").map((part) => part.trim());
  if (parts.some((part) => /^\d+\|/.test(part))) return "list-format";
  if (parts.includes("")) return "empty-entry";
  // The template trims nothing, so the address lands on the line below `server.N=`.
  return /(?:^|;)\s*\n/.test(list) ? "line-break" : undefined;
}

/** Bitnami's script splits the list with `read`, which stops at the first line break. */
function findAddressListProblem(list: string): ListProblem | undefined {
  if (!isAddressList(list)) return "list-format";
  return /\n[\s,;]*[^\s,;]/.test(list) ? "several-lines" : undefined;
}

/** As Bitnami's `zookeeper_validate`: all entries are `host:port:port`, and either all or none end with `::ID`. */
function isAddressList(list: string): boolean {
  const entry = list.includes("::")
    ? /^[^=]+:\d+:\d+(?::observer|:participant)?::\d+$/
    : /^[^=]+:\d+:\d+(?::observer|:participant)?$/;
  return list.split(/[\s,;]+/).every((part) => part === "" || hasPlaceholder(part) || entry.test(part));
}
