import type { Evidence } from "../../model/finding.ts";
import type { FirewallTool } from "../../model/finding-types/network.ts";
import type { Document } from "../pasted-text/document.ts";
import { acceptsEverything, allowsPort, parseIptablesChains, toolBehind } from "./iptables.ts";

export interface Firewall {
  readonly by: FirewallTool;
  readonly host: string | undefined;
  readonly isOn: boolean;
  /** It may have blocked connections until it was stopped. */
  readonly wasStopped: boolean;
  /** Only assumed to have been on, because of a command such as `systemctl stop firewalld`. */
  readonly isGuessed?: true;
  /** Undefined if the input does not show it. */
  readonly isPortOpen: (port: number) => boolean | undefined;
  readonly evidence: Evidence;
}

type State = Omit<Firewall, "host">;

const mentionsFirewall = /firewall|iptables|\bufw\b|Chain INPUT|-P INPUT/i;

const stopCommand =
  /\b(?:systemctl|service) +(?:(?:stop|disable)\b.*\b(?:firewalld|iptables|ufw)|(?:iptables|ufw) +stop)\b|\bufw +disable\b|\biptables +-F\b/;

const unknown = () => undefined;
const open = () => true;

/** Reads firewalld, ufw and iptables. A stopped firewall keeps its earlier state, which may have caused the problem. */
export function readFirewalls(document: Document): Firewall[] {
  if (!mentionsFirewall.test(document.text)) return [];
  const found: Firewall[] = [];
  let host: string | undefined;
  let wasStopped = false;
  for (const [at, line] of document.lines.entries()) {
    const target = document.targetAt(at);
    if (target && target.host !== host) {
      host = target.host;
      wasStopped = false;
    }
    if (stopCommand.test(line)) {
      wasStopped = true;
      for (const [index, one] of found.entries()) if (one.host === host) found[index] = { ...one, wasStopped };
      if (!found.some((one) => one.host === host)) found.push(assumeWasOn(host, line, document.evidenceAt(at)));
    }
    const state = parseState(document, at);
    if (state) found.push({ ...state, host, wasStopped: wasStopped || state.wasStopped });
  }
  return keepLatest(found);
}

/** A user who stops a firewall probably had it on. */
function assumeWasOn(host: string | undefined, command: string, evidence: Evidence): Firewall {
  const by = /ufw|iptables/.exec(command)?.[0] as FirewallTool | undefined;
  return { by: by ?? "firewalld", host, isOn: true, wasStopped: true, isGuessed: true, isPortOpen: unknown, evidence };
}

/** A state with rules is not replaced by a later one that only says "running". */
function keepLatest(found: readonly Firewall[]): Firewall[] {
  return found.filter((one, at) => {
    const later = found.slice(at + 1).filter(({ host, by }) => host === one.host && by === one.by);
    // The firewall may have caused the problem before the user stopped it.
    if (!one.isOn && one.wasStopped && found.some(({ host, isOn }) => host === one.host && isOn)) return false;
    return !later.some(({ isOn, wasStopped, isPortOpen: laterIsPortOpen }) =>
      isOn ? laterIsPortOpen !== unknown || one.isPortOpen === unknown : !wasStopped,
    );
  });
}

function parseState(document: Document, at: number): State | undefined {
  const { lines } = document;
  const evidence = document.evidenceAt(at);
  const line = (lines[at] ?? "").normalize("NFKC");
  const above = lines.slice(Math.max(0, at - 2), at).join("\n");
  const next = lines.slice(at + 1).find((one) => /\S/.test(one)) ?? "";
  const off = (by: FirewallTool): State => ({ by, isOn: false, wasStopped: false, isPortOpen: open, evidence });
  const on = (by: FirewallTool, allows: Firewall["isPortOpen"] = unknown): State => ({
    ...off(by),
    isOn: true,
    isPortOpen: allows,
  });
  if (/^\s*(?:FirewallD is not running|Unit firewalld\.service could not be found)/i.test(line))
    return off("firewalld");
  if (/iptables: (?:Firewall is not running|未运行防火墙)/.test(line)) return off("iptables");
  if (/firewall-cmd +--state|is-active +firewalld/.test(above)) {
    if (/^\s*(?:running|active)\s*$/.test(line)) return on("firewalld");
    if (/^\s*(?:not running|inactive|unknown)\s*$/.test(line)) return off("firewalld");
  }
  const unit = /^\s*Active: (active \(running\)|inactive)(.*)$/.exec(line);
  if (unit && /\bfirewalld\.service\b/.test(lines.slice(Math.max(0, at - 6), at).join("\n")))
    // "inactive (dead) since …" means that the firewall ran earlier.
    return unit[1] === "inactive"
      ? { ...off("firewalld"), wasStopped: / since /.test(unit[2] ?? "") }
      : on("firewalld");
  if (/firewall-cmd\b.* --list-ports/.test(line) && !/&&|\|/.test(line)) {
    const listed = /^\s*\d+(?:-\d+)?\/\w+/.test(next) ? next : "";
    return on("firewalld", parsePortRanges(listed));
  }
  if (/^\s+target: \S/.test(line)) return parseFirewalldZone(document, at, on);
  if (/^\s*(?:Status|状态) ?: ?(?:inactive|不活动|未激活)/.test(line)) return off("ufw");
  if (/^\s*(?:Status|状态) ?: ?(?:active|激活|活动)/.test(line)) return on("ufw", parseUfwRules(lines, at));
  if (!/^\s*(?:Chain INPUT \(policy|-P INPUT |:INPUT )/.test(line)) return undefined;
  const chains = parseIptablesChains(document, at);
  return acceptsEverything(chains) ? off("iptables") : on(toolBehind(chains), (port) => allowsPort(port, chains));
}

/** Parses a list such as `2181/tcp 3888-3890/tcp`. */
function parsePortRanges(listed: string): Firewall["isPortOpen"] {
  const ranges = [...listed.matchAll(/(\d+)(?:[-:](\d+))?(?:\/(\w+))?/g)].flatMap(
    ([, from, to = from, protocol = "tcp"]) => (protocol === "tcp" ? [{ from: Number(from), to: Number(to) }] : []),
  );
  return (port) => ranges.some(({ from, to }) => from <= port && port <= to);
}

/** Parses a zone of `firewall-cmd --list-all`, from its "target" line. */
function parseFirewalldZone(
  document: Document,
  at: number,
  on: (by: FirewallTool, allows: Firewall["isPortOpen"]) => State,
): State | undefined {
  const { lines } = document;
  const zoneLines: string[] = [];
  for (let to = at; /^\s+\S/.test(lines[to] ?? ""); to++) zoneLines.push(lines[to] as string);
  const settingOf = (key: string) =>
    zoneLines.flatMap((line) => new RegExp(`^\\s+${key}: *(.*)$`).exec(line)?.[1] ?? [])[0] ?? "";
  const [head = ""] = lines.slice(Math.max(0, at - 1), at);
  // Of several zones, only the active ones count.
  if (!/\bactive\b/.test(head) && lines.filter((line) => /^\s+target: \S/.test(line)).length > 1) return undefined;
  const rules = zoneLines.filter((line) => /\brule\b.*\baccept\b/.test(line));
  const listed = parsePortRanges(settingOf("ports"));
  const isOpen = settingOf("target") === "ACCEPT" || /zoo/i.test(settingOf("services"));
  const shown =
    at +
    Math.max(
      0,
      zoneLines.findIndex((line) => /^\s+ports:/.test(line)),
    );
  const evidence = document.evidenceAt(shown);
  const isPortOpen = (port: number) => {
    if (isOpen || listed(port)) return true;
    return rules.some((rule) => !/\bport=/.test(rule) || rule.includes(`"${port}"`)) || /\S/.test(settingOf("sources"))
      ? undefined
      : false;
  };
  return { ...on("firewalld", isPortOpen), evidence };
}

const maxRowLength = 300;

/** A rule for incoming connections, such as `[ 1] 2181/tcp  ALLOW IN  Anywhere  # clients`. */
const ufwRule = /^\s*(?:\[ *\d+\] *)?(\S.*?)\s+(ALLOW|LIMIT|DENY|REJECT)(?: IN)?\s+(?!OUT|FWD)(\S+)/;

/** The first rule that matches decides. If it may match only some connections, the answer is unknown. */
function parseUfwRules(lines: readonly string[], at: number): Firewall["isPortOpen"] {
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
