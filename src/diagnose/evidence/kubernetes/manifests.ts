/** Kubernetes objects, and where they stand. */
import type { KubernetesWorkloads } from "../../../deployment/kubernetes-workloads.ts";

/** The Kubernetes objects of a file, and its lines. */
export interface ManifestFile extends KubernetesWorkloads {
  readonly file: string;
  readonly lines: readonly string[];
}
