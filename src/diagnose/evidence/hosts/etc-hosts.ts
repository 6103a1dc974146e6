/** Reads the content of /etc/hosts from terminal output, which may cover several hosts. */
import type { Evidence } from "../../model/finding.ts";
import { isIpv4Loopback } from "../../parse/addresses.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

interface HostsLine {
  readonly address: string;
  readonly names: readonly string[];
}

const hostsLine = /^\s*(\d{1,3}(?:\.\d{1,3}){3})\s+([a-z][^#]*)/i;

/**
 * Parses an IPv4 line of /etc/hosts, ignoring a trailing comment.
 *
 * @param isStrict whether to stop at the first character that is invalid in a host name
 */
export function parseHostsLine(line: string, isStrict = false): HostsLine | undefined {
  const [, address, rest = ""] = hostsLine.exec(line) ?? [];
  if (address === undefined) return undefined;
  const names = isStrict ? rest.replace(/[^\w. \t-].*/s, "") : rest;
  return { address, names: names.trim().split(/\s+/) };
}

export interface HostEntry extends HostsLine {
  /** The host that this /etc/hosts file is on, or "" if the input does not name it. */
  readonly host: string;
  readonly evidence: Evidence;
}

/** Matches the usual first line of /etc/hosts, or its path. */
const mentionsHostsFile = /^[^\S\n]*127\.0\.0\.1\s+\S*localhost\b|\/etc\/hosts\b/m;

/** Returns the /etc/hosts entries found in the input, except those for loopback addresses. */
export function readHostEntries(document: Document): HostEntry[] {
  if (!mentionsHostsFile.test(document.text)) return [];
  return document.lines.flatMap((line, index): HostEntry[] => {
    const entry = parseHostsLine(line, true);
    if (!entry || isIpv4Loopback(entry.address)) return [];
    return [{ host: document.hostAt(index), ...entry, evidence: document.evidenceAt(index) }];
  });
}

/** A host whose own name resolves to a loopback address, such as zk1 to 127.0.1.1. */
export interface LocalHostName {
  readonly name: string;
  readonly address: string;
  /** Whether the input mentions other hosts that are named like this one, such as zk2 if this host is zk1. */
  readonly hasSimilarHosts: boolean;
  readonly evidence: Evidence;
}

/**
 * Finds hosts whose own name resolves to a loopback address, according to /etc/hosts or `ping`. If a name is listed
 * twice, the first entry wins.
 */
export function readLocalHostNames(whole: Document): LocalHostName[] {
  const document = whole.withoutLogLines;
  const found = new Map<string, LocalHostName>();
  for (const [index, line] of document.lines.entries()) {
    const entry = parseHostsLine(line) ?? parsePingHeader(line);
    if (!entry) continue;
    const name = document.hostAt(index);
    if (found.has(name) || !entry.names.includes(name)) continue;
    // Check whether the input mentions similar hosts, such as zk2 if this host is zk1. Include the log lines in the
    // search, because often only a log names the other hosts.
    const hasSimilarHosts = namesSimilarHost(whole.text, name);
    found.set(name, { name, address: entry.address, hasSimilarHosts, evidence: document.evidenceAt(index) });
  }
  return [...found.values()].filter(({ address }) => isIpv4Loopback(address));
}

/** Parses `PING zk1 (127.0.1.1)`, which shows how a name resolves. */
function parsePingHeader(line: string): HostsLine | undefined {
  const [, name = "", address] = /^PING ([\w.-]+) \((\d{1,3}(?:\.\d{1,3}){3})\)/.exec(line) ?? [];
  return address === undefined ? undefined : { address, names: [name] };
}

/** Returns whether a text names another host like `host`, with a different number. Example: zk2, if `host` is zk1. */
function namesSimilarHost(text: string, host: string): boolean {
  const stem = host.replace(/\d+$/, "");
  const similar = text.match(new RegExp(`(?<![\\w.-])${stem.replaceAll(".", "\\.")}\\d+(?![\\w-])`, "g")) ?? [];
  return stem !== host && similar.some((name) => name !== host);
}
