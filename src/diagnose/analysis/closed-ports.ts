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
import type { Evidence, Finding } from "../model/finding.ts";
import { ipv4Of, loopbackListener } from "../parse/addresses.ts";
import { mayBeRefused } from "../parse/java-errors.ts";

export function checkListeningPorts(facts: Facts): Finding[] {
  const { listings } = facts.machines;
  const isSeveral = facts.members.sids.length > 1 || new Set(listings.map(({ host }) => host)).size > 1;
  const reported = listings.flatMap((listing): Finding[] => {
    const { host, listeners, coversPort, evidence } = listing;
    const sids = serversOnHost(host, facts);
    const hosts = unidentifiedHosts([{ host, sids }]);
    // Skip hosts on which ZooKeeper works, and those that zoo.cfg does not list.
    if (
      isHostServing(host, sids, facts) ||
      (sids.length === 0 && facts.configs.some(({ servers }) => servers.size > 0))
    )
      return [];
    const elections = electionPorts(sids, facts);
    const electionListeners = listeners.filter(({ port }) => elections.includes(port));
    const local = electionListeners.filter(({ address }) => loopbackListener.test(address));
    if (
      local.length > 0 &&
      local.length === electionListeners.length &&
      !isOneHost(facts) &&
      !hostsSeveralServers(listing, elections)
    ) {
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
    const expectedAddresses =
      electionListeners.length > 0 ? findExternalAddresses(listing, electionListeners, sids, facts) : [];
    if (expectedAddresses.length > 0) {
      const addresses = electionListeners.map(({ address, port }) => `${address}:${port}`);
      const lines = electionListeners.map((one) => one.evidence);
      return [findingFromFiles("error", sids, lines, { kind: "loopback", addresses, reached: expectedAddresses })];
    }
    const clients = clientPorts(sids, facts);
    const isUp = listeners.some(({ port }) => clients.includes(port));
    const closedPorts = (isUp ? elections : clients).filter(
      (port) => coversPort(port) && !listeners.some((one) => one.port === port),
    );
    if (electionListeners.length > 0 || closedPorts.length === 0 || (isUp && !isSeveral)) return [];
    const lines = isUp ? rowsAt(listing, clients) : [evidence];
    return [findingFromFiles("error", sids, lines, { kind: "not-listening", hosts, ports: closedPorts, isUp })];
  });
  return reported;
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
  const triedAddresses = logs.flatMap(({ unreachable }) =>
    [...unreachable].flatMap(([sid, { address, cause }]) =>
      mayBeRefused(cause) && sids.includes(sid) ? (ipv4Of(address) ?? []) : [],
    ),
  );
  // The server can listen on the tried addresses only if they belong to this host.
  const hostHasAddresses = triedAddresses.every((address) => nonLoopbackAddresses.includes(address));
  return hostHasAddresses && !triedAddresses.some((address) => listenAddresses.includes(address))
    ? [...new Set(triedAddresses)]
    : [];
}

/** A guess from similar ports, such as 3888 and 3889 on localhost. */
function hostsSeveralServers({ listeners }: PortListing, [first = 0]: readonly number[]): boolean {
  const isNear = (port: number) => port !== first && (Math.abs(port - first) < 10 || port % 10_000 === first % 10_000);
  return listeners.some(({ port, address }) => isNear(port) && loopbackListener.test(address));
}

function rowsAt({ listeners }: PortListing, ports: readonly number[]): Evidence[] {
  return listeners.filter(({ port }) => ports.includes(port)).map(({ evidence }) => evidence);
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
