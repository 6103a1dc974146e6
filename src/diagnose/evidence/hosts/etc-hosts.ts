/** Reads /etc/hosts as a terminal shows it, possibly for several hosts. */

import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import { commandTarget } from "../document/command-target.ts";

export interface HostEntry {
  /** The machine on which it is shown, "" where nothing says. */
  readonly host: string;
  readonly address: string;
  readonly names: readonly string[];
  readonly evidence: Evidence;
}

const entry = /^\s*(\d{1,3}(?:\.\d{1,3}){3})\s+([a-z][\w. \t-]*)/i;

export function readHostEntries(file: string, text: string): HostEntry[] {
  // Every such file begins with it.
  if (!/^[^\S\n]*127\.0\.0\.1\s+\S*localhost\b|\/etc\/hosts\b/m.test(text)) return [];
  let host = "";
  return text.split(/\r\n|\r|\n/).flatMap((line, at): HostEntry[] => {
    host = commandTarget(line)?.host ?? host;
    const [, address, names = ""] = entry.exec(line) ?? [];
    if (address === undefined || address.startsWith("127.")) return [];
    return [{ host, address, names: names.trim().split(/\s+/), evidence: evidenceAt(file, at, line) }];
  });
}

export interface LocalHostName {
  readonly name: string;
  readonly address: string;
  /** Whether the text names others that are called like it: zk2 beside zk1. */
  readonly hasOthers: boolean;
  readonly evidence: Evidence;
}

const localEntry = /^\s*(\d{1,3}(?:\.\d{1,3}){3})\s+([a-z][^#]*)/i;
const pinged = /^PING ([\w.-]+) \((\d{1,3}(?:\.\d{1,3}){3})\)/;

/**
 * Of two lines with one name the first holds.
 *
 * @param whole the text with what servers logged, who may name the others
 */
export function readLocalHostNames(file: string, text: string, whole = text): LocalHostName[] {
  const found = new Map<string, LocalHostName>();
  let host = "";
  for (const [at, line] of text.split(/\r\n|\r|\n/).entries()) {
    host = commandTarget(line)?.host ?? host;
    const [, target = "", answering = ""] = pinged.exec(line) ?? [];
    const [, address = answering, names = target] = localEntry.exec(line) ?? [];
    if (host === "" || found.has(host) || !names.trim().split(/\s+/).includes(host)) continue;
    const evidence = evidenceAt(file, at, line);
    found.set(host, { name: host, address, hasOthers: hasOthers(host, whole), evidence });
  }
  return [...found.values()].filter(({ address }) => address.startsWith("127."));
}

function hasOthers(host: string, text: string): boolean {
  const stem = host.replace(/\d+$/, "");
  const alike = text.match(new RegExp(`(?<![\\w.-])${stem.replaceAll(".", "\\.")}\\d+(?![\\w-])`, "g")) ?? [];
  return stem !== host && alike.some((name) => name !== host);
}
