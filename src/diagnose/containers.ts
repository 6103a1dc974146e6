/** Names in a docker-compose file: of hosts that nobody there has, and of variables that an image does not read. */

import { sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { type ConfigFile, findConfigOwner, isWildcard } from "./evidence/config/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import { containerLocalAddress, findHostAddressBindings, isRemoteHost } from "./rules/startup/cannot-bind.ts";

interface Wrong {
  readonly id: number;
  readonly host: string;
  /** Whether it names the container that reads it. */
  readonly self: boolean;
  readonly owner: number | undefined;
  readonly known: readonly string[];
  readonly evidence: Evidence;
}

/** Variables that are for another image than the one that runs: one finding for each of them. */
function ignoredFindings({ configs }: Facts): Finding[] {
  const all = configs.flatMap(({ ignored = [] }) => ignored);
  return groupBy(all, ({ name, wanted, server }) => `${server?.id ?? name} ${wanted}`).map((group) => {
    const [{ name, wanted, server }] = group;
    const evidence = group.map((one) => one.evidence);
    const servers = server && {
      id: server.id,
      names: [...new Set(group.map((one) => one.name))],
      places: [...new Set(group.flatMap((one) => one.server?.place ?? []))],
    };
    return findingFromFiles("error", [], evidence, {
      kind: "ignored-variable",
      name,
      wanted,
      ...(servers && { servers }),
    });
  });
}

/** Server lines whose host names Docker cannot resolve, or resolves to the container that asks: one finding for all. */
export function containerFindings(about: Facts): Finding[] {
  const wrong = about.configs.flatMap((config) => unknownHosts(config, about));
  const hosts = groupBy(wrong, ({ self }) => String(self)).map((group) => {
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
  return [
    ...unlistedFindings(about),
    ...miscalledFindings(about),
    ...ignoredFindings(about),
    ...unpublishedFindings(about),
    ...hosts,
  ];
}

/** Containers that are to be an ensemble, and know nothing of each other. */
function unlistedFindings({ containers }: Facts): Finding[] {
  const all = containers.flatMap(({ name, setup, unlisted, scaled }) =>
    setup && unlisted ? [{ name, setup, unlisted, scaled }] : [],
  );
  return groupBy(all, ({ setup, scaled }) => `${setup.list} ${setup.id} ${scaled?.as} ${scaled?.name}`).map((group) => {
    const [{ setup, scaled }] = group;
    const lines = scaled ? [group[0].unlisted] : group.map(({ unlisted }) => unlisted);
    const hosts = scaled ? [scaled.name] : group.map(({ name }) => name);
    const detail = {
      kind: "no-server-list",
      hosts,
      id: setup.id,
      list: setup.list,
      ...(scaled && { scaled }),
    } as const;
    return findingFromFiles("error", [], lines, detail);
  });
}

/** Between containers a port is that of the container, whatever the host has for it. */
function miscalledFindings({ containers }: Facts): Finding[] {
  const all = containers.flatMap(({ miscalled }) => miscalled);
  return groupBy(all, ({ port }) => String(port)).map((group) => {
    const lines = group.map(({ evidence }) => evidence);
    const addresses = [...new Set(group.map(({ address }) => address))];
    return findingFromFiles("error", [], lines, { kind: "host-port", addresses, port: group[0].port });
  });
}

/** Containers whose ports for other servers nobody can reach, though the others are on other machines. */
function unpublishedFindings({ configs, myids }: Facts): Finding[] {
  const bound = findHostAddressBindings({ configs, myids });
  const isBound = (id: number) => bound.some(({ sid }) => sid === id);
  const closed = configs.flatMap((config) => {
    const { published } = config;
    const owner = findConfigOwner(config, myids, configs);
    const own = owner === undefined ? undefined : config.servers.get(owner);
    const others = [...config.servers.values()].filter(({ id }) => id !== owner);
    const isApart =
      others.length > 0 && others.every(({ endpoints }) => endpoints.every(({ host }) => isRemoteHost(host)));
    if (!published || !own || !isApart) return [];
    const ports = own.endpoints.flatMap(({ quorumPort, electionPort }) => [quorumPort, electionPort]);
    // The host may have another number for it: then it is the line that is wrong.
    const isOpen = (port: number) => published.includes(port) || (isBound(own.id) && config.forwarded?.has(port));
    const missing = sortUnique(new Set(ports.filter((port) => !isOpen(port))));
    return missing.length === 0 ? [] : [{ sid: own.id, missing, evidence: own.evidence }];
  });
  return groupBy(closed, ({ missing }) => String(missing)).map((group) => {
    const [{ missing: ports }] = group;
    const evidence = group.map((one) => one.evidence);
    const sids = sortUnique(new Set(group.map(({ sid }) => sid)));
    return findingFromFiles("error", sids, evidence, { kind: "unpublished", hosts: [], ports, peers: [] });
  });
}

function unknownHosts(config: ConfigFile, { myids, configs }: Facts): Wrong[] {
  const { neighbours } = config;
  if (!neighbours) return [];
  const known = neighbours === "untold" ? [] : neighbours;
  const here = configs.filter((one) => one.origin === config.origin);
  // Where a file has one of several servers, the others' names may be known to the network.
  const isUntold = neighbours === "untold" || here.length < config.servers.size;
  const owner = findConfigOwner(config, myids, configs);
  // A name with a dot may be one that the network knows, and a variable any of them.
  const isKnown = (host: string) => isUntold || known.includes(host) || /[.:$]/.test(host);
  return [...config.servers.values()].flatMap(({ id, endpoints, evidence }): Wrong[] => {
    const host = endpoints.map((one) => one.host).find((one) => containerLocalAddress.test(one) || !isKnown(one));
    // Whose configuration it is must be known to tell its own line from those of others.
    if (
      host === undefined ||
      (containerLocalAddress.test(host) && (id === owner || (owner === undefined && isWildcard(host))))
    )
      return [];
    return [{ id, host, self: containerLocalAddress.test(host), owner, known, evidence }];
  });
}
