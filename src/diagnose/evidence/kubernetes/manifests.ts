/** The Kubernetes objects that were read from a file. */
import type { KubernetesWorkloads } from "../../../formats/containers/kubernetes-workloads.ts";

/** The Kubernetes objects of one file, with its lines for quoting as evidence. */
export interface ManifestFile extends KubernetesWorkloads {
  readonly file: string;
  readonly lines: readonly string[];
}

/** Matches a line that can occur in a Kubernetes manifest, such as `kind: …`, `---`, a comment or an indented line. */
const manifestLine = /^(?:(?:apiVersion|kind|metadata|spec|data|stringData|type|items)\s*:|---|#|- |\s|$)/;

/** Returns whether the input is a plain Kubernetes manifest, without command output or `status` sections. */
export function isPlainManifest(text: string): boolean {
  return (
    /^apiVersion\s*:/m.test(text) &&
    text.split("\n").every((line) => manifestLine.test(line) && !/^ {0,2}status:/.test(line))
  );
}
