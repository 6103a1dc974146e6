import type { Evidence } from "../../model/finding.ts";
import type { FirewallTool } from "../../model/finding-types/host-problems.ts";
import { parsePort } from "../../parse/addresses.ts";
import type { Document } from "../pasted-text/document.ts";

export interface Firewall {
  readonly by: FirewallTool;
  /** "" if the host is not named. */
  readonly host: string;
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
  let host = "";
  let wasStopped = false;
  for (const [at, line] of document.lines.entries()) {
    const target = document.targetAt(at);
    if (target && target.host !== host) [host, wasStopped] = [target.host, false];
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
function assumeWasOn(host: string, command: string, evidence: Evidence): Firewall {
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
  if (/^\s*(?:Chain INPUT \(policy|-P INPUT |:INPUT )/.test(line)) {
    const chains = parseIptablesChains(document, at);
    if (acceptsEverything(chains)) return off("iptables");
    // INPUT_ZONES shows that firewalld generates the rules, so they must be changed with `firewall-cmd`.
    return on(chains.has("INPUT_ZONES") ? "firewalld" : "iptables", (port) => allowsPort(port, chains));
  }
  return undefined;
}

/** Parses a list such as `2181/tcp 3888-3890/tcp`. */
function parsePortRanges(listed: string): Firewall["isPortOpen"] {
  const ranges = Array.from(
    listed.matchAll(/(\d+)(?:[-:](\d+))?(?:\/(\w+))?/g),
    ([, from, to = from, protocol = "tcp"]) => (protocol === "tcp" ? [Number(from), Number(to)] : []),
  );
  return (port) => ranges.some(([from = 0, to = -1]) => from <= port && port <= to);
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

/** Parses rules such as `2181/tcp ALLOW Anywhere`. */
function parseUfwRules(lines: readonly string[], at: number): Firewall["isPortOpen"] {
  const below = lines.slice(at + 1).filter(({ length }) => length < maxRowLength);
  const rows = below.flatMap((line) => {
    const [, to = "", action, from = ""] =
      /^\s*(?:\[ *\d+\] *)?(\S.*?)\s+(ALLOW|LIMIT|DENY|REJECT)(?: IN)?\s+(\S.*?)\s*$/.exec(line) ?? [];
    return action === undefined
      ? []
      : [{ to, isOpen: action === "ALLOW" || action === "LIMIT", isAll: /^Anywhere/.test(from) }];
  });
  const allowsByDefault = lines.slice(at + 1, at + 6).some((line) => /^\s*Default: allow \(incoming\)/.test(line));
  return (port) => {
    for (const { to, isOpen, isAll } of rows) {
      if (!coversPort(to, port)) continue;
      if (isAll) return isOpen;
      if (isOpen) return undefined;
    }
    return allowsByDefault;
  };
}

/** `to` is the first column of a ufw rule, such as "Anywhere" or "2888,3888/tcp (v6)". */
function coversPort(to: string, port: number): boolean {
  if (to.startsWith("Anywhere")) return true;
  const ranges = /^\d/.test(to) ? to.replace(/ .*$/, "").split(",") : [];
  return ranges.some((range) => parsePortRanges(range)(port));
}

/** Parses the output of `iptables -L` or `-S` that begins at line `at`. */
function parseIptablesChains(document: Document, at: number): ReadonlyMap<string, Chain> {
  const chains = new Map<string, Chain>();
  const chainOf = (name: string, policy?: string) => {
    const chain = chains.get(name) ?? { policy, rules: [] };
    chain.policy ??= policy;
    chains.set(name, chain);
    return chain;
  };
  let current = "";
  for (const [offset, line] of document.lines.slice(at).entries()) {
    const [, chain, policy] = /^\s*(?:Chain |-P |-N |:)(\S+)(?: \(?(?:policy )?([A-Z]+)\b)?/.exec(line) ?? [];
    if (chain !== undefined) {
      current = chain;
      chainOf(chain, policy);
      continue;
    }
    const found = parseIptablesRule(line);
    if (found?.rule) chainOf(found.chain ?? current).rules.push(found.rule);
    else if (document.targetAt(at + offset)) break;
  }
  return chains;
}

function acceptsEverything(chains: ReadonlyMap<string, Chain>): boolean {
  return [...chains.values()].every(({ rules, policy }) => rules.length === 0 && (policy ?? "ACCEPT") === "ACCEPT");
}

interface Rule {
  readonly target: string;
  /** Undefined for all ports. */
  readonly ports: readonly (readonly [from: number, to: number])[] | undefined;
  /** The rule names certain hosts or interfaces, or has an unknown option, so it may not match every connection. */
  readonly isPartial: boolean;
  /** Without `-v`, `iptables -L` does not print the interface. */
  readonly isInterfaceHidden?: true;
}

interface Chain {
  /** Undefined for a user-defined chain. */
  policy: string | undefined;
  readonly rules: Rule[];
}

/** Rules that do not affect new connections from other hosts. */
const irrelevantRule =
  /(?<!\bNEW,[A-Z,]{0,40})ESTABLISHED(?!.*\bNEW\b)|ctstate INVALID|\bstate INVALID|(?:^| )-i lo(?: |$)|\bspts?:|--sports? /;

const row = /^\s*(?:\d+\s+)?([\w-]+)\s+(\w+)\s+(?:--|-f|!f)\s+(\S+)\s+(\S+)\s*(.*)$/;
/** A row of `iptables -L -v`. */
const verboseRow =
  /^\s*(?:\d+\s+)?\d+[KMGT]?\s+\d+[KMGT]?\s+([\w-]+)\s+(\w+)\s+(?:--|-f|!f)\s+(\S+)\s+\S+\s+(\S+)\s+\S+\s*(.*)$/;
const anywhere = /^(?:0\.0\.0\.0\/0|anywhere|::\/0)$/;

/** Any other option may be an extra condition. */
const commonOptions =
  /\/\*.*?\*\/|\b(?:tcp )?dpts?:\S+|\bmultiport dports \S+|\b(?:ct)?state \S*NEW\S*|\breject-with \S+|\[goto\]|(?:^| )(?:-p|-m|-j|-g|--dports?|--(?:ct)?state|--reject-with|--comment) (?:"[^"]*"|\S+)/g;

/** Parses a line of `iptables -L` or `-S`. `rule` is null if it is irrelevant to new TCP connections. */
function parseIptablesRule(
  line: string,
): { readonly chain: string | undefined; readonly rule: Rule | null } | undefined {
  const [, chain, options = ""] = /^\s*-A (\S+)(.*)$/.exec(line) ?? [];
  if (chain !== undefined) {
    const protocol = /(?: -p )(\w+)/.exec(options)?.[1] ?? "all";
    const target = /(?: -[jg] )([\w-]+)/.exec(options)?.[1] ?? "";
    return { chain, rule: ruleOf(target, protocol, options, / -[si] /.test(options)) };
  }
  const [, verboseTarget, prot = "", inInterface = "", from = "", more = ""] = verboseRow.exec(line) ?? [];
  if (verboseTarget !== undefined) {
    const isPartial = !anywhere.test(from) || (inInterface !== "*" && inInterface !== "any");
    return { chain: undefined, rule: inInterface === "lo" ? null : ruleOf(verboseTarget, prot, more, isPartial) };
  }
  const [, target, protocol = "", source = "", to = "", rest = ""] = row.exec(line) ?? [];
  if (target === undefined) return undefined;
  const rule = ruleOf(target, protocol, rest, !anywhere.test(source) || !anywhere.test(to));
  return { chain: undefined, rule: rule && { ...rule, isInterfaceHidden: true } };
}

function ruleOf(target: string, protocol: string, options: string, isPartial: boolean): Rule | null {
  if (!/^(?:all|tcp|0|6)$/.test(protocol) || irrelevantRule.test(options) || target === "LOG" || target === "")
    return null;
  const [, listed] = /(?:\bdpts?:|\bdports |--dports? )([\w,:-]+)/.exec(options) ?? [];
  const ports = listed?.split(",").map((one): readonly [number, number] => {
    const [from = "", to = from] = one.split(":");
    return [parsePort(from) ?? -1, parsePort(to) ?? -1];
  });
  return { target, ports, isPartial: isPartial || /\S/.test(options.replace(commonOptions, "")) };
}

/** Chains may call each other in a loop. */
const maxChainDepth = 10;

/** For a new connection from another host. Undefined if the listed rules do not decide. */
function allowsPort(port: number, chains: ReadonlyMap<string, Chain>): boolean | undefined {
  const verdict = evaluateChain(port, chains, "INPUT", 0);
  return verdict === "unsure" ? undefined : verdict !== "shut";
}

type Verdict = "open" | "shut" | "unsure" | undefined;

function evaluateChain(port: number, chains: ReadonlyMap<string, Chain>, name: string, depth: number): Verdict {
  const chain = chains.get(name);
  if (!chain || depth > maxChainDepth) return /^(?:f2b|fail2ban)/i.test(name) ? undefined : "unsure";
  for (const [at, rule] of chain.rules.entries()) {
    const action = actionOf(rule, port, at === chain.rules.length - 1);
    if (action === "return") break;
    const verdict = action === "jump" ? evaluateChain(port, chains, rule.target, depth + 1) : action;
    if (verdict) return verdict;
  }
  if (chain.policy === undefined) return undefined;
  return chain.policy === "ACCEPT" ? "open" : "shut";
}

/** Undefined if the next rule decides. */
function actionOf(rule: Rule, port: number, isLast: boolean): Verdict | "return" | "jump" {
  const { target, ports, isPartial, isInterfaceHidden } = rule;
  if (ports && !ports.some(([from, to]) => from <= port && port <= to)) return undefined;
  switch (target) {
    case "ACCEPT":
      if (isPartial) return "unsure";
      // A real accept-all rule would make later rules useless. So if more follow, assume a hidden loopback interface.
      return isInterfaceHidden && !ports && !isLast ? undefined : "open";
    case "DROP":
    case "REJECT":
      return isPartial ? undefined : "shut";
    case "RETURN":
      // It is unknown whether a partial rule applies to the other servers.
      return isPartial ? "unsure" : "return";
    default:
      return "jump";
  }
}
