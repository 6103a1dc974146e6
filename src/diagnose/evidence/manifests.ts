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
  const object = new ObjectReader();
  for (const [at, line] of document.lines.entries()) {
    const record = (set: string, count: string, namespace = object.namespace) => {
      found.set(`${namespace}/${set}`, { set, namespace, count: Number(count), evidence: document.evidenceAt(at) });
    };
    if (kubectl.test(line)) {
      object.namespace = namespaceOption.exec(line)?.[1] ?? "";
      const [, setBefore, countAfter, countBefore, setAfter] = scaleCommand.exec(line) ?? [];
      const set = setBefore ?? setAfter;
      if (set) record(set, countAfter ?? countBefore ?? "");
      continue;
    }
    const [, namespaceColumn, set = "", count] = row.exec(line) ?? [];
    if (count !== undefined) record(set, count, namespaceColumn);
    const replicas = object.read(line);
    if (replicas !== undefined && object.name) record(object.name, replicas);
  }
  return [...found.values()];
}

/** Follows the Kubernetes objects in a text line by line, because a pasted text is often no valid YAML. */
class ObjectReader {
  name: string | undefined;
  namespace = "";
  #kind: string | undefined;
  #topIndent: number | undefined;
  #topLevelKey: string | undefined;

  /** Returns the value if the line is a StatefulSet's `spec.replicas`. */
  read(line: string): string | undefined {
    if (line.startsWith("---")) this.#startObject();
    this.#readTopLevelKey(line);
    const [, indent = "", field, value = ""] = /^( *)(name|namespace|replicas): *["']?([\w.-]+)/.exec(line) ?? [];
    if (this.#topIndent === undefined || indent.length !== this.#topIndent + 2) return undefined;
    const path = `${this.#topLevelKey}.${field}`;
    if (path === "metadata.name") this.name = value;
    if (path === "metadata.namespace") this.namespace = value;
    return path === "spec.replicas" && this.#kind === "StatefulSet" ? value : undefined;
  }

  #readTopLevelKey(line: string): void {
    const [, indent = "", key, value] = /^([ -]*)(apiVersion|kind|metadata|spec|status): *(\S*)/.exec(line) ?? [];
    if (key === undefined) return;
    // A nested object, such as a volume claim, also has `apiVersion`.
    if (key === "apiVersion" && (this.#kind === "List" || indent.length <= (this.#topIndent ?? 0))) this.#startObject();
    this.#topIndent ??= indent.length;
    if (indent.length !== this.#topIndent) return;
    this.#topLevelKey = key;
    if (key === "kind" && value) this.#kind = value;
  }

  #startObject(): void {
    this.name = undefined;
    this.namespace = "";
    this.#kind = undefined;
    this.#topIndent = undefined;
  }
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
