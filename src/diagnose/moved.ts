/** Servers whose host names have other addresses where they listen than for those that call them. */
import { sortUnique } from "../trace/cluster/sids.ts";
import { isWildcard } from "./evidence/config/zoo-cfg.ts";
import type { FailureCount } from "./evidence/server-log/failure-counts.ts";
import type { Facts } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";

/** "zk1/10.0.0.1:3888": a host name, the address that it had, and a port. */
const resolved = /^([^/]+)\/([\d.]+|\[?[\da-f:]+\]?):(\d+)$/i;

/** Where a server said last that it listens for elections. */
function listenerOf(sid: number, { tallies }: Pick<Facts, "tallies">): FailureCount | undefined {
  const own = tallies.of("listens").filter((one) => one.sid === sid);
  return own.sort((a, b) => (a.last.ms ?? 0) - (b.last.ms ?? 0)).at(-1);
}

/** The port on which a peer listens, and the line, if those that reach its machine call another one. */
export function findMismatchedPort(
  peer: number,
  called: string,
  about: Pick<Facts, "tallies">,
): { readonly port: number; readonly seen: FailureCount } | undefined {
  const seen = listenerOf(peer, about);
  const [, name, address, port] = resolved.exec(seen?.args["address"] ?? "") ?? [];
  const [, calledName, calledAddress, calledPort] = resolved.exec(called) ?? [];
  // With the same address nothing in between gives it other ports.
  const isThere = name !== undefined && name === calledName && address === calledAddress;
  return seen && isThere && port !== calledPort ? { port: Number(port), seen } : undefined;
}

/** The line in which a peer says that it listens on just the address at which it is called. */
export function findListenLine(peer: number, called: string, about: Pick<Facts, "tallies">): FailureCount | undefined {
  const seen = listenerOf(peer, about);
  return resolved.test(called) && seen?.args["address"] === called ? seen : undefined;
}

/** Where a peer listens, if its host name has another address there than for those that call it; null where it has not. */
export function findChangedAddress(peer: number, called: string, about: Pick<Facts, "tallies">): string | null {
  const latest = listenerOf(peer, about)?.args["address"] ?? "";
  const [, name, address = ""] = resolved.exec(latest) ?? [];
  const [, calledName, calledAddress] = resolved.exec(called) ?? [];
  const isElsewhere = name !== undefined && name === calledName && address !== calledAddress;
  return isElsewhere && !isWildcard(address) && !address.startsWith("127.") ? latest : null;
}

type Uncalled = Extract<Finding, { kind: "wildcard-address" }>;

/** Whether others do not call a server back, and its own address is not what keeps them from it. */
export function isNotCalledBack(one: Finding): one is Uncalled {
  return one.kind === "wildcard-address" && one.peer !== null && !one.proven;
}

/** Where a server is shown to be called at an old address, those that call nobody back have old ones, too: one finding. */
export function withUncalled(findings: readonly Finding[]): Finding[] {
  const uncalled = findings.filter(isNotCalledBack);
  const moved = findings.find((one) => one.kind === "unreachable" && one.movedTo !== null);
  if (uncalled.length === 0) return [...findings];
  const sids = sortUnique(uncalled.flatMap((one) => one.sids));
  const by = sortUnique(uncalled.flatMap(({ peers }) => peers));
  const lines = uncalled.flatMap(({ evidence }) => evidence.slice(0, 1));
  return findings.map((one) =>
    one === moved ? { ...one, evidence: [...one.evidence, ...lines].slice(0, 4), uncalled: { sids, by } } : one,
  );
}
