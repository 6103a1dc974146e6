/** What /etc/hosts has on several machines, as a terminal shows it. */
import { commandTarget } from "./evidence/document/command-target.ts";
import type { Evidence } from "./model/finding.ts";
import { evidenceAt } from "./model/occurrence.ts";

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
