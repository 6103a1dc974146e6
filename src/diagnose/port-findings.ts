/** Ports of machines: at which nobody listens, or only the machine itself can connect, and who has them. */
import { sortUnique } from "../trace/cluster/sids.ts";
import type { PortListing } from "./evidence/hosts/listening-ports.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import {
  clientPorts,
  electionPorts,
  isHostServing,
  isOneHost,
  peerPorts,
  serversOnHost,
  unidentifiedHosts,
} from "./facts/hosts.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import { isRemoteHost } from "./rules/startup/cannot-bind.ts";

/** Whether an address is that of the host itself alone. */
const loopback = /^(?:127\.|\[?::1\]?$|localhost$|\[?::ffff:127\.)/;

export function listeningFindings(about: Facts): Finding[] {
  const { listings } = about.machines;
  const isSeveral = about.members.sids.length > 1 || new Set(listings.map(({ host }) => host)).size > 1;
  const told = listings.flatMap((listing): Finding[] => {
    const { host, listeners, shows, evidence } = listing;
    const sids = serversOnHost(host, about);
    const hosts = unidentifiedHosts([{ host, sids }]);
    // What else runs in that place is no server of ours.
    if (
      isHostServing(host, sids, about) ||
      (sids.length === 0 && about.configs.some(({ servers }) => servers.size > 0))
    )
      return [];
    const elections = electionPorts(sids, about);
    const own = listeners.filter(({ port }) => elections.includes(port));
    const local = own.filter(({ address }) => loopback.test(address));
    if (local.length > 0 && local.length === own.length && !isOneHost(about) && !hasOthers(listing, elections)) {
      const addresses = local.map(({ address, port }) => `${address}:${port}`);
      return [
        findingFromFiles(
          "error",
          sids,
          local.map((one) => one.evidence),
          { kind: "loopback", addresses },
        ),
      ];
    }
    const reached = own.length > 0 ? reachedElsewhere(listing, own, sids, about) : [];
    if (reached.length > 0) {
      const addresses = own.map(({ address, port }) => `${address}:${port}`);
      const lines = own.map((one) => one.evidence);
      return [findingFromFiles("error", sids, lines, { kind: "loopback", addresses, reached })];
    }
    const clients = clientPorts(sids, about);
    const isUp = listeners.some(({ port }) => clients.includes(port));
    const away = (isUp ? elections : clients).filter(
      (port) => shows(port) && !listeners.some((one) => one.port === port),
    );
    if (own.length > 0 || away.length === 0 || (isUp && !isSeveral)) return [];
    const lines = isUp ? rowsAt(listing, clients) : [evidence];
    return [findingFromFiles("error", sids, lines, { kind: "not-listening", hosts, ports: away, isUp })];
  });
  return told;
}

const anyAddress = /^(?:0\.0\.0\.0|\*|\[?::\]?)$/;

/** Where others come to a host, if that is not where it listens for them. */
function reachedElsewhere(
  { host }: PortListing,
  own: PortListing["listeners"],
  sids: readonly number[],
  { machines, logs }: Facts,
): string[] {
  const places = own.map(({ address }) => address.replace(/^\[?::ffff:|\]$/g, ""));
  if (places.some((place) => anyAddress.test(place))) return [];
  const cards = machines.addresses.filter((one) => one.host === host && one.name === host);
  const outer = cards.filter(({ isInner }) => !isInner).map(({ address }) => address);
  if (outer.length > 0 && places.every((place) => cards.some((one) => one.isInner && one.address === place)))
    return [...new Set(outer)];
  const called = logs.flatMap(({ unreachable }) =>
    [...unreachable].flatMap(([sid, { address, cause }]) =>
      cause === "refused" && sids.includes(sid) ? (/(\d+(?:\.\d+){3}):\d+$/.exec(address)?.[1] ?? []) : [],
    ),
  );
  // It may have moved since.
  const isOwn = called.every((address) => outer.includes(address));
  return isOwn && !called.some((address) => places.includes(address)) ? [...new Set(called)] : [];
}

/** Whether more servers listen for elections on a host, as when it has a whole ensemble: 3889, 3890, 13888. */
function hasOthers({ listeners }: PortListing, [first = 0]: readonly number[]): boolean {
  const isNear = (port: number) => port !== first && (Math.abs(port - first) < 10 || port % 10_000 === first % 10_000);
  return listeners.some(({ port, address }) => isNear(port) && loopback.test(address));
}

function rowsAt({ listeners }: PortListing, ports: readonly number[]): Evidence[] {
  return listeners.filter(({ port }) => ports.includes(port)).map(({ evidence }) => evidence);
}

/** The one host of several at which a quorum port is open: only a leader listens there. */
export function findLeaderByOpenPort(about: Facts): string | null {
  const { listings } = about.machines;
  const open = listings.filter(({ host, listeners }) => {
    const elections = electionPorts(serversOnHost(host, about), about);
    const ports = peerPorts(serversOnHost(host, about), about).filter((port) => !elections.includes(port));
    return listeners.some(({ port }) => ports.includes(port));
  });
  const [first, ...more] = new Set(open.map(({ host }) => host));
  return listings.length > 1 && more.length === 0 && first ? first : null;
}

/** Containers with closed ports, where servers cannot connect to others on other machines. */
export function unpublishedFindings(about: Facts): Finding[] {
  const closed = about.machines.processes.flatMap((one) => {
    const ports = peerPorts(serversOnHost(one.host, about), about).filter((port) => one.closed?.includes(port));
    return ports.length === 0 ? [] : [{ ...one, ports, sids: serversOnHost(one.host, about) }];
  });
  const failed = about.logs.flatMap(({ unreachable }) =>
    [...unreachable].filter(([, { address }]) => isRemoteHost(address.replace(/^.*\/|:\d+$/g, ""))),
  );
  const [first] = closed;
  if (!first || failed.length === 0) return [];
  const sids = sortUnique(new Set(closed.flatMap((one) => one.sids)));
  const peers = sortUnique(new Set(failed.map(([peer]) => peer)));
  const evidence = [...closed.map((one) => one.evidence), ...failed.map(([, { seen }]) => seen.first)];
  return [
    findingFromFiles("error", sids, evidence, {
      kind: "unpublished",
      hosts: unidentifiedHosts(closed),
      ports: first.ports,
      peers,
    }),
  ];
}

/** The usual ports, where a log does not say which is taken. */
const usual = { client: 2181, admin: 8080, quorum: 2888, election: 3888, metrics: 7000 } as const;

/** The same findings, with the process that has a port which a server wants. */
export function withHolders(findings: readonly Finding[], { machines }: Facts): Finding[] {
  const listeners = machines.listings.flatMap((listing) => listing.listeners);
  return findings.map((one) => {
    if (one.kind !== "cannot-bind" || one.why !== "in-use") return one;
    const port = Number(/:(\d+)$/.exec(one.address)?.[1] ?? usual[one.port]);
    const holder = listeners.find((listener) => listener.port === port && listener.pid !== "");
    if (!holder) return withLoner(one, findings);
    const evidence = [...one.evidence.slice(0, 3), holder.evidence];
    return {
      ...one,
      evidence,
      holder: holder.program === "" ? `PID ${holder.pid}` : `${holder.program} (PID ${holder.pid})`,
    };
  });
}

/** Where another log of the same host has a server that runs alone: somebody started it by hand, with another configuration. */
function withLoner(one: Extract<Finding, { kind: "cannot-bind" }>, findings: readonly Finding[]): Finding {
  const loner = findings.find(
    ({ kind, sids, first }) =>
      kind === "stand-alone" &&
      sids.some((sid) => one.sids.includes(sid)) &&
      first?.file !== one.first?.file &&
      (first?.ms ?? 0) <= (one.first?.ms ?? 0),
  );
  if (one.port !== "client" || !loner?.first) return one;
  return { ...one, evidence: [...one.evidence.slice(0, 3), loner.first], loner: loner.first.file };
}
