import type { KubernetesWorkloads } from "../../../formats/containers/kubernetes-workloads.ts";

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
