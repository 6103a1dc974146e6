/** Extracts and validates the protocol-specific options of a scenario. */

import { type Path, parsePath } from "../../errors/field-path.ts";
import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";
import type { ProtocolExtensions } from "../model/protocol-specific-fields.ts";

/**
 * Returns the scenario's protocol-specific fields, such as `raft:`, keyed by protocol name. `data` must have passed the
 * schema check.
 */
export function extractProtocolFields(data: object, extensions: ProtocolExtensions): Record<string, unknown> {
  return Object.fromEntries(Object.entries(data).filter(([field]) => Object.hasOwn(extensions, field)));
}

/**
 * Reports an error for each feature of the cluster that the selected protocol does not support.
 *
 * @param writtenStepCount the number of steps that the user wrote. `cluster.steps` may begin with one more, such as an
 *   automatic step that starts the servers.
 */
export function checkProtocolOptions(
  cluster: Cluster,
  writtenStepCount: number,
  extensions: ProtocolExtensions,
  report: (finding: ValidationIssue) => void,
): void {
  const generatedStepCount = cluster.steps.length - writtenStepCount;
  try {
    resolveProtocolOptions(cluster, extensions);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    for (const { path = "", fault } of error.faults)
      report({ path: toWrittenPath(parsePath(path), generatedStepCount), fault });
  }
}

function toWrittenPath(path: Path, generatedStepCount: number): Path {
  const [field, index, ...rest] = path;
  return field === "steps" && typeof index === "number" ? [field, index - generatedStepCount, ...rest] : path;
}

/**
 * Returns the options of the cluster's protocol with all defaults applied, or undefined for ZooKeeper's own protocol.
 *
 * @throws {InputError} if the protocol does not support this cluster
 */
export function resolveProtocolOptions(cluster: Cluster, extensions: ProtocolExtensions): unknown {
  const { protocol } = cluster;
  return protocol === undefined ? undefined : extensions[protocol]?.options(cluster.parts?.[protocol], cluster);
}

/**
 * Returns the cluster with its protocol changed to `name`, such as "raft". The expected leader (`expect`) and the cited
 * article (`source`) are dropped, because they describe the old protocol.
 */
export function switchProtocol(cluster: Cluster, name: string): Cluster {
  const { protocol = "zookeeper", expect, source, ...others } = cluster;
  if (protocol === name) return cluster;
  return { ...others, ...(name !== "zookeeper" && { protocol: name }) };
}
