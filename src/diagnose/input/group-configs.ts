import { groupBy } from "../../trace/lists.ts";
import type { MyidFile } from "../evidence/config/myid-file.ts";
import { type ConfigFile, folderOf, isWildcard } from "../evidence/config/zoo-cfg.ts";
import { isLoopbackHost } from "../parse/addresses.ts";

export function listedHosts({ servers }: ConfigFile): string[] {
  const hosts = [...servers.values()].flatMap(({ endpoints }) => endpoints.map(({ host }) => host.toLowerCase()));
  return [...new Set(hosts)].filter((host) => !isWildcard(host));
}

/** Server lists with no host in common are separate ensembles. Groups that list no hosts are dropped. */
export function groupConfigsByEnsemble(configs: readonly ConfigFile[], myids: readonly MyidFile[]): ConfigFile[][] {
  const variants = labelAlternativeServices(configs, myids);
  const groups = groupBy(configs, (config) => variants.get(config) ?? "").flatMap(groupBySharedHosts);
  return groups.filter((group) => group.some((config) => listedHosts(config).length > 0));
}

function groupBySharedHosts(configs: readonly ConfigFile[]): ConfigFile[][] {
  let groups: { hosts: Set<string>; members: Set<ConfigFile> }[] = [];
  for (const config of configs) {
    const own = identifyingHosts(config);
    const related = groups.filter(({ hosts }) =>
      [...hosts].some((host) => own.some((one) => mayBeSameHost(one, host))),
    );
    const [group = { hosts: new Set<string>(), members: new Set<ConfigFile>() }, ...joined] = related;
    for (const host of [...own, ...joined.flatMap(({ hosts }) => [...hosts])]) group.hosts.add(host);
    for (const member of [config, ...joined.flatMap(({ members }) => [...members])]) group.members.add(member);
    groups = related.length === 0 ? [...groups, group] : groups.filter((one) => !joined.includes(one));
  }
  return groups.map(({ members }) => configs.filter((config) => members.has(config)));
}

function identifyingHosts(config: ConfigFile): string[] {
  const { container, servers } = config;
  const hosts = listedHosts(config).map((host) => (isLoopbackHost(host) ? "localhost" : host));
  if (!container?.name) return hosts;
  return [container.name.toLowerCase(), ...hosts.filter((host) => host !== "localhost" || servers.size > 1)];
}

/** As with `zk1` and `zk1.example.com`. */
function mayBeSameHost(one: string, other: string): boolean {
  return one === other || one.startsWith(`${other}.`) || other.startsWith(`${one}.`);
}

/**
 * Compose services that never run together, as in different profiles, may share an id. They get different labels, and
 * so count as separate ensembles.
 */
function labelAlternativeServices(configs: readonly ConfigFile[], myids: readonly MyidFile[]): Map<ConfigFile, string> {
  const ids = new Map(myids.map(({ file, id }) => [file, id]));
  const services = configs.flatMap((config) => {
    const { name = "", profiles } = config.container ?? {};
    const { origin = "", file, firstSetting } = config;
    const profile = `${origin} ${profiles}`;
    return profiles && origin === firstSetting.file
      ? [{ config, name, profiles, origin, profile, id: ids.get(file) }]
      : [];
  });
  const labels = new Set<string>();
  for (const sameId of groupBy(services, ({ id }) => String(id))) {
    for (const [index, one] of sameId.entries()) {
      for (const earlier of one.id === undefined ? [] : sameId.slice(0, index)) {
        if (earlier.origin !== one.origin) {
          if (earlier.name === one.name && folderOf(earlier.origin) === folderOf(one.origin)) labels.add(one.origin);
        } else if (areExclusive(earlier.profiles, one.profiles)) labels.add(one.profile);
      }
    }
  }
  return new Map(
    services.map(({ config, origin, profile }) => [config, [profile, origin].find((one) => labels.has(one)) ?? ""]),
  );
}

function areExclusive(profiles: readonly string[], others: readonly string[]): boolean {
  return profiles.length > 0 && others.length > 0 && !profiles.some((profile) => others.includes(profile));
}
