import type { Document } from "../pasted-text/document.ts";
import { type FirewallState, firewallOff, firewallOn, parsePortRanges } from "./firewall-state.ts";

/** Reads the output of `firewall-cmd` or `systemctl` at `line`, which is line `at` of the document. */
export function readFirewalld(line: string, at: number, document: Document): FirewallState | undefined {
  if (zoneTarget.test(line)) return readZone(at, document);
  return readServiceState(line, at, document) ?? readPortList(line, at, document);
}

function readServiceState(line: string, at: number, document: Document): FirewallState | undefined {
  const on = firewallOn("firewalld", document.evidenceAt(at));
  const off = firewallOff("firewalld", document.evidenceAt(at));
  const linesAbove = (count: number) => document.lines.slice(Math.max(0, at - count), at).join("\n");
  if (/^\s*(?:FirewallD is not running|Unit firewalld\.service could not be found)/i.test(line)) return off;
  if (/firewall-cmd +--state|is-active +firewalld/.test(linesAbove(2))) {
    if (/^\s*(?:running|active)\s*$/.test(line)) return on;
    if (/^\s*(?:not running|inactive|unknown)\s*$/.test(line)) return off;
  }
  const [, unitState, details = ""] = /^\s*Active: (active \(running\)|inactive)(.*)$/.exec(line) ?? [];
  if (unitState === undefined || !/\bfirewalld\.service\b/.test(linesAbove(6))) return undefined;
  // "inactive (dead) since …" means that the firewall ran earlier.
  return unitState === "inactive" ? { ...off, wasStopped: details.includes(" since ") } : on;
}

/** `line` is the command `firewall-cmd --list-ports`. If no port is open, it prints an empty line. */
function readPortList(line: string, at: number, document: Document): FirewallState | undefined {
  if (!/firewall-cmd\b.* --list-ports/.test(line) || /&&|\|/.test(line)) return undefined;
  const output = document.lines.slice(at + 1).find((below) => /\S/.test(below)) ?? "";
  const listed = /^\s*\d+(?:-\d+)?\/\w+/.test(output) ? output : "";
  return firewallOn("firewalld", document.evidenceAt(at), parsePortRanges(listed));
}

/** The first setting of a zone in the output of `firewall-cmd --list-all`. The zone's name is in the line above. */
const zoneTarget = /^\s+target: \S/;

function readZone(at: number, document: Document): FirewallState | undefined {
  const { lines } = document;
  const hasSeveralZones = lines.filter((line) => zoneTarget.test(line)).length > 1;
  if (hasSeveralZones && !/\bactive\b/.test(lines[at - 1] ?? "")) return undefined;
  let end = at;
  while (/^\s+\S/.test(lines[end] ?? "")) end++;
  const settings = lines.slice(at, end);
  const portsOffset = settings.findIndex((line) => /^\s+ports:/.test(line));
  return firewallOn("firewalld", document.evidenceAt(at + Math.max(0, portsOffset)), parseZoneRules(settings));
}

function parseZoneRules(settings: readonly string[]): FirewallState["isPortOpen"] {
  const settingOf = (key: string) =>
    settings.flatMap((line) => new RegExp(`^\\s+${key}: *(.*)$`).exec(line)?.[1] ?? [])[0] ?? "";
  const isListed = parsePortRanges(settingOf("ports"));
  const acceptsZooKeeper = settingOf("target") === "ACCEPT" || /zoo/i.test(settingOf("services"));
  const hasSources = /\S/.test(settingOf("sources"));
  const richRules = settings.filter((line) => /\brule\b.*\baccept\b/.test(line));
  return (port) => {
    if (acceptsZooKeeper || isListed(port)) return true;
    const mayBeAccepted = hasSources || richRules.some((rule) => !/\bport=/.test(rule) || rule.includes(`"${port}"`));
    return mayBeAccepted ? undefined : false;
  };
}
