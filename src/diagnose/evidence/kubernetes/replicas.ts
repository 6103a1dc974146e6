/** How many pods a StatefulSet is to have, as kubectl shows it, or its manifest. */

import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";

export interface ReplicaCount {
  /** Of the StatefulSet. */
  readonly set: string;
  /** "" where nothing says. */
  readonly namespace: string;
  readonly count: number;
  readonly evidence: Evidence;
}

/** `kubectl get statefulset`, with the namespace before it or not. */
const row =
  /^\s*(?:([a-z\d][\w-]*) +)?(?:statefulset(?:\.apps)?\/)?([a-z\d][\w.-]*) +\d+\/(\d+) +(?:\d+[smhdy])+(?:\s|$)/;
const asked = /\b(?:kubectl|oc)\b.*? (?:-n|--namespace)[ =]?([\w-]+)/;
const kubectl = /\b(?:kubectl|oc)\b/;
const scaled =
  /\bscale\b.* (?:statefulsets?(?:\.apps)?|sts)[ /]([\w.-]+).* --replicas[ =](\d+)|\bscale\b.* --replicas[ =](\d+).* (?:statefulsets?(?:\.apps)?|sts)[ /]([\w.-]+)/;

/** The last of each counts. */
export function readReplicaCounts(document: Document): ReplicaCount[] {
  const found = new Map<string, ReplicaCount>();
  let namespace = "";
  // In a manifest the name stands above the number, both one step below the parts of the object.
  let name: string | undefined;
  let isSet = false;
  let isList = false;
  let top: number | undefined;
  let part = "";
  for (const [at, line] of document.lines.entries()) {
    const note = (set: string, count: string, where = namespace) => {
      const evidence = document.evidenceAt(at);
      found.set(`${where}/${set}`, { set, namespace: where, count: Number(count), evidence });
    };
    if (kubectl.test(line)) {
      namespace = asked.exec(line)?.[1] ?? "";
      const [, set, count, first, last] = scaled.exec(line) ?? [];
      if (set ?? last) note(set ?? last ?? "", count ?? first ?? "");
      continue;
    }
    const [, column, set = "", count] = row.exec(line) ?? [];
    if (count !== undefined) note(set, count, column);
    const [, indent = "", key, kind] = /^([ -]*)(apiVersion|kind|metadata|spec|status): *(\S*)/.exec(line) ?? [];
    // The objects of a list stand deeper than it, and so do those that an object has in it.
    const isNext = key === "apiVersion" && (isList || indent.length <= (top ?? 0));
    if (/^---/.test(line) || isNext) [name, isSet, isList, namespace, top] = ["", false, false, "", undefined];
    if (key !== undefined) top ??= indent.length;
    if (key !== undefined && indent.length === top) part = key;
    if (kind && indent.length === top && key === "kind") [isSet, isList] = [kind === "StatefulSet", kind === "List"];
    const [, before = "", field, value = ""] = /^( *)(name|namespace|replicas): *["']?([\w.-]+)/.exec(line) ?? [];
    if (top === undefined || before.length !== top + 2) continue;
    if (part === "metadata" && field === "name") name = value;
    if (part === "metadata" && field === "namespace") namespace = value;
    if (part === "spec" && field === "replicas" && isSet && name) note(name, value);
  }
  return [...found.values()];
}
