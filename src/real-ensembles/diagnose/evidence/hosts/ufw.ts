import type { Document } from "../pasted-text/document.ts";
import { type FirewallState, firewallOff, firewallOn, parsePortRanges } from "./firewall-state.ts";

/** Reads the output of `ufw status`, if it begins with `line`, which is line `at` of the document. */
export function readUfw(line: string, at: number, document: Document): FirewallState | undefined {
  const evidence = document.evidenceAt(at);
  if (/^\s*(?:Status|状态) ?: ?(?:inactive|不活动|未激活)/.test(line)) return firewallOff("ufw", evidence);
  if (!/^\s*(?:Status|状态) ?: ?(?:active|激活|活动)/.test(line)) return undefined;
  return firewallOn("ufw", evidence, parseUfwRules(document.lines, at));
}

const maxRowLength = 300;

/** A rule for incoming connections, such as `[ 1] 2181/tcp  ALLOW IN  Anywhere  # clients`. */
const ufwRule = /^\s*(?:\[ *\d+\] *)?(\S.*?)\s+(ALLOW|LIMIT|DENY|REJECT)(?: IN)?\s+(?!OUT|FWD)(\S+)/;

/** The first rule that matches decides. If it may match only some connections, the answer is unknown. */
function parseUfwRules(lines: readonly string[], at: number): FirewallState["isPortOpen"] {
  const below = lines.slice(at + 1).filter(({ length }) => length < maxRowLength);
  const nextStatus = below.findIndex((line) => /^\s*(?:Status|状态) ?[:：]/.test(line));
  const rows = nextStatus < 0 ? below : below.slice(0, nextStatus);
  const rules = rows.map((row) => ufwRule.exec(row)).filter((rule) => rule !== null);
  const allowsByDefault = rows.some((row) => /^\s*Default: allow \(incoming\)/.test(row));
  return (port) => {
    for (const [, to = "", action, from = ""] of rules) {
      const covers = from.endsWith("/udp") ? false : coversPort(to, port);
      const allows = action === "ALLOW" || action === "LIMIT";
      if (covers && from.startsWith("Anywhere")) return allows;
      if (covers !== false && allows) return undefined;
    }
    return allowsByDefault;
  };
}

/** `ufw status` does not show a profile's ports. These common ones have none of ZooKeeper's. */
const otherProfile = /\b(?:OpenSSH|SSH|Nginx|Apache|WWW|Postfix|Dovecot|Samba|CUPS|Bind9)\b(?! Zoo| Kafka)/i;

/** `to` is "[ADDRESS] [PORTS or PROFILE][/PROTOCOL] [on INTERFACE]". Undefined if the rule may or may not apply. */
function coversPort(to: string, port: number): boolean | undefined {
  if (/\/(?!tcp)[a-z]| on lo$/.test(to)) return false;
  const [, address, ports] = /^(\S*[.:]\S* )?(\d+(?:[,:]\d+)*)(?:\/tcp)?(?: |$)/.exec(to) ?? [];
  if (ports === undefined && !to.startsWith("Anywhere")) return otherProfile.test(to) ? false : undefined;
  if (ports !== undefined && !parsePortRanges(ports)(port)) return false;
  return address !== undefined || / on |\(v6\)/.test(to) ? undefined : true;
}
