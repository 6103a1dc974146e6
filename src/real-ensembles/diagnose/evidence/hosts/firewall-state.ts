import type { Evidence } from "../../model/finding.ts";
import type { FirewallTool } from "../../model/finding-types/network.ts";

/** What the output of one command says about a firewall. */
export interface FirewallState {
  readonly by: FirewallTool;
  readonly isOn: boolean;
  /** It may have blocked connections until it was stopped. */
  readonly wasStopped: boolean;
  /** Undefined if the input does not show it. */
  readonly isPortOpen: (port: number) => boolean | undefined;
  readonly evidence: Evidence;
}

/** The `isPortOpen` of a firewall whose rules the input does not show. */
export const unknownPorts = () => undefined;

export function firewallOff(by: FirewallTool, evidence: Evidence): FirewallState {
  return { by, isOn: false, wasStopped: false, isPortOpen: () => true, evidence };
}

export function firewallOn(
  by: FirewallTool,
  evidence: Evidence,
  isPortOpen: FirewallState["isPortOpen"] = unknownPorts,
): FirewallState {
  return { by, isOn: true, wasStopped: false, isPortOpen, evidence };
}

/** Parses a list such as `2181/tcp 3888-3890/tcp`. */
export function parsePortRanges(listed: string): (port: number) => boolean {
  const ranges = [...listed.matchAll(/(\d+)(?:[-:](\d+))?(?:\/(\w+))?/g)].flatMap(
    ([, from, to = from, protocol = "tcp"]) => (protocol === "tcp" ? [{ from: Number(from), to: Number(to) }] : []),
  );
  return (port) => ranges.some(({ from, to }) => from <= port && port <= to);
}
