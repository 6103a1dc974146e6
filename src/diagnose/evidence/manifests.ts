import type { KubernetesWorkloads } from "../../formats/containers/kubernetes-workloads.ts";
import type { Evidence } from "../model/finding.ts";
import type { Document } from "./pasted-text/document.ts";

export interface ManifestFile extends KubernetesWorkloads {
  readonly file: string;
  readonly lines: readonly string[];
}

const manifestLine = /^(?:(?:apiVersion|kind|metadata|spec|data|stringData|type|items)\s*:|---|#|- |\s|$)/;

/** A plain manifest has no command output and no `status` sections. */
export function isPlainManifest(text: string): boolean {
  return (
    /^apiVersion\s*:/m.test(text) &&
    text.split("\n").every((line) => manifestLine.test(line) && !/^ {0,2}status:/.test(line))
  );
}

/** Nothing in these Kubernetes objects decides whether the servers find each other. */
const unrelatedKinds: ReadonlySet<string> = new Set([
  "Namespace",
  "PersistentVolume",
  "PersistentVolumeClaim",
  "PodDisruptionBudget",
  "ServiceAccount",
  "StorageClass",
]);

export function hasOnlyUnrelatedObjects(manifest: string): boolean {
  const kinds = Array.from(manifest.matchAll(/^kind *: *["']?(\w+)/gm), ([, kind = ""]) => kind);
  return kinds.length > 0 && kinds.every((kind) => unrelatedKinds.has(kind));
}

export interface ReplicaCount {
  readonly set: string;
  /** "" if it is not shown. */
  readonly namespace: string;
  readonly count: number;
  readonly evidence: Evidence;
}

/** A row of `kubectl get statefulset`. */
const row =
  /^\s*(?:([a-z\d][\w-]*) +)?(?:statefulset(?:\.apps)?\/)?([a-z\d][\w.-]*) +\d+\/(\d+) +(?:\d+[smhdy])+(?:\s|$)/;
const namespaceOption = /\b(?:kubectl|oc)\b.*? (?:-n|--namespace)[ =]?([\w-]+)/;
const kubectl = /\b(?:kubectl|oc)\b/;
const scaleCommand =
  /\bscale\b.* (?:statefulsets?(?:\.apps)?|sts)[ /]([\w.-]+).* --replicas[ =](\d+)|\bscale\b.* --replicas[ =](\d+).* (?:statefulsets?(?:\.apps)?|sts)[ /]([\w.-]+)/;

/** Reads kubectl and manifests. The last count of each StatefulSet wins. */
export function readReplicaCounts(document: Document): ReplicaCount[] {
  const found = new Map<string, ReplicaCount>();
  let namespace = "";
  let name: string | undefined;
  let isStatefulSet = false;
  let isList = false;
  let topIndent: number | undefined;
  let topLevelKey = "";
  for (const [at, line] of document.lines.entries()) {
    const record = (set: string, count: string, where = namespace) => {
      const evidence = document.evidenceAt(at);
      found.set(`${where}/${set}`, { set, namespace: where, count: Number(count), evidence });
    };
    if (kubectl.test(line)) {
      namespace = namespaceOption.exec(line)?.[1] ?? "";
      const [, set, count, first, last] = scaleCommand.exec(line) ?? [];
      if (set ?? last) record(set ?? last ?? "", count ?? first ?? "");
      continue;
    }
    const [, column, set = "", count] = row.exec(line) ?? [];
    if (count !== undefined) record(set, count, column);
    const [, indent = "", key, kind] = /^([ -]*)(apiVersion|kind|metadata|spec|status): *(\S*)/.exec(line) ?? [];
    // A nested object, such as a volume claim, also has `apiVersion`.
    const startsNewObject = key === "apiVersion" && (isList || indent.length <= (topIndent ?? 0));
    if (/^---/.test(line) || startsNewObject)
      [name, isStatefulSet, isList, namespace, topIndent] = ["", false, false, "", undefined];
    if (key !== undefined) topIndent ??= indent.length;
    if (key !== undefined && indent.length === topIndent) topLevelKey = key;
    if (kind && indent.length === topIndent && key === "kind")
      [isStatefulSet, isList] = [kind === "StatefulSet", kind === "List"];
    const [, before = "", field, value = ""] = /^( *)(name|namespace|replicas): *["']?([\w.-]+)/.exec(line) ?? [];
    if (topIndent === undefined || before.length !== topIndent + 2) continue;
    if (topLevelKey === "metadata" && field === "name") name = value;
    if (topLevelKey === "metadata" && field === "namespace") namespace = value;
    if (topLevelKey === "spec" && field === "replicas" && isStatefulSet && name) record(name, value);
  }
  return [...found.values()];
}

/**
 * Istio before 1.10 forwards incoming connections to 127.0.0.1, where a server does not listen for peers by default.
 */

const sidecar =
  /\bistio-proxy\b|sidecar\.istio\.io\/inject["']?\s*[:=]\s*["']?true|\bistio-injection["']?\s*[:=]\s*["']?enabled/;
const excludedPortsAnnotation = /traffic\.sidecar\.istio\.io\/exclude(?:Inbound|Outbound)Ports/;
const listensAll = /quorumListenOnAllIPs\s*[:=]\s*["']?true|LISTEN_ALLIPS_ENABLED/i;

export function bypassesSidecar(text: string): boolean {
  return excludedPortsAnnotation.test(text) || listensAll.test(text);
}

export function readSidecars(document: Document): Evidence[] {
  if (!sidecar.test(document.text) || bypassesSidecar(document.text)) return [];
  const at = document.lines.findIndex((line) => sidecar.test(line));
  return [document.evidenceAt(at)];
}
