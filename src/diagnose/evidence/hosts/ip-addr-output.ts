import type { Evidence } from "../../model/finding.ts";
import { isIpv4Loopback } from "../../parse/addresses.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";
import { parseHostsLine } from "./etc-hosts.ts";

export interface HostAddress {
  /** Where the command ran, or "" if the host is not named. */
  readonly host: string;
  readonly address: string;
  /** The name in a line of /etc/hosts, or the host that ran `ip addr` or `ifconfig`. */
  readonly name: string;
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
  return addresses.filter(({ address }) => !isIpv4Loopback(address));
}
