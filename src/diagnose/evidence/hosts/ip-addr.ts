/** The addresses that machines have by themselves, and those that others call them at (/etc/hosts), as a terminal shows both. */

import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import { commandTarget } from "../document/command-target.ts";

export interface HostAddress {
  /** The machine on which it is shown, "" where nothing says. */
  readonly host: string;
  readonly address: string;
  /** The machine whose address that is to be; that itself where it is its own. */
  readonly name: string;
  /** Whether it is on the loopback interface, where nobody else finds it, as that of a service of a swarm. */
  readonly isInner: boolean;
  readonly evidence: Evidence;
}

/** "1: lo: <LOOPBACK,UP>", "eth0      Link encap:Ethernet", "ens33: flags=4163<UP>" */
const card = /^(?:\d+: )?([\w.-]+)(?:@\S+)?:? +(?:Link encap:|flags=|<[A-Z])/;

/** `ip addr`, ifconfig old and new. */
const own = /^\s*inet (?:addr:)?(\d{1,3}(?:\.\d{1,3}){3})(?:\/\d+)?\s/;
const entry = /^\s*(\d{1,3}(?:\.\d{1,3}){3})\s+([a-z][^#]*)/i;

export function readHostAddresses(file: string, text: string): HostAddress[] {
  if (!/^[^\S\n]*inet /m.test(text)) return [];
  let host = "";
  let isInner = false;
  return text.split(/\r\n|\r|\n/).flatMap((line, at): HostAddress[] => {
    host = commandTarget(line)?.host ?? host;
    const interfaceName = card.exec(line)?.[1];
    if (interfaceName !== undefined) isInner = /^lo\d*$/.test(interfaceName);
    const evidence = evidenceAt(file, at, line);
    const address = own.exec(line)?.[1];
    if (address !== undefined)
      return address.startsWith("127.") ? [] : [{ host, address, name: host, isInner, evidence }];
    const [, called, names = ""] = entry.exec(line) ?? [];
    if (called === undefined || called.startsWith("127.")) return [];
    return names
      .trim()
      .split(/\s+/)
      .map((name) => ({ host, address: called, name, isInner: false, evidence }));
  });
}
