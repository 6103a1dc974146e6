/** zoo.cfg lines that look correct, but that the server parses differently (QuorumPeerConfig.parseProperties). */

import { parseServerAddress } from "../../../core/formats/containers/server-line.ts";
import { groupBy } from "../../../core/lists.ts";
import type { ConfigFile, ConfigLine } from "../evidence/zoo-cfg.ts";
import { findConfigReleases } from "../facts/config-releases.ts";
import { type Facts, findingFromFiles } from "../facts/facts.ts";
import type { Evidence, Finding, FindingOf } from "../model/finding.ts";
import { isFixedInAny } from "../model/releases.ts";
import { decodeAsLatin1, hasTrailingComment, invisibleCharacters } from "../parse/java-properties-quirks.ts";
import { parsePurgeHours, purgeIntervalKey } from "../parse/setting-mistakes.ts";
import { checkEachConfig, isReleaseBefore } from "./config-checks.ts";

export function findMisreadLines(facts: Facts): Finding[] {
  return checkEachConfig(facts, (config, sids) => {
    const allowsWhitespace = toleratesWhitespace(config, facts);
    const lines = config.lines.filter(
      (line) => !hasPurgeUnit(line) || !isFixedInAny(findConfigReleases(config, facts), "refuses-purge-unit"),
    );
    const mistakes = lines.flatMap(
      (line) => findMistake(line, config) ?? (allowsWhitespace ? undefined : findSpaceNextToPort(line, config)) ?? [],
    );
    return groupMistakes(mistakes).map((finding) =>
      isReadAsFalse(finding, config, facts)
        ? { ...finding, sids, severity: "warning", readAsFalse: true }
        : { ...finding, sids },
    );
  });
}

function hasPurgeUnit({ key, value }: ConfigLine): boolean {
  return key === purgeIntervalKey && parsePurgeHours(value) !== undefined;
}

/** Up to 3.6, an invalid boolean such as `yes` is false (ZOOKEEPER-3721), except for two settings. */
function isReadAsFalse(finding: Finding, config: ConfigFile, facts: Facts): finding is FindingOf<"misread-value"> {
  if (finding.kind !== "misread-value" || finding.want !== "switch") return false;
  const isStrict = finding.keys.some(
    (key) => !booleanKeys.includes(key) || /^(?:standalone|reconfig)Enabled$/.test(key),
  );
  return !isStrict && isReleaseBefore("3.7", config, facts);
}

const numberKeys = [
  "tickTime",
  "initLimit",
  "syncLimit",
  "clientPort",
  "secureClientPort",
  "observerMasterPort",
  "electionAlg",
  "clientPortListenBacklog",
  "maxClientCnxns",
  "minSessionTimeout",
  "maxSessionTimeout",
  "connectToLearnerMasterLimit",
  "autopurge.snapRetainCount",
  purgeIntervalKey,
  "quorum.cnxn.threads.size",
  "multiAddress.reachabilityCheckTimeoutMs",
];

const booleanKeys = [
  "quorumListenOnAllIPs",
  "syncEnabled",
  "standaloneEnabled",
  "reconfigEnabled",
  "sslQuorum",
  "portUnification",
  "localSessionsEnabled",
  "localSessionsUpgradingEnabled",
  "multiAddress.enabled",
  "quorum.auth.enableSasl",
  "quorum.auth.learnerRequireSasl",
  "quorum.auth.serverRequireSasl",
  "sslQuorumReloadCertFiles",
  "multiAddress.reachabilityCheckEnabled",
  "jvm.pause.monitor",
];

const pathKeys = ["dataDir", "dataLogDir", "dynamicConfigFile"];

type ExpectedValue = FindingOf<"misread-value">["want"];

const knownKeys = [...numberKeys, ...booleanKeys, ...pathKeys, "clientPortAddress", "peerType"];

interface Mistake {
  readonly key: string;
  readonly evidence: Evidence;
  readonly what:
    | { readonly kind: "misread-key"; readonly read: string }
    | {
        readonly kind: "misread-value";
        readonly read: string;
        readonly want: ExpectedValue;
        readonly comment: boolean;
        readonly needsRelease?: "3.10";
      }
    | { readonly kind: "misplaced-line" };
}

function groupMistakes(mistakes: readonly Mistake[]): Finding[] {
  return groupBy(mistakes, ({ what }) => `${what.kind} ${mistakeType(what)}`).map((group) => {
    // Describe a line that ZooKeeper rejects, if there is one. A misread path is parsed without an error.
    const { key, what } = group.find((one) => !("want" in one.what && one.what.want === "path")) ?? group[0];
    const keys = [...new Set(group.map((one) => one.key))];
    const evidence = group.map((one) => one.evidence);
    return findingFromFiles("error", [], evidence, { key, keys, ...what });
  });
}

function mistakeType(what: Mistake["what"]): string {
  if (what.kind === "misread-value") {
    if (what.comment) return "comment";
    if (what.needsRelease) return "unit";
    return /^["'“]/.test(what.read) ? "quotes" : what.want;
  }
  if (what.kind !== "misread-key") return what.kind;
  // "case" is wrong letter case or a typo. "unseen" is an invisible or other non-ASCII character.
  return /^[\x21-\x7e]+$/.test(what.read) ? "case" : "unseen";
}

function findMistake(line: ConfigLine, { settings }: ConfigFile): Mistake | undefined {
  const { key, value, raw } = line;
  const evidence = { ...line.evidence, text: raw };
  const meant = findIntendedKey(key) ?? misspeltServer(key, value);
  if (meant !== undefined) return { key: meant, evidence, what: { kind: "misread-key", read: decodeAsLatin1(key) } };
  // ZooKeeper reads zoo.cfg as Latin-1. Decoding the value that way makes invisible characters visible.
  const read = invisibleCharacters.test(value) ? decodeAsLatin1(value) : value;
  const comment = hasTrailingComment(value);
  const misread = (want: ExpectedValue): Mistake => ({
    key,
    evidence,
    what: { kind: "misread-value", read, want, comment, ...(hasPurgeUnit(line) && { needsRelease: "3.10" }) },
  });
  if (numberKeys.includes(key) && !isJavaInt(value)) return misread("number");
  // ZooKeeper ignores `group.N` and `weight.N` if `oraclePath` is set.
  const readsGroups = !comment && !settings.has("oraclePath");
  if (/^weight\.\d+$/.test(key) && readsGroups && !/^[+-]?\d+$/.test(value)) return misread("number");
  if (/^group\.\d+$/.test(key) && readsGroups && !/^\d+(?::\d+)*:*$/.test(value)) return misread("text");
  if (booleanKeys.includes(key) && !/^(?:true|false)$/i.test(value)) return misread("switch");
  // The last pattern is a Windows path whose backslashes Java has removed.
  if (pathKeys.includes(key) && (comment || /^["'“]/.test(value) || /^[A-Za-z]:[^\\/]/.test(value)))
    return misread("path");
  const isOfServer = /^(?:server|group|weight)\./.test(key);
  if (isOfServer && settings.has("dynamicConfigFile")) return { key, evidence, what: { kind: "misplaced-line" } };
  return comment && (isOfServer || knownKeys.includes(key)) ? misread("text") : undefined;
}

function isJavaInt(value: string): boolean {
  return /^[+-]?\d+$/.test(value) && Number(value) >= -(2 ** 31) && Number(value) < 2 ** 31;
}

/** As in `:3888 `, `:3888 ;2181` and `; 2181`. */
const spaceNextToPort = /\d[ \t\f]+(?:[;|]|$)|[;|][ \t\f]+\w/;

/** Since 3.5, ZooKeeper does not trim the whitespace and fails to parse the port (QuorumMaj, QuorumHierarchical). */
function findSpaceNextToPort(
  { key, value, raw, evidence }: ConfigLine,
  { servers, origin }: ConfigFile,
): Mistake | undefined {
  const isRead = /^(?:group|weight)\.\d+$/.test(key) || servers.has(Number(/^server\.(\d+)$/.exec(key)?.[1]));
  if (origin !== undefined || !isRead || !spaceNextToPort.test(raw)) return undefined;
  return { key, evidence, what: { kind: "misread-value", read: value, want: "port", comment: false } };
}

/** ZooKeeper 3.4 accepts a space next to a port. So, we assume, do servers that ran without an error about it. */
function toleratesWhitespace({ file, settings, shown }: ConfigFile, { tallies, logs }: Facts): boolean {
  if (tallies.of("invalid-config").some(({ first, cause }) => /Address unresolved: /.test(`${first.text} ${cause}`)))
    return false;
  const isOld = /\b3\.4\.\d+\b/.test(`${file} ${settings.get("dataDir")?.value}`);
  return isOld || shown !== undefined || logs.length > 0;
}

/** Returns `server.2` for `sever.2=zk2:2888:3888`. */
function misspeltServer(key: string, value: string): string | undefined {
  const id = /^(?!group|weight)[a-z]+\.?(\d{1,3})$/i.exec(key)?.[1];
  return id !== undefined && key !== `server.${id}` && parseServerAddress(value) ? `server.${id}` : undefined;
}

/** For a key with invisible characters or wrong letter case, such as `datadir`. */
function findIntendedKey(key: string): string | undefined {
  const plain = key
    .normalize("NFKC")
    .replace(/[\p{Cf}\p{Z}]/gu, "")
    .replace(/[=:].*$/, "");
  if (plain === key) {
    const near = knownKeys.find((name) => name.toLowerCase() === key.toLowerCase());
    return near === key ? undefined : near;
  }
  return knownKeys.includes(plain) || /^(?:server|group|weight)\.\d+$/.test(plain) ? plain : undefined;
}
