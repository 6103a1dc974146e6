/** Host names that have other addresses on other machines, or in other logs. */
import type { Facts } from "./facts/facts.ts";
import { serversOnHost } from "./facts/hosts.ts";
import type { Evidence } from "./model/finding.ts";

/** "zk3/10.0.0.3:2888" */
const resolved = /^([^/]+)\/([\d.]+):\d+$/;

/**
 * Another address than the one that these servers call, which a host name has elsewhere: where it listens, on other machines, or
 * for others that call it.
 */
export function findAlternativeAddress(
  called: string,
  sids: readonly number[],
  about: Facts,
): { readonly name: string; readonly address: string; readonly evidence: Evidence } | undefined {
  const [, name, own] = resolved.exec(called) ?? [];
  if (name === undefined) return undefined;
  const told = about.tallies
    .of("listens")
    .map(({ sid, args, last }) => ({ sid, at: args["address"] ?? "", evidence: last }));
  const calls = about.logs.flatMap(({ sid, unreachable }) =>
    Array.from(unreachable.values(), ({ address, seen }) => ({ sid, at: address, evidence: seen.last })),
  );
  const logged = [...told, ...calls].flatMap(({ sid, at, evidence }) => {
    const [, other, address = ""] = resolved.exec(at) ?? [];
    return other === name && !sids.includes(sid) ? [{ address, evidence }] : [];
  });
  const listed = about.hostEntries.filter(
    ({ host, names }) =>
      names.includes(name) && host !== "" && !serversOnHost(host, about).some((sid) => sids.includes(sid)),
  );
  const other = [...logged, ...listed].find(({ address }) => address !== own && !/^(?:127|0)\./.test(address));
  return other && { name, address: other.address, evidence: other.evidence };
}
