import { isLoopback, isSameHost } from "../../../../core/formats/hosts.ts";
import { splitLines } from "../../../../core/text/line-and-column.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/document.ts";

interface HostsLine {
  readonly address: string;
  readonly names: readonly string[];
}

const hostsLine = /^\s*(\d{1,3}(?:\.\d{1,3}){3})\s+([a-z][^#]*)/i;

/** @param isStrict whether to stop at the first character that is invalid in a host name */
function parseHostsLine(line: string, isStrict = false): HostsLine | undefined {
  const [, address, rest = ""] = hostsLine.exec(line) ?? [];
  if (address === undefined) return undefined;
  const names = isStrict ? rest.replace(/[^\w. \t-].*/s, "") : rest;
  return { address, names: names.trim().split(/\s+/) };
}

export interface HostEntry extends HostsLine {
  /** Where the file is, if the host is named. */
  readonly host: string | undefined;
  readonly evidence: Evidence;
}

const mentionsHostsFile = /^[^\S\n]*127\.0\.0\.1\s+\S*localhost\b|\/etc\/hosts\b/m;

export function readHostEntries(document: Document): HostEntry[] {
  if (!mentionsHostsFile.test(document.text)) return [];
  return document.lines.flatMap((line, index): HostEntry[] => {
    const entry = parseHostsLine(line, true);
    if (!entry || isLoopback(entry.address)) return [];
    return [{ host: document.hostAt(index), ...entry, evidence: document.evidenceAt(index) }];
  });
}

/** A host whose own name resolves to a loopback address, such as zk1 to 127.0.1.1. */
export interface LocalHostName {
  readonly name: string;
  readonly address: string;
  /** Whether the input mentions hosts such as zk2, if this one is zk1. */
  readonly hasSimilarHosts: boolean;
  /** No prompt or heading says that the lines are from this host. */
  readonly isGuessed: boolean;
  readonly evidence: Evidence;
}

/** Reads /etc/hosts and `ping`. If a name is listed twice, the first entry wins. */
export function readLocalHostNames(whole: Document): LocalHostName[] {
  const document = whole.withoutLogLines;
  const found = new Map<string, LocalHostName>();
  const owners = guessHostsFileOwners(document);
  for (const [index, line] of document.lines.entries()) {
    const entry = parseHostsLine(line) ?? parsePingHeader(line);
    if (!entry) continue;
    const host = document.hostAt(index);
    const name = host ?? owners.get(index);
    if (name === undefined || found.has(name) || !entry.names.includes(name)) continue;
    // Often only a log names the other hosts.
    const hasSimilarHosts = namesSimilarHost(whole.text, name);
    found.set(name, {
      name,
      address: entry.address,
      hasSimilarHosts,
      isGuessed: host === undefined,
      evidence: document.evidenceAt(index),
    });
  }
  return [...found.values()].filter(({ address }) => isLoopback(address));
}

export function hasLoopbackEntry(text: string): boolean {
  return splitLines(text).some((line) => isLoopback(parseHostsLine(line)?.address ?? ""));
}

/** An empty line, a comment, or the entry of an IPv6 address. */
const otherHostsLine = /^\s*(?:$|#|[\da-f]*::[\da-f]*\s)/i;
const standardName = /^(?:localhost|localdomain|loopback|ip6-)/i;

/**
 * By line index. A hosts file gives a loopback address to its own host, so that name tells whose file it is. A file with
 * several such hosts is for servers on one machine, and a lone line may be a piece of advice.
 */
function guessHostsFileOwners({ text, lines }: Document): Map<number, string> {
  const owners = new Map<number, string>();
  if (!text.includes("127.")) return owners;
  const files: (HostsLine & { readonly index: number })[][] = [[]];
  for (const [index, line] of lines.entries()) {
    const entry = parseHostsLine(line, true);
    if (entry) files.at(-1)?.push({ ...entry, index });
    else if (!otherHostsLine.test(line)) files.push([]);
  }
  for (const entries of files.filter(({ length }) => length > 1)) {
    const local = entries.flatMap(({ address, names }) => (isLoopback(address) ? names : []));
    const [owner, ...aliases] = local.filter((name) => !standardName.test(name)).sort((a, b) => a.length - b.length);
    if (owner === undefined || !aliases.every((alias) => isSameHost(alias, owner))) continue;
    for (const { index } of entries) owners.set(index, owner);
  }
  return owners;
}

function parsePingHeader(line: string): HostsLine | undefined {
  const [, name = "", address] = /^PING ([\w.-]+) \((\d{1,3}(?:\.\d{1,3}){3})\)/.exec(line) ?? [];
  return address === undefined ? undefined : { address, names: [name] };
}

function namesSimilarHost(text: string, host: string): boolean {
  const stem = host.replace(/\d+$/, "");
  const similar = text.match(new RegExp(`(?<![\\w.-])${stem.replaceAll(".", "\\.")}\\d+(?![\\w-])`, "g")) ?? [];
  return stem !== host && similar.some((name) => name !== host);
}

export interface HostAddress {
  /** Where the command ran, if the host is named. */
  readonly host: string | undefined;
  readonly address: string;
  /** The name in a line of /etc/hosts, or the host that ran `ip addr` or `ifconfig`. */
  readonly name: string | undefined;
  readonly isOnLoopback: boolean;
  readonly evidence: Evidence;
}

/** As in "1: lo: <LOOPBACK,UP>", "eth0 Link encap:Ethernet" and "ens33: flags=4163<UP>". */
const interfaceHeader = /^(?:\d+: )?([\w.-]+)(?:@\S+)?:? +(?:Link encap:|flags=|<[A-Z])/;
const interfaceAddress = /^\s*inet (?:addr:)?(\d{1,3}(?:\.\d{1,3}){3})(?:\/\d+)?\s/;

export function readHostAddresses(document: Document): HostAddress[] {
  if (!/^[^\S\n]*inet /m.test(document.text)) return [];
  let isOnLoopback = false;
  const addresses = document.lines.flatMap((line, index): HostAddress[] => {
    const host = document.hostAt(index);
    const interfaceName = interfaceHeader.exec(line)?.[1];
    if (interfaceName !== undefined) isOnLoopback = /^lo\d*$/.test(interfaceName);
    const evidence = document.evidenceAt(index);
    const address = interfaceAddress.exec(line)?.[1];
    if (address !== undefined) return [{ host, address, name: host, isOnLoopback, evidence }];
    const entry = parseHostsLine(line);
    return entry?.names.map((name) => ({ host, address: entry.address, name, isOnLoopback: false, evidence })) ?? [];
  });
  return addresses.filter(({ address }) => !isLoopback(address));
}
