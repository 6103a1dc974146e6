/** What the rules of iptables do with a connection that comes from another host. */
import { parsePort } from "../../parse/socket-address.ts";

interface Rule {
  readonly target: string;
  /** Undefined where it is for all. */
  readonly ports: readonly (readonly [from: number, to: number])[] | undefined;
  /** Whether it is for some hosts or interfaces only. */
  readonly isPartial: boolean;
}

export interface Chain {
  /** What becomes of the rest; undefined where the chain that led here goes on. */
  policy: string | undefined;
  readonly rules: Rule[];
}

/** Of connections that are there already, of the host to itself, and of other protocols. */
const others = /ESTABLISHED(?!.*\bNEW\b)|ctstate INVALID|\bstate INVALID|(?:^| )-i lo(?: |$)|\bspts?:|--sports? /;

const row = /^\s*(?:\d+\s+)?([\w-]+)\s+(\w+)\s+(?:--|-f|!f)\s+(\S+)\s+(\S+)\s*(.*)$/;
/** With the columns of `-v`. */
const long =
  /^\s*(?:\d+\s+)?\d+[KMGT]?\s+\d+[KMGT]?\s+([\w-]+)\s+(\w+)\s+(?:--|-f|!f)\s+(\S+)\s+\S+\s+(\S+)\s+\S+\s*(.*)$/;
const anywhere = /^(?:0\.0\.0\.0\/0|anywhere|::\/0)$/;

/** What a rule may say beside whom it is for: any more makes it one for some connections only. */
const usual =
  /\/\*.*?\*\/|\b(?:tcp )?dpts?:\S+|\bmultiport dports \S+|\b(?:ct)?state \S*NEW\S*|\breject-with \S+|\[goto\]|(?:^| )(?:-p|-m|-j|-g|--dports?|--(?:ct)?state|--reject-with|--comment) (?:"[^"]*"|\S+)/g;

/** A line as `iptables -L` and `-S` print it; undefined where it is none, null where it says nothing of such a connection. */
export function parseIptablesRule(
  line: string,
): { readonly chain: string | undefined; readonly rule: Rule | null } | undefined {
  const [, chain, said = ""] = /^\s*-A (\S+)(.*)$/.exec(line) ?? [];
  if (chain !== undefined) {
    const protocol = /(?: -p )(\w+)/.exec(said)?.[1] ?? "all";
    const target = /(?: -[jg] )([\w-]+)/.exec(said)?.[1] ?? "";
    return { chain, rule: ruleOf(target, protocol, said, / -[si] /.test(said)) };
  }
  const [, wide, prot = "", within = "", from = "", more = ""] = long.exec(line) ?? [];
  if (wide !== undefined) {
    const isPartial = !anywhere.test(from) || (within !== "*" && within !== "any");
    return { chain: undefined, rule: within === "lo" ? null : ruleOf(wide, prot, more, isPartial) };
  }
  const [, target, protocol = "", source = "", to = "", rest = ""] = row.exec(line) ?? [];
  if (target === undefined) return undefined;
  return { chain: undefined, rule: ruleOf(target, protocol, rest, !anywhere.test(source) || !anywhere.test(to)) };
}

function ruleOf(target: string, protocol: string, said: string, isPartial: boolean): Rule | null {
  if (!/^(?:all|tcp|0|6)$/.test(protocol) || others.test(said) || target === "LOG" || target === "") return null;
  const [, listed] = /(?:\bdpts?:|\bdports |--dports? )([\w,:-]+)/.exec(said) ?? [];
  const ports = listed?.split(",").map((one): readonly [number, number] => {
    const [from = "", to = from] = one.split(":");
    return [parsePort(from) ?? -1, parsePort(to) ?? -1];
  });
  return { target, ports, isPartial: isPartial || /\S/.test(said.replace(usual, "")) };
}

/** Deeper than that no firewall of a machine goes; a loop would. */
const deepest = 10;

/** Whether a connection to a port is let in; undefined where the rules that are shown do not tell. */
export function allowsPort(
  port: number,
  chains: ReadonlyMap<string, Chain>,
  name = "INPUT",
  depth = 0,
): boolean | undefined {
  const fate = fateIn(port, chains, name, depth);
  return fate === "unsure" ? undefined : fate !== "shut";
}

type Fate = "open" | "shut" | "unsure" | undefined;

function fateIn(port: number, chains: ReadonlyMap<string, Chain>, name: string, depth: number): Fate {
  const chain = chains.get(name);
  if (!chain || depth > deepest) return /^(?:f2b|fail2ban)/i.test(name) ? undefined : "unsure";
  for (const [at, { target, ports, isPartial }] of chain.rules.entries()) {
    if (ports && !ports.some(([from, to]) => from <= port && port <= to)) continue;
    // Nothing would come of the rules behind it: without -v it does not show that it is for the loopback interface.
    if (target === "ACCEPT" && !ports && at + 1 < chain.rules.length && !isPartial) continue;
    const isEnd = /^(?:ACCEPT|DROP|REJECT)$/.test(target);
    if (isPartial && target !== "ACCEPT" && isEnd) continue;
    const fate: Fate = !isEnd
      ? target === "RETURN"
        ? undefined
        : fateIn(port, chains, target, depth + 1)
      : isPartial
        ? "unsure"
        : target === "ACCEPT"
          ? "open"
          : "shut";
    if (fate) return fate;
  }
  return chain.policy === undefined ? undefined : chain.policy === "ACCEPT" ? "open" : "shut";
}
