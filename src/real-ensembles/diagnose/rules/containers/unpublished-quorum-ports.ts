import { groupBy, sortUnique } from "../../../../core/lists.ts";
import { findHostAddressBindings } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { findOwnServerLine } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { peerPorts, serversOnHost, unidentifiedHosts } from "../../facts/hosts.ts";
import { listFailedConnections } from "../../facts/logs.ts";
import { type FindingOf, peersOf } from "../../model/finding.ts";
import { ipOf, isRemoteHost } from "../../parse/addresses.ts";

export const unpublishedRule: Rule<"unpublished"> = {
  kind: "unpublished",
  summary:
    "The servers run in containers on different hosts, and a container does not publish its quorum port or its " +
    "election port.",
  severities: ["error"],
  needs: ["containers", "host output"],
  basis: "observed",
  check: (facts) => [...findInContainerLists(facts), ...findInDeploymentFiles(facts)],
  servers: { absent: peersOf },
};

function findInContainerLists(facts: Facts): FindingOf<"unpublished">[] {
  const closed = facts.machines.processes.flatMap((one) => {
    const ports = peerPorts(serversOnHost(one.host, facts), facts).filter((port) => one.closed?.includes(port));
    return ports.length === 0 ? [] : [{ ...one, ports, sids: serversOnHost(one.host, facts) }];
  });
  const failed = listFailedConnections(facts.logs).filter(({ address }) => isRemoteHost(ipOf(address)));
  const [first] = closed;
  if (!first || failed.length === 0) return [];
  const sids = sortUnique(closed.flatMap((one) => one.sids));
  const peers = sortUnique(failed.map(({ peer }) => peer));
  const evidence = [...closed.map((one) => one.evidence), ...failed.map(({ seen }) => seen.first)];
  return [
    findingFromFiles("error", sids, evidence, {
      kind: "unpublished",
      hosts: unidentifiedHosts(closed),
      ports: first.ports,
      peers,
    }),
  ];
}

function findInDeploymentFiles({ configs, myids }: Facts): FindingOf<"unpublished">[] {
  const bound = findHostAddressBindings({ configs, myids });
  const bindsHostAddress = (id: number) => bound.some(({ sid }) => sid === id);
  const closed = configs.flatMap((config) => {
    const { published } = config;
    const own = findOwnServerLine(config, myids, configs);
    const others = [...config.servers.values()].filter(({ id }) => id !== own?.id);
    const haveRemoteAddresses = others.every(({ endpoints }) => endpoints.every(({ host }) => isRemoteHost(host)));
    const arePeersRemote = others.length > 0 && (haveRemoteAddresses || config.neighbours === "machines");
    if (!published || !own || !arePeersRemote) return [];
    const ports = own.endpoints.flatMap(({ quorumPort, electionPort }) => [quorumPort, electionPort]);
    // With `22888:2888`, the `server.N` line may wrongly use the host's address and 22888. Another rule reports that.
    const isOpen = (port: number) =>
      published.includes(port) || (bindsHostAddress(own.id) && config.forwarded?.has(port));
    const missing = sortUnique(ports.filter((port) => !isOpen(port)));
    return missing.length === 0 ? [] : [{ sid: own.id, missing, evidence: own.evidence }];
  });
  return groupBy(closed, ({ missing }) => String(missing)).map((group) => {
    const [{ missing: ports }] = group;
    const evidence = group.map((one) => one.evidence);
    const sids = sortUnique(group.map(({ sid }) => sid));
    return findingFromFiles("error", sids, evidence, { kind: "unpublished", hosts: [], ports, peers: [] });
  });
}
