/** Pods get the expected DNS names only if the StatefulSet, its Service and the `server.N` lines match. */

import type { Service, StatefulSet } from "../../../core/formats/containers/kubernetes-workloads.ts";
import { sortUnique } from "../../../core/trace/lists.ts";
import type { ManifestFile } from "../evidence/manifests.ts";
import type { ConfigFile, ConfigServer } from "../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "../facts/facts.ts";
import type { Evidence, Finding, FindingOf } from "../model/finding.ts";
import { evidenceAt } from "../model/occurrence.ts";

export function checkStatefulSets({ objects, configs }: Facts): Finding[] {
  const servers = configs.flatMap((config) => [...config.servers.values()]);
  return objects.flatMap((manifest) =>
    manifest.sets.flatMap((set) => {
      const unlisted = findUnlistedPodIds(set, servers, manifest);
      return unlisted.length > 0 ? unlisted : (checkService(set, servers, manifest, objects) ?? []);
    }),
  );
}

function checkService(
  set: StatefulSet,
  servers: readonly ConfigServer[],
  manifest: ManifestFile,
  all: readonly ManifestFile[],
): Finding | undefined {
  const named = servers.filter((server) => serviceNameIn(server, set) !== undefined);
  const own = lineAt(manifest, set.line);
  const misnamed = named.filter((server) => serviceNameIn(server, set) !== set.service);
  if (misnamed[0] && set.service !== "") {
    const wanted = serviceNameIn(misnamed[0], set) ?? "";
    return toUnnamedFinding(set, misnamed, [misnamed[0].evidence, own], { why: "service", wanted, has: set.service });
  }

  const file = all.find(({ services }) => services.some((one) => belongsTo(one, set)));
  const service = file?.services.find((one) => belongsTo(one, set));
  if (!file || !service) return undefined;
  const [key, value] =
    Object.entries(service.selector?.all ?? {}).find(([key, value]) => set.labels.all[key] !== value) ?? [];
  if (service.selector && key !== undefined) {
    const lines = [findLabelLine(file, key, service.selector.line), findLabelLine(manifest, key, set.labels.line)];
    const has = set.labels.all[key] === undefined ? "" : `${key}: ${set.labels.all[key]}`;
    return toUnnamedFinding(set, named, lines, { why: "selector", wanted: `${key}: ${value}`, has });
  }
  if (service.isHeadless || named.length === 0) return undefined;
  return toUnnamedFinding(set, named, [lineAt(file, service.line), own], { why: "address", wanted: "", has: "" });
}

const maxPods = 100;

function findUnlistedPodIds(
  { name, pods, numbered }: StatefulSet,
  servers: readonly ConfigServer[],
  manifest: ManifestFile,
): Finding[] {
  const own = servers.flatMap((server) => {
    const [, set, number] = /^(.+)-(\d{1,4})$/.exec(server.endpoints[0]?.host.split(".")[0] ?? "") ?? [];
    return set === name ? [{ server, from: server.id - Number(number) }] : [];
  });
  const [wanted, ...others] = new Set(own.map(({ from }) => from));
  if (!numbered || wanted === undefined || others.length > 0) return [];
  const listed = sortUnique(own.map(({ server }) => server.id));
  const all = Array.from({ length: Math.min(pods.count, maxPods) }, (_, at) => at + pods.start + numbered.from);
  const ids = all.filter((id) => !listed.includes(id));
  const [id] = ids;
  if (id === undefined) return [];
  const { from, line } = numbered;
  const lines = [
    lineAt(manifest, from === wanted ? pods.line : line),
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

function toUnnamedFinding(
  { name, service }: StatefulSet,
  servers: readonly ConfigServer[],
  lines: readonly Evidence[],
  detail: Pick<FindingOf<"pods-unnamed">, "why" | "wanted" | "has">,
): Finding {
  const ids = sortUnique(servers.map(({ id }) => id));
  const hosts = [...new Set(servers.flatMap(({ endpoints }) => endpoints.map(({ host }) => host)))];
  // CoreDNS also resolves the pods of a Service that is not headless.
  const severity = detail.why === "address" ? "warning" : "error";
  return findingFromFiles(severity, [], lines, { kind: "pods-unnamed", set: name, service, ids, hosts, ...detail });
}

function lineAt({ file, lines }: ManifestFile, line: number): Evidence {
  return evidenceAt(file, line - 1, lines[line - 1]);
}

function findLabelLine(manifest: ManifestFile, key: string, from: number): Evidence {
  const isLabel = (line: string) => line.replace(/["']/g, "").trim().startsWith(`${key}:`);
  const at = manifest.lines.slice(from - 1).findIndex(isLabel);
  return lineAt(manifest, from + Math.max(at, 0));
}

/** The check needs a StatefulSet in the file, and its Service anywhere. Files read as configuration are left out. */
export function findCheckableManifests(objects: readonly ManifestFile[], configs: readonly ConfigFile[]): Set<string> {
  const services = objects.flatMap((one) => one.services);
  const checkable = objects.filter(({ sets }) => sets.some((set) => services.some((one) => belongsTo(one, set))));
  const files = checkable.map(({ file }) => file);
  return new Set(files.filter((file) => !configs.some(({ firstSetting }) => firstSetting.file === file)));
}

function belongsTo({ name, namespace }: Service, set: StatefulSet): boolean {
  return name === set.service && (namespace ?? set.namespace) === (set.namespace ?? namespace);
}

/** Returns "zk-hs" for "zk-0.zk-hs.infra.svc", or undefined if the pod is not from this StatefulSet. */
function serviceNameIn({ endpoints }: ConfigServer, { name }: StatefulSet): string | undefined {
  const [pod = "", service] = endpoints[0]?.host.split(".") ?? [];
  return pod.replace(/-\d+$/, "") === name && /-\d+$/.test(pod) ? service : undefined;
}
