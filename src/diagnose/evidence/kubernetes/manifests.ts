/** The Kubernetes objects that were read from a file. */
import type { KubernetesWorkloads } from "../../../deployment/kubernetes-workloads.ts";

/** The objects of one file. Its lines are kept for quoting as evidence. */
export interface ManifestFile extends KubernetesWorkloads {
  readonly file: string;
  readonly lines: readonly string[];
}
