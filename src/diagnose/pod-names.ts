/** Names of pods: Kubernetes makes them only where a StatefulSet, its Service and the server lines fit each other. */
import type { Service, StatefulSet } from "../deployment/kubernetes-workloads.ts";
import { sortUnique } from "../trace/cluster/sids.ts";
import type { ConfigFile, ConfigServer } from "./evidence/config/zoo-cfg.ts";
import type { ManifestFile } from "./evidence/kubernetes/manifests.ts";
import { type Facts, findingFromFiles } from "./facts/facts.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import { evidenceAt } from "./model/occurrence.ts";

type Unnamed = Extract<Finding, { kind: "pods-unnamed" }>;

export function podNameFindings({ objects, configs }: Facts): Finding[] {
  const servers = configs.flatMap((config) => [...config.servers.values()]);
  const services = objects.flatMap((of) => of.services.map((service) => ({ service, of })));
  return objects.flatMap((of) =>
    of.sets.flatMap((set): Finding[] => {
      const named = servers.filter((server) => serviceIn(server, set) !== undefined);
      const own = lineAt(of, set.line);
      const lost = idFindings(set, servers, of);
      if (lost.length > 0) return lost;
      const [first, ...others] = named.filter((server) => serviceIn(server, set) !== set.service);
      if (first && set.service !== "") {
        const detail = { why: "service", wanted: serviceIn(first, set) ?? "", has: set.service } as const;
        return [unnamed(set, [first, ...others], [first.evidence, own], detail)];
      }
      const given = services.find(({ service }) => isOf(service, set));
      const labels = Object.entries(given?.service.selector?.all ?? {});
      const [key, value] = labels.find(([key, value]) => set.labels.all[key] !== value) ?? [];
      if (given?.service.selector && key !== undefined) {
        const lines = [labelIn(given.of, key, given.service.selector.line), labelIn(of, key, set.labels.line)];
        const pods = set.labels.all[key];
        const has = pods === undefined ? "" : `${key}: ${pods}`;
        return [unnamed(set, named, lines, { why: "selector", wanted: `${key}: ${value}`, has })];
      }
      if (!given || given.service.isHeadless || named.length === 0) return [];
      return [
        unnamed(set, named, [lineAt(given.of, given.service.line), own], { why: "address", wanted: "", has: "" }),
      ];
    }),
  );
}

/** More pods than anybody runs are not looked at. */
const mostPods = 100;

/** Pods whose script gives them ids that no server line has. */
function idFindings(
  { name, pods, numbered }: StatefulSet,
  servers: readonly ConfigServer[],
  of: ManifestFile,
): Finding[] {
  const own = servers.flatMap((server) => {
    const [, set, number] = /^(.+)-(\d{1,4})$/.exec(server.endpoints[0]?.host.split(".")[0] ?? "") ?? [];
    return set === name ? [{ server, from: server.id - Number(number) }] : [];
  });
  const [wanted, ...others] = new Set(own.map(({ from }) => from));
  if (!numbered || wanted === undefined || others.length > 0) return [];
  const listed = sortUnique(new Set(own.map(({ server }) => server.id)));
  const all = Array.from({ length: Math.min(pods.count, mostPods) }, (_, at) => at + numbered.from);
  const ids = all.filter((id) => !listed.includes(id));
  const [id] = ids;
  if (id === undefined) return [];
  const { from, line } = numbered;
  const lines = [
    lineAt(of, from === wanted ? pods.line : line),
    ...own.slice(0, 1).map(({ server }) => server.evidence),
  ];
  const detail = {
    kind: "not-in-list",
    id,
    ids,
    listed,
    pods: { set: name, count: pods.count, from, wanted },
  } as const;
  return [findingFromFiles("error", ids, lines, detail)];
}

/** @param servers those that have such names */
function unnamed(
  { name, service }: StatefulSet,
  servers: readonly ConfigServer[],
  lines: readonly Evidence[],
  detail: Pick<Unnamed, "why" | "wanted" | "has">,
): Finding {
  const ids = sortUnique(new Set(servers.map(({ id }) => id)));
  const hosts = [...new Set(servers.flatMap(({ endpoints }) => endpoints.map(({ host }) => host)))];
  return findingFromFiles("error", [], lines, { kind: "pods-unnamed", set: name, service, ids, hosts, ...detail });
}

function lineAt({ file, lines }: ManifestFile, line: number): Evidence {
  return evidenceAt(file, line - 1, lines[line - 1]);
}

/** The line of one of several labels that follow each other. */
function labelIn(of: ManifestFile, key: string, from: number): Evidence {
  const isLabel = (line: string) => line.replace(/["']/g, "").trim().startsWith(`${key}:`);
  const at = of.lines.slice(from - 1).findIndex(isLabel);
  return lineAt(of, from + Math.max(at, 0));
}

/** Files with a set whose Service is given, too, so that it can be judged; those are left out that have more of a configuration. */
export function findCheckableManifests(objects: readonly ManifestFile[], configs: readonly ConfigFile[]): Set<string> {
  const services = objects.flatMap((one) => one.services);
  const judged = objects.filter(({ sets }) => sets.some((set) => services.some((one) => isOf(one, set))));
  const files = judged.map(({ file }) => file);
  return new Set(files.filter((file) => !configs.some(({ top }) => top.file === file)));
}

function isOf({ name, namespace }: Service, set: StatefulSet): boolean {
  return name === set.service && (namespace ?? set.namespace) === (set.namespace ?? namespace);
}

/** Of "zk-0.zk-hs.infra.svc" zk-hs, where the set is called zk. */
function serviceIn({ endpoints }: ConfigServer, { name }: StatefulSet): string | undefined {
  const [pod = "", service] = endpoints[0]?.host.split(".") ?? [];
  return pod.replace(/-\d+$/, "") === name && /-\d+$/.test(pod) ? service : undefined;
}
