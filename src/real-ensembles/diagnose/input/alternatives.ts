/** Two files that define the same workload, as in dev/ and prod/, are never applied together. */

import type { KubernetesObject } from "../../../core/formats/containers/kubernetes.ts";
import { isStatefulSet, readManifests, type Workload } from "../../../core/formats/containers/kubernetes-workloads.ts";
import { groupBy } from "../../../core/lists.ts";
import type { ManifestFile } from "../evidence/manifests.ts";
import { folderOf } from "../evidence/zoo-cfg.ts";
import { commonPrefixLength, splitFileName } from "../parse/ensemble-names.ts";

/**
 * Returns the files of each alternative, those with workloads first. A manifest without one, such as that of a Service,
 * may belong to several. Returns none if no workload is defined twice.
 * @param serverFiles such as zoo.cfg and myid; each joins the nearest alternative, if there is only one
 */
export function findAlternatives(manifests: readonly ManifestFile[], serverFiles: readonly string[]): string[][] {
  const groups = splitWorkloads(readWorkloads(manifests));
  if (groups.length < 2) return [];
  const alternatives = joinParts(addNearestManifests(groups, manifests), manifests);
  if (alternatives.length < 2) return [];
  const taken = new Set(alternatives.flat());
  const unclaimed = manifests.filter(({ file }) => !taken.has(file)).map(({ file }) => [file]);
  const placed = serverFiles.map((file) => ({ file, owners: selectNearestGroups(file, alternatives) }));
  const filesNear = (alternative: readonly string[]) =>
    placed.filter(({ owners }) => owners.length === 1 && owners[0] === alternative).map(({ file }) => file);
  return [...alternatives.map((alternative) => [...alternative, ...filesNear(alternative)]), ...unclaimed];
}

function readWorkloads(manifests: readonly ManifestFile[]): Workload[] {
  return readManifests(manifests.flatMap(({ objects }) => objects)).workloads.filter(isComplete);
}

function addNearestManifests(groups: readonly string[][], manifests: readonly ManifestFile[]): string[][] {
  const withWorkloads = new Set(groups.flat());
  const others = manifests
    .filter(({ file }) => !withWorkloads.has(file))
    .map((manifest) => ({ manifest, owners: selectNearestGroups(manifest.file, groups) }));
  return groups.map((group) => {
    const own = manifests.filter(({ file }) => group.includes(file));
    const nearby = others.filter(({ owners }) => owners.includes(group)).map(({ manifest }) => manifest);
    return [...group, ...selectClosestDefinitions(group, [...own, ...nearby])];
  });
}

/** Servers that need peers from other files are one ensemble. Among them, a second definition is a forgotten id. */
function joinParts(groups: readonly string[][], manifests: readonly ManifestFile[]): string[][] {
  const parts = groups.filter((group) => {
    const workloads = readWorkloads(manifests.filter(({ file }) => group.includes(file)));
    return workloads.some((workload) => workload.hasFixedId && countNeededServers(workload) > workloads.length);
  });
  return groupBy(groups, (group) => (parts.includes(group) ? undefined : group[0])).map((joined) => [
    ...new Set(joined.flat()),
  ]);
}

function countNeededServers({ list, unknownList }: Workload): number {
  if (list) return list.settings.filter(({ key }) => key.startsWith("server.")).length;
  return unknownList ? 2 : 1;
}

/** A Kustomize patch has the name of the workload, but only the fields that it changes. */
function isComplete(workload: Workload): boolean {
  const hasImages = workload.containers.length > 0 && workload.containers.every(({ image }) => image !== undefined);
  return hasImages && (!isStatefulSet(workload) || workload.serviceName !== "");
}

/** Puts each file into exactly one group, so that no group has two definitions of a workload. */
function splitWorkloads(workloads: readonly Workload[]): string[][] {
  const definitions = groupBy(workloads, identifyWorkload).filter((same) => !spansNamespaces(same));
  const [rivals = []] = selectBest(definitions.map(filesOf), ({ length }) => length);
  if (rivals.length < 2) return [filesOf(workloads)];
  const findRival = (file: string) => {
    const [closest, ...tied] = selectClosest(rivals, [file]);
    return tied.length === 0 ? closest : undefined;
  };
  return groupBy(workloads, ({ file }) => findRival(file)).flatMap(splitWorkloads);
}

function filesOf(objects: readonly KubernetesObject[]): string[] {
  return [...new Set(objects.map(({ file }) => file))];
}

function identifyObject({ kind, name }: KubernetesObject): string {
  return `${kind}/${name}`;
}

/** Each server of an ensemble may have a workload of the same name, in its own cluster. */
function identifyWorkload(workload: Workload): string {
  const ids = workload.hasFixedId ? workload.servers.map(({ myid }) => myid?.text) : [];
  return `${identifyObject(workload)} ${ids}`;
}

/** Whether a server list names the namespaces of several definitions. Then they form one ensemble. */
function spansNamespaces(definitions: readonly Workload[]): boolean {
  const namespaces = new Set(definitions.map(({ namespace }) => namespace));
  return definitions.some(({ list }) => {
    const labels = list?.settings.flatMap(({ value }) => value.split(/[.:]/).slice(1)) ?? [];
    const listed = new Set(labels.filter((label) => namespaces.has(label)));
    return listed.size > 1;
  });
}

/** Leaves out the files whose objects all have a closer definition, such as config-prod.yaml for zk-dev.yaml. */
function selectClosestDefinitions(group: readonly string[], manifests: readonly ManifestFile[]): string[] {
  const objects = manifests.flatMap((manifest) => manifest.objects);
  const closest = groupBy(objects, identifyObject).flatMap((definitions) => {
    const files = selectClosest(filesOf(definitions), group);
    // A guess at the ConfigMap could report the server list of one alternative as the fault of another.
    return files.length === 1 || definitions[0].kind === "Service" ? files : [];
  });
  return [...new Set(closest)].filter((file) => !group.includes(file));
}

/** Folders count first, and then the words in the paths. */
function selectClosest(files: readonly string[], targets: readonly string[]): string[] {
  if (files.some((file) => targets.includes(file))) return files.filter((file) => targets.includes(file));
  const nearest = selectBest(files, (file) => countSharedFolders(file, targets));
  return selectBest(nearest, (file) => countSharedWords(file, targets));
}

function selectNearestGroups(file: string, groups: readonly string[][]): string[][] {
  return selectBest(groups, (group) => countSharedFolders(file, group));
}

function countSharedFolders(file: string, others: readonly string[]): number {
  const foldersOf = (path: string) => folderOf(path).split("/");
  return Math.max(...others.map((other) => commonPrefixLength(foldersOf(file), foldersOf(other))));
}

function countSharedWords(file: string, others: readonly string[]): number {
  const wordsOf = (path: string) => splitFileName(path.replace(/\.\w+$/, ""));
  const words = new Set(others.flatMap(wordsOf));
  return wordsOf(file).filter((word) => words.has(word)).length;
}

function selectBest<T>(items: readonly T[], scoreOf: (item: T) => number): T[] {
  const scores = items.map(scoreOf);
  const best = Math.max(...scores);
  return items.filter((_, index) => scores[index] === best);
}
