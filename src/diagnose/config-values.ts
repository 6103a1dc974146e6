/** Lines of a zoo.cfg that the server reads otherwise than a person does (QuorumPeerConfig.parseProperties). */
import { parseServerAddress } from "../deployment/server-address.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { type ConfigFile, type ConfigLine, findConfigOwner } from "./evidence/config/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import { decodeAsLatin1, hasTrailingComment, invisibleCharacters } from "./parse/java-text.ts";

const numbers = [
  ...["tickTime", "initLimit", "syncLimit", "clientPort", "secureClientPort", "observerMasterPort", "electionAlg"],
  ...["clientPortListenBacklog", "maxClientCnxns", "minSessionTimeout", "maxSessionTimeout"],
  ...["connectToLearnerMasterLimit", "autopurge.snapRetainCount", "autopurge.purgeInterval"],
  ...["quorum.cnxn.threads.size", "multiAddress.reachabilityCheckTimeoutMs"],
];
const switches = [
  ...["quorumListenOnAllIPs", "syncEnabled", "standaloneEnabled", "reconfigEnabled", "sslQuorum", "portUnification"],
  ...["localSessionsEnabled", "localSessionsUpgradingEnabled", "multiAddress.enabled", "quorum.auth.enableSasl"],
  ...["quorum.auth.learnerRequireSasl", "quorum.auth.serverRequireSasl"],
];
const paths = ["dataDir", "dataLogDir", "dynamicConfigFile"];
/** What a value should be. */
type Want = Extract<Finding, { kind: "misread-value" }>["want"];
const known = [...numbers, ...switches, ...paths, "clientPortAddress", "peerType"];

export function configValueFindings(about: Facts): Finding[] {
  return about.configs.flatMap((config) => {
    const owner = findConfigOwner(config, about.myids, about.configs);
    const sids = owner === undefined ? [] : [owner];
    const isTaken = takesBlanks(config, about);
    const mistakes = config.lines.flatMap(
      (line) => mistakeIn(line, config) ?? (isTaken ? undefined : strayBlankIn(line, config)) ?? [],
    );
    return [...findingsOf(mistakes), ...shortTicks(config), ...longLimits(config)].map((one) => ({ ...one, sids }));
  });
}

/** No server answers within that time for long, in ms. */
const shortMs = 500;

/** A tick is in ms, and not in seconds: beyond syncLimit ticks leader and followers part. */
function shortTicks({ settings, servers }: ConfigFile): Finding[] {
  const tick = settings.get("tickTime");
  const [tickMs, ticks] = [Number(tick?.value), Number(settings.get("syncLimit")?.value)];
  if (!tick || servers.size < 2 || !(tickMs * ticks < shortMs)) return [];
  return [findingFromFiles("error", [], [tick.evidence], { kind: "short-ticks", tickMs, ms: tickMs * ticks })];
}

/** What is wrong with a line. */
interface Mistake {
  readonly key: string;
  readonly evidence: Evidence;
  readonly what:
    | { readonly kind: "misread-key"; readonly read: string }
    | {
        readonly kind: "misread-value";
        readonly read: string;
        readonly want: Want;
        readonly comment: boolean;
      }
    | { readonly kind: "misplaced-line" };
}

/** Who makes a mistake in one line makes it in the others: of each there is one finding. */
function findingsOf(mistakes: readonly Mistake[]): Finding[] {
  return groupBy(mistakes, ({ what }) => `${what.kind} ${habitOf(what)}`).map((group) => {
    // With a wrong path alone a server starts: what keeps it from that says more.
    const { key, what } = group.find((one) => !("want" in one.what && one.what.want === "path")) ?? group[0];
    const keys = [...new Set(group.map((one) => one.key))];
    const evidence = group.map((one) => one.evidence);
    return findingFromFiles("error", [], evidence, { key, keys, ...what });
  });
}

/** In what lines are wrong that are wrong alike. */
function habitOf(what: Mistake["what"]): string {
  if (what.kind === "misread-value") return what.comment ? "comment" : /^["'“]/.test(what.read) ? "quotes" : what.want;
  // A misspelt word is one by itself.
  return what.kind === "misread-key" ? (/^[\x21-\x7e]+$/.test(what.read) ? "case" : "unseen") : "";
}

/** Nobody waits so long for a server that is gone, in ms. */
const longMs = 1_800_000;
/** What a tick lasts where nothing says, in ms. */
const defaultTickMs = 3000;

/** Limits are in ticks, and not in ms. */
function longLimits({ settings }: ConfigFile): Finding[] {
  const tickMs = Number(settings.get("tickTime")?.value ?? defaultTickMs);
  const long = ["initLimit", "syncLimit"].flatMap((key) => {
    const limit = settings.get(key);
    const ms = Number(limit?.value) * tickMs;
    return limit && ms >= longMs ? [{ key, ticks: Number(limit.value), ms, evidence: limit.evidence }] : [];
  });
  const [first] = long;
  if (!first) return [];
  const { key, ticks, ms } = first;
  const lines = long.map(({ evidence }) => evidence);
  const keys = long.map((one) => one.key);
  return [findingFromFiles("warning", [], lines, { kind: "long-limit", key, keys, ticks, ms })];
}

function mistakeIn(line: ConfigLine, { settings }: ConfigFile): Mistake | undefined {
  const { key, value, raw } = line;
  const evidence = { ...line.evidence, text: raw };
  const meant = meantBy(key) ?? misspeltServer(key, value);
  if (meant !== undefined) return { key: meant, evidence, what: { kind: "misread-key", read: decodeAsLatin1(key) } };
  // What can be seen says more as it was typed.
  const read = invisibleCharacters.test(value) ? decodeAsLatin1(value) : value;
  const comment = hasTrailingComment(value);
  const misread = (want: Want): Mistake => ({ key, evidence, what: { kind: "misread-value", read, want, comment } });
  if (numbers.includes(key) && !/^[+-]?\d{1,10}$/.test(value)) return misread("number");
  if (switches.includes(key) && !/^(?:true|false)$/i.test(value)) return misread("switch");
  // Quotes, or backslashes that Java takes away.
  if (paths.includes(key) && (comment || /^["'“]/.test(value) || /^[A-Za-z]:[^\\/]/.test(value)))
    return misread("path");
  const isOfServer = /^(?:server|group|weight)\./.test(key);
  if (isOfServer && settings.has("dynamicConfigFile")) return { key, evidence, what: { kind: "misplaced-line" } };
  return comment && (isOfServer || known.includes(key)) ? misread("text") : undefined;
}

/** `:3888 `, `:3888 ;2181`, `; 2181` */
const strayBlank = /\d[ \t\f]+(?:[;|]|$)|[;|][ \t\f]+\w/;

/** A blank beside a port, which is a part of it for servers since 3.5 (QuorumMaj, QuorumHierarchical: the value is not trimmed). */
function strayBlankIn({ key, value, raw, evidence }: ConfigLine, { servers, origin }: ConfigFile): Mistake | undefined {
  const isRead = /^(?:group|weight)\.\d+$/.test(key) || servers.has(Number(/^server\.(\d+)$/.exec(key)?.[1]));
  if (origin !== undefined || !isRead || !strayBlank.test(raw)) return undefined;
  return { key, evidence, what: { kind: "misread-value", read: value, want: "port", comment: false } };
}

/**
 * Whether servers are shown to start with such blanks, as 3.4 does, or these may come from a terminal, which fills its lines with
 * them; a server that complains of them counts for more.
 */
function takesBlanks({ file, settings, shown }: ConfigFile, { tallies, logs }: Facts): boolean {
  if (tallies.of("invalid-config").some(({ first, cause }) => /Address unresolved: /.test(`${first.text} ${cause}`)))
    return false;
  const isOld = /\b3\.4\.\d+\b/.test(`${file} ${settings.get("dataDir")?.value}`);
  return isOld || shown !== undefined || logs.length > 0;
}

/** `sever.2=zk2:2888:3888`: only servers have such a value, and a number. */
function misspeltServer(key: string, value: string): string | undefined {
  const id = /^(?!group|weight)[a-z]+\.?(\d{1,3})$/i.exec(key)?.[1];
  return id !== undefined && key !== `server.${id}` && parseServerAddress(value) ? `server.${id}` : undefined;
}

/** The setting that a key is meant to be, though a character that cannot be seen, or its case, makes it another one. */
function meantBy(key: string): string | undefined {
  const plain = key
    .normalize("NFKC")
    .replace(/[\p{Cf}\p{Z}]/gu, "")
    .replace(/[=:].*$/, "");
  if (plain === key) {
    const near = known.find((name) => name.toLowerCase() === key.toLowerCase());
    return near === key ? undefined : near;
  }
  return known.includes(plain) || /^(?:server|group|weight)\.\d+$/.test(plain) ? plain : undefined;
}
