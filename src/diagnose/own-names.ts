/** Hosts that find their own name at the loopback interface, by their /etc/hosts or by what ping says, as a terminal showed it. */
import { commandTarget } from "./evidence/document/command-target.ts";
import type { Evidence } from "./model/finding.ts";
import { evidenceAt } from "./model/occurrence.ts";

export interface LocalHostName {
  readonly name: string;
  readonly address: string;
  /** Whether the text names others that are called like it: zk2 beside zk1. */
  readonly hasOthers: boolean;
  readonly evidence: Evidence;
}

const entry = /^\s*(\d{1,3}(?:\.\d{1,3}){3})\s+([a-z][^#]*)/i;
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
    const [, address = answering, names = target] = entry.exec(line) ?? [];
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
