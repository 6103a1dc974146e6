/** Evaluates iptables rules for a new connection from another host. */
import { parsePort } from "../../parse/addresses.ts";

interface Rule {
  readonly target: string;
  /** The destination ports that this iptables rule applies to, as ranges. Undefined if it applies to all ports. */
  readonly ports: readonly (readonly [from: number, to: number])[] | undefined;
  /**
   * Whether this iptables rule may apply only to some connections. It names certain hosts or network interfaces, or it
   * has an option that this parser does not know.
   */
  readonly isPartial: boolean;
  /** True if the rule comes from `iptables -L` without `-v`, which does not print a rule's network interface. */
  readonly isInterfaceHidden?: true;
}

export interface Chain {
  /**
   * The action, such as ACCEPT or DROP, for a packet that matches no rule. Undefined for a user-defined chain, which
   * has no such default.
   */
  policy: string | undefined;
  readonly rules: Rule[];
}

/**
 * Matches rules that do not affect new connections from other hosts: rules for established connections, invalid
 * packets, the loopback interface or source ports.
 */
const irrelevantRule =
  /(?<!\bNEW,[A-Z,]{0,40})ESTABLISHED(?!.*\bNEW\b)|ctstate INVALID|\bstate INVALID|(?:^| )-i lo(?: |$)|\bspts?:|--sports? /;

const row = /^\s*(?:\d+\s+)?([\w-]+)\s+(\w+)\s+(?:--|-f|!f)\s+(\S+)\s+(\S+)\s*(.*)$/;
/** Matches a rule in the output of `iptables -L -v`, which has extra columns for counters and interfaces. */
const verboseRow =
  /^\s*(?:\d+\s+)?\d+[KMGT]?\s+\d+[KMGT]?\s+([\w-]+)\s+(\w+)\s+(?:--|-f|!f)\s+(\S+)\s+\S+\s+(\S+)\s+\S+\s*(.*)$/;
const anywhere = /^(?:0\.0\.0\.0\/0|anywhere|::\/0)$/;

/**
 * Matches the iptables options that this parser understands, such as `--dport`. An unknown option may be an extra
 * condition, so a rule with such an option is not assumed to match every connection.
 */
const commonOptions =
  /\/\*.*?\*\/|\b(?:tcp )?dpts?:\S+|\bmultiport dports \S+|\b(?:ct)?state \S*NEW\S*|\breject-with \S+|\[goto\]|(?:^| )(?:-p|-m|-j|-g|--dports?|--(?:ct)?state|--reject-with|--comment) (?:"[^"]*"|\S+)/g;

/**
 * Parses one firewall rule in the output of `iptables -L` or `iptables -S`. Returns undefined if the line is not a
 * rule. The result has `rule: null` if the rule is irrelevant to new TCP connections, as a UDP rule is.
 */
export function parseIptablesRule(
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

/** Maximum nesting of iptables chains. It stops the evaluation if chains call each other in a loop. */
const maxChainDepth = 10;

/**
 * Returns true if the iptables rules accept a connection to the port, and false if they block it. Returns undefined if
 * the listed rules do not decide.
 */
export function allowsPort(
  port: number,
  chains: ReadonlyMap<string, Chain>,
  name = "INPUT",
  depth = 0,
): boolean | undefined {
  const verdict = evaluateChain(port, chains, name, depth);
  return verdict === "unsure" ? undefined : verdict !== "shut";
}

type Verdict = "open" | "shut" | "unsure" | undefined;

function evaluateChain(port: number, chains: ReadonlyMap<string, Chain>, name: string, depth: number): Verdict {
  const chain = chains.get(name);
  if (!chain || depth > maxChainDepth) return /^(?:f2b|fail2ban)/i.test(name) ? undefined : "unsure";
  for (const [at, { target, ports, isPartial, isInterfaceHidden }] of chain.rules.entries()) {
    if (ports && !ports.some(([from, to]) => from <= port && port <= to)) continue;
    // Without `-v`, `iptables -L` hides the interface, so a loopback-only ACCEPT rule seems to accept everything. A
    // real accept-all rule would make all later rules useless. So if more rules follow, assume that this one is
    // loopback-only.
    const seemsLoopback = isInterfaceHidden && !ports && !isPartial && at + 1 < chain.rules.length;
    if (target === "ACCEPT" && seemsLoopback) continue;
    if (target === "ACCEPT") return isPartial ? "unsure" : "open";
    if (target === "DROP" || target === "REJECT") {
      if (isPartial) continue;
      return "shut";
    }
    if (target === "RETURN") {
      // This RETURN rule applies only to some connections, such as those from certain hosts. It is unknown whether that
      // includes connections from the other ZooKeeper servers.
      if (isPartial) return "unsure";
      break;
    }
    const verdict = evaluateChain(port, chains, target, depth + 1);
    if (verdict) return verdict;
  }
  return chain.policy === undefined ? undefined : chain.policy === "ACCEPT" ? "open" : "shut";
}
