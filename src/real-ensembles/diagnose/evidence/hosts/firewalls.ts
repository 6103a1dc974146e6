import type { Evidence } from "../../model/finding.ts";
import type { FirewallTool } from "../../model/finding-types/network.ts";
import type { Document } from "../pasted-text/document.ts";
import { type FirewallState, firewallOn, unknownPorts } from "./firewall-state.ts";
import { readFirewalld } from "./firewalld.ts";
import { readIptables } from "./iptables.ts";
import { readUfw } from "./ufw.ts";

export interface Firewall extends FirewallState {
  readonly host: string | undefined;
  /** Only assumed to have been on, because of a command such as `systemctl stop firewalld`. */
  readonly isGuessed?: true;
}

const mentionsFirewall = /firewall|iptables|\bufw\b|Chain INPUT|-P INPUT/i;

const stopCommand =
  /\b(?:systemctl|service) +(?:(?:stop|disable)\b.*\b(?:firewalld|iptables|ufw)|(?:iptables|ufw) +stop)\b|\bufw +disable\b|\biptables +-F\b/;

/** Reads firewalld, ufw and iptables. A stopped firewall keeps its earlier state, which may have caused the problem. */
export function readFirewalls(document: Document): Firewall[] {
  if (!mentionsFirewall.test(document.text)) return [];
  let found: Firewall[] = [];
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
      found = found.map((firewall) => (firewall.host === host ? { ...firewall, wasStopped: true } : firewall));
      if (!found.some((firewall) => firewall.host === host))
        found.push(assumeWasOn(host, line, document.evidenceAt(at)));
    }
    const state = readState(document, at);
    if (state) found.push({ ...state, host, wasStopped: wasStopped || state.wasStopped });
  }
  return keepLatest(found);
}

function readState(document: Document, at: number): FirewallState | undefined {
  const line = (document.lines[at] ?? "").normalize("NFKC");
  return readFirewalld(line, at, document) ?? readUfw(line, at, document) ?? readIptables(line, at, document);
}

/** A user who stops a firewall probably had it on. */
function assumeWasOn(host: string | undefined, command: string, evidence: Evidence): Firewall {
  const by = /ufw|iptables/.exec(command)?.[0] as FirewallTool | undefined;
  return { ...firewallOn(by ?? "firewalld", evidence), host, wasStopped: true, isGuessed: true };
}

function keepLatest(found: readonly Firewall[]): Firewall[] {
  return found.filter((firewall, index) => {
    // The firewall may have caused the problem before the user stopped it, so its earlier state stays instead.
    const wasOnBeforeStop = firewall.wasStopped && found.some(({ host, isOn }) => host === firewall.host && isOn);
    if (!firewall.isOn && wasOnBeforeStop) return false;
    return !found.slice(index + 1).some((later) => replaces(later, firewall));
  });
}

function replaces(later: Firewall, earlier: Firewall): boolean {
  if (later.host !== earlier.host || later.by !== earlier.by) return false;
  if (!later.isOn) return !later.wasStopped;
  // A state with rules is not replaced by one that only says "running".
  return later.isPortOpen !== unknownPorts || earlier.isPortOpen === unknownPorts;
}
