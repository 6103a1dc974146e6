/** What a description says to single protocols, and what a protocol makes of it. */
import { InputError } from "../../errors/input-error.ts";
import { type Path, parsePath } from "../../errors/path.ts";
import type { Cluster } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";
import type { ProtocolExtensions } from "../model/protocol-extension.ts";

/** What a description of the right shape says to single protocols, by their names. */
export function extractProtocolFields(data: object, parts: ProtocolExtensions): Record<string, unknown> {
  return Object.fromEntries(Object.entries(data).filter(([field]) => Object.hasOwn(parts, field)));
}

/**
 * Reports why the protocol of a cluster has no use for it, if it has none.
 *
 * @param written how many of the steps the description has: one that nobody wrote stands before them
 */
export function checkProtocolOptions(
  cluster: Cluster,
  written: number,
  parts: ProtocolExtensions,
  report: (finding: ValidationIssue) => void,
): void {
  const implied = cluster.steps.length - written;
  try {
    resolveProtocolOptions(cluster, parts);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    for (const { path = "", fault } of error.faults) report({ path: inDescription(parsePath(path), implied), fault });
  }
}

function inDescription(path: Path, implied: number): Path {
  const [field, index, ...rest] = path;
  return field === "steps" && typeof index === "number" ? [field, index - implied, ...rest] : path;
}

/**
 * The options of the cluster's protocol, every default filled in; undefined for ZooKeeper's own.
 * @throws {InputError} when the protocol has no use for this cluster
 */
export function resolveProtocolOptions(cluster: Cluster, parts: ProtocolExtensions): unknown {
  const { protocol } = cluster;
  return protocol === undefined ? undefined : parts[protocol]?.options(cluster.parts?.[protocol], cluster);
}

/** The cluster under another protocol than it may be meant for, which then is not held to what is expected there. */
export function switchProtocol(cluster: Cluster, name: string): Cluster {
  const { protocol = "zookeeper", expect, source, ...others } = cluster;
  if (protocol === name) return cluster;
  return { ...others, ...(name !== "zookeeper" && { protocol: name }) };
}
