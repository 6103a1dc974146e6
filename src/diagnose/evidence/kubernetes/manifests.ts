/** Kubernetes objects, and where they stand. */
import type { Objects } from "../../../deployment/kubernetes-workloads.ts";

/** The Kubernetes objects of a file, and its lines. */
export interface GivenObjects extends Objects {
  readonly file: string;
  readonly lines: readonly string[];
}
