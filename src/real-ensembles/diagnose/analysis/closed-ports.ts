import { isLoopback } from "../../../core/formats/hosts.ts";
import type { PortListing } from "../evidence/hosts/listening-ports.ts";
import { type Facts, findingFromFiles } from "../facts/facts.ts";
import {
  clientPorts,
  electionPorts,
  isHostServing,
  isOneHost,
  peerPorts,
  serversOnHost,
  unidentifiedHosts,
} from "../facts/hosts.ts";
import { listFailedConnections } from "../facts/logs.ts";
import { type Finding, includesAll, includesAny } from "../model/finding.ts";
import { ipv4Of } from "../parse/addresses.ts";
import { mayBeRefused } from "../parse/java-errors.ts";

export function checkListeningPorts(facts: Facts): Finding[] {
  const hasServerList = facts.configs.some(({ servers }) => servers.size > 0);
  return facts.machines.listings.flatMap((listing) => {
    const sids = serversOnHost(listing.host, facts);
    if (isHostServing(listing.host, sids, facts) || (sids.length === 0 && hasServerList)) return [];
    const elections = electionPorts(sids, facts);
    const listeners = listing.listeners.filter(({ port }) => elections.includes(port));
    return listeners.length > 0
      ? checkElectionAddresses(listing, listeners, sids, facts)
      : findClosedPorts(listing, sids, facts);
  });
}

function checkElectionAddresses(
  listing: PortListing,
  listeners: PortListing["listeners"],
  sids: readonly number[],
  facts: Facts,
): Finding[] {
  const addresses = listeners.map(({ address, port }) => `${address}:${port}`);
  const lines = listeners.map(({ evidence }) => evidence);
  const isLocal = listeners.every(({ address }) => isLoopback(address));
  if (isLocal && !isOneHost(facts) && !hostsSeveralServers(listing, electionPorts(sids, facts)))
    return [findingFromFiles("error", sids, lines, { kind: "loopback", addresses })];
  const reached = findExternalAddresses(listing, listeners, sids, facts);
  return reached.length > 0 ? [findingFromFiles("error", sids, lines, { kind: "loopback", addresses, reached })] : [];
}

function findClosedPorts(
  { host, listeners, coversPort, evidence }: PortListing,
  sids: readonly number[],
  facts: Facts,
): Finding[] {
  const clients = clientPorts(sids, facts);
  const clientListeners = listeners.filter(({ port }) => clients.includes(port));
  const isUp = clientListeners.length > 0;
  const isSeveral = facts.members.sids.length > 1 || facts.machines.listings.some((one) => one.host !== host);
  const ports = (isUp ? electionPorts(sids, facts) : clients).filter(
    (port) => coversPort(port) && !listeners.some((one) => one.port === port),
  );
  if (ports.length === 0 || (isUp && !isSeveral)) return [];
  const lines = isUp ? clientListeners.map((one) => one.evidence) : [evidence];
  const hosts = unidentifiedHosts([{ host, sids }]);
  return [findingFromFiles("error", sids, lines, { kind: "not-listening", hosts, ports, isUp })];
}

const anyAddress = /^(?:0\.0\.0\.0|\*|\[?::\]?)$/;

/** If the election port is bound to an address that peers cannot reach or do not use, returns the right addresses. */
function findExternalAddresses(
  { host }: PortListing,
  electionListeners: PortListing["listeners"],
  sids: readonly number[],
  { machines, logs }: Facts,
): string[] {
  const listenAddresses = electionListeners.map(({ address }) => address.replace(/^\[?::ffff:|\]$/g, ""));
  if (listenAddresses.some((place) => anyAddress.test(place))) return [];
  const interfaces = machines.addresses.filter((one) => one.host === host && one.name === host);
  const nonLoopbackAddresses = interfaces.filter(({ isOnLoopback }) => !isOnLoopback).map(({ address }) => address);
  if (
    nonLoopbackAddresses.length > 0 &&
    listenAddresses.every((place) => interfaces.some((one) => one.isOnLoopback && one.address === place))
  )
    return [...new Set(nonLoopbackAddresses)];
  const refused = listFailedConnections(logs).filter(({ peer, cause }) => mayBeRefused(cause) && sids.includes(peer));
  const triedAddresses = refused.flatMap(({ address }) => ipv4Of(address) ?? []);
  // The server can listen on the tried addresses only if they belong to this host.
  const hostHasAddresses = includesAll(nonLoopbackAddresses, triedAddresses);
  return hostHasAddresses && !includesAny(listenAddresses, triedAddresses) ? [...new Set(triedAddresses)] : [];
}

/** A guess from similar ports, such as 3888 and 3889 on localhost. */
function hostsSeveralServers({ listeners }: PortListing, [first = 0]: readonly number[]): boolean {
  const isNear = (port: number) => port !== first && (Math.abs(port - first) < 10 || port % 10_000 === first % 10_000);
  return listeners.some(({ port, address }) => isNear(port) && isLoopback(address));
}

/** Only a leader listens on the quorum port. Returns its host, or null if the `netstat` outputs leave it unclear. */
export function findLeaderByOpenPort(facts: Facts): string | null {
  const { listings } = facts.machines;
  const open = listings.filter(({ host, listeners }) => {
    const elections = electionPorts(serversOnHost(host, facts), facts);
    const ports = peerPorts(serversOnHost(host, facts), facts).filter((port) => !elections.includes(port));
    return listeners.some(({ port }) => ports.includes(port));
  });
  const [first, ...more] = new Set(open.map(({ host }) => host));
  return listings.length > 1 && more.length === 0 && first ? first : null;
}
