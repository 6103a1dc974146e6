import { isWildcard } from "../../../core/formats/hosts.ts";
import { portOf, stripPort, stripResolvedIp } from "../parse/addresses.ts";
import type { Facts } from "./facts.ts";
import { findLatestMemberList } from "./membership.ts";

interface ClientAddress {
  readonly host: string | undefined;
  readonly port: number | undefined;
}

/** The main thread of a server is named "QuorumPeer[myid=1](plain=0.0.0.0:2181)", or "QuorumPeer[myid=1]/0.0.0.0:2181" in 3.4. */
const threadName = /QuorumPeer\[myid=(\d+)\](?:\(plain=)?([\w./:[\]-]{1,300}?:\d+)(?=\)|:[A-Za-z]|\])/g;

/** Anything else, such as a variable of a template, is no use in a command. */
const plainHost = /^(?:\w[\w.-]*|\[[\da-f:]+\])$/i;

/** Where clients reach the servers. Undefined if the input does not show that. */
export function findClientAddresses(facts: Facts): readonly string[] | undefined {
  if (facts.members.sids.length > 0) return findMemberAddresses(facts);
  // Different connect strings may belong to different ensembles.
  const [first, ...others] = facts.connectStrings.map(({ servers }) => servers);
  const isUsable = first?.every((server) => plainHost.test(stripPort(server)));
  return isUsable && others.every((servers) => String(servers) === String(first)) ? first : undefined;
}

/** Undefined unless each of several members has an address of its own. */
function findMemberAddresses(facts: Facts): string[] | undefined {
  const bound = findBoundAddresses(facts);
  const known = facts.members.sids.map((sid) => findAddress(sid, bound.get(sid), facts));
  const ports = new Set([...known.flatMap(({ port }) => port ?? []), ...listConfiguredPorts(facts)]);
  const addresses = new Set<string>();
  for (const { host, port } of known) {
    if (host === undefined || !plainHost.test(host)) return undefined;
    // Servers on different hosts normally use the same port.
    if (port === undefined && ports.size > 1) return undefined;
    const [likelyPort] = port === undefined ? ports : [port];
    addresses.add(likelyPort === undefined ? host : `${host}:${likelyPort}`);
  }
  return addresses.size === known.length && addresses.size > 1 ? [...addresses] : undefined;
}

/** The address on which a server listens may be a wildcard. Its peers then know its host. */
function findAddress(sid: number, bound: ClientAddress | undefined, { configs, logs }: Facts): ClientAddress {
  const line = findLatestMemberList(configs)?.servers.get(sid);
  const called = logs.flatMap(({ peers }) => peers.hosts.get(sid) ?? []).map(stripPort);
  const hosts = [bound?.host, line?.clientHost, line?.endpoints[0]?.host, ...called];
  return { host: hosts.find((host) => host && !isWildcard(host)), port: bound?.port ?? line?.clientPort ?? undefined };
}

function findBoundAddresses({ logTails }: Facts): Map<number, ClientAddress> {
  const bound = new Map<number, ClientAddress>();
  for (const { tail } of logTails) {
    for (const [, sid, socket = ""] of tail.text.matchAll(threadName)) {
      const address = stripResolvedIp(socket);
      bound.set(Number(sid), { host: stripPort(address), port: Number(portOf(address)) });
    }
  }
  return bound;
}

function listConfiguredPorts({ configs }: Facts): number[] {
  return configs.map(({ settings }) => Number(settings.get("clientPort")?.value)).filter(Number.isInteger);
}
