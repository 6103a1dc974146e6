/** Reads the addresses of hosts from `ip addr` or `ifconfig`, and from the /etc/hosts lines in the same text. */
import type { Evidence } from "../../model/finding.ts";
import { isIpv4Loopback } from "../../parse/addresses.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";
import { parseHostsLine } from "./etc-hosts.ts";

export interface HostAddress {
  /** The host on which the command ran, or "" if it is not named. */
  readonly host: string;
  readonly address: string;
  /**
   * The host name that belongs to this IP address. For a line of /etc/hosts, it is the name in that line. For `ip addr`
   * or `ifconfig` output, it is the host that ran the command.
   */
  readonly name: string;
  /** Whether the address is on the loopback interface, where other hosts cannot reach it. */
  readonly isOnLoopback: boolean;
  readonly evidence: Evidence;
}

/** Captures the interface name in "1: lo: <LOOPBACK,UP>", "eth0  Link encap:Ethernet" and "ens33: flags=4163<UP>". */
const interfaceHeader = /^(?:\d+: )?([\w.-]+)(?:@\S+)?:? +(?:Link encap:|flags=|<[A-Z])/;
/** Matches an address in the output of `ip addr`, and of old and new versions of ifconfig. */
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
