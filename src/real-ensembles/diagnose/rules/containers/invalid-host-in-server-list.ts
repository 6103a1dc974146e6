import { isOwnHost, isWildcard } from "../../../../core/formats/hosts.ts";
import { groupBy, sortUnique } from "../../../../core/lists.ts";
import { checkEachConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { type ConfigFile, findConfigOwner } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { Evidence, FindingOf } from "../../model/finding.ts";

export const noSuchHostRule: Rule<"no-such-host"> = {
  kind: "no-such-host",
  summary:
    "A server line has a host at which the other servers cannot reach that server, such as 0.0.0.0 for a different " +
    "machine.",
  severities: ["error"],
  needs: ["zoo.cfg", "containers"],
  basis: "observed",
  check: (facts) => [
    ...checkEachConfig(facts, (config, [owner]) => findWildcardPeers(config, owner)),
    ...findWrongContainerHosts(facts),
    ...findIsolatedContainers(facts),
  ],
  servers: { cutOff: ({ ids }) => ids },
};

/** A connection to 0.0.0.0 goes to the local machine, so it cannot reach a server on another host. */
function findWildcardPeers(
  { servers, neighbours, ignored }: ConfigFile,
  owner: number | undefined,
): FindingOf<"no-such-host">[] {
  const all = [...servers.values()];
  const wildcardLines = all.filter(({ endpoints }) => endpoints.every(({ host }) => isWildcard(host)));
  const ports = new Set(wildcardLines.flatMap(({ endpoints }) => endpoints.map(({ electionPort }) => electionPort)));
  const isOneHost = wildcardLines.length === all.length && ports.size === wildcardLines.length;
  const others = wildcardLines.filter(({ id }) => id !== owner);
  // 0.0.0.0 is valid if all servers run on one machine. Containers are left to `findWrongContainerHosts`.
  if (neighbours !== undefined || ignored !== undefined || isOneHost || wildcardLines.length < 2) return [];
  const ids = others.map(({ id }) => id);
  const hosts = [...new Set(others.flatMap(({ endpoints }) => endpoints.map(({ host }) => host)))];
  const evidence = others.map((one) => one.evidence);
  const detail = { kind: "no-such-host", ids, hosts, self: true, contained: false, known: [] } as const;
  return [findingFromFiles("error", owner === undefined ? [] : [owner], evidence, detail)];
}

interface WrongHost {
  readonly id: number;
  readonly host: string;
  /** The host is localhost or 0.0.0.0, which mean the container itself. */
  readonly self: boolean;
  readonly owner: number | undefined;
  readonly known: readonly string[];
  readonly evidence: Evidence;
}

/** Finds unknown container names, and local addresses such as localhost that are given for another server. */
function findWrongContainerHosts(facts: Facts): FindingOf<"no-such-host">[] {
  const wrong = facts.configs.flatMap((config) => findUnusableHosts(config, facts));
  return groupBy(wrong, ({ self }) => String(self)).map((group) => {
    const ids = sortUnique(group.map(({ id }) => id));
    const hosts = [...new Set(group.map(({ host }) => host))];
    const [{ self, known }] = group;
    const evidence = ids.flatMap((id) => group.find((one) => one.id === id)?.evidence ?? []);
    const sids = sortUnique(group.flatMap(({ owner }) => owner ?? []));
    return findingFromFiles("error", sids, evidence, {
      kind: "no-such-host",
      ids,
      hosts,
      self,
      contained: true,
      known,
    });
  });
}

function findUnusableHosts(config: ConfigFile, { myids, configs }: Facts): WrongHost[] {
  const { neighbours } = config;
  if (!neighbours) return [];
  const known = typeof neighbours === "string" ? [] : neighbours;
  const configsInSameFile = configs.filter((one) => one.origin === config.origin);
  // The list of container names may be incomplete if this file defines fewer containers than the ensemble has servers.
  const areNamesUnknown = typeof neighbours === "string" || configsInSameFile.length < config.servers.size;
  const owner = findConfigOwner(config, myids, configs);
  // A plain name must be a container's. A host such as `10.0.0.1`, `zk1.example.com` or `$HOST` cannot be checked.
  const isKnown = (host: string) => areNamesUnknown || known.includes(host) || /[.:$]/.test(host);
  return [...config.servers.values()].flatMap(({ id, endpoints, evidence }): WrongHost[] => {
    const host = endpoints.map((one) => one.host).find((one) => isOwnHost(one) || !isKnown(one));
    if (host === undefined || (isOwnHost(host) && (id === owner || (owner === undefined && isWildcard(host)))))
      return [];
    return [{ id, host, self: isOwnHost(host), owner, known, evidence }];
  });
}

/** Containers that share no network with the other servers. Of two groups, only the smaller one is reported. */
function findIsolatedContainers({ configs, myids }: Facts): FindingOf<"no-such-host">[] {
  const affected = configs.flatMap((config) => {
    const { container, servers } = config;
    const listed = [...servers.values()].flatMap(({ endpoints }) => endpoints.map(({ host }) => host));
    const hosts = listed.filter((host) => container?.onOtherNetworks.includes(host));
    return container && hosts.length > 0
      ? [{ ...container, hosts, owner: findConfigOwner(config, myids, configs) }]
      : [];
  });
  const [isolatedGroup] = groupBy(affected, ({ hosts }) => String(hosts)).sort(
    ([a], [b]) => b.hosts.length - a.hosts.length,
  );
  if (!isolatedGroup) return [];
  const ids = sortUnique(isolatedGroup.flatMap(({ owner }) => owner ?? []));
  const evidence = isolatedGroup.map((one) => one.evidence);
  const isolated = isolatedGroup.flatMap(({ name }) => name ?? []);
  const detail = {
    kind: "no-such-host",
    ids,
    hosts: isolatedGroup[0].hosts,
    self: false,
    contained: true,
    known: [],
    isolated,
  } as const;
  return [findingFromFiles("error", ids, evidence, detail)];
}
