import { type Path, parsePath } from "../../errors/field-path.ts";
import { InputError } from "../../errors/input-error.ts";
import { hasOwnLists } from "../../trace/cluster/member-lists.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Report } from "../model/description.ts";
import { type ProtocolExtensions, protocolOf } from "../model/protocol-specific-fields.ts";

export function extractProtocolFields(data: object, extensions: ProtocolExtensions): Record<string, unknown> {
  return Object.fromEntries(Object.entries(data).filter(([field]) => Object.hasOwn(extensions, field)));
}

/** `cluster.steps` may begin with one generated step that `writtenStepCount` does not count. */
export function checkProtocolOptions(
  cluster: Cluster,
  writtenStepCount: number,
  extensions: ProtocolExtensions,
  report: Report,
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
 * Returns undefined for ZooKeeper's own protocol. Throws an InputError if the protocol does not support the cluster.
 */
export function resolveProtocolOptions(cluster: Cluster, extensions: ProtocolExtensions): unknown {
  const { protocol } = cluster;
  if (protocol === undefined) return undefined;
  if (hasOwnLists(cluster)) throw new InputError([{ path: "members", fault: ["notIn", protocol] }]);
  const via = cluster.steps.findIndex(({ action }) => action.kind === "write" && action.via !== undefined);
  if (via >= 0) throw new InputError([{ path: `steps[${via}].write.via`, fault: ["notIn", protocol] }]);
  return extensions[protocol]?.options(cluster.parts?.[protocol], cluster);
}

export function checkPreset(
  { protocol, preset }: { readonly protocol?: string | undefined; readonly preset?: string | undefined },
  extensions: ProtocolExtensions,
  report: Report,
): void {
  if (protocol === undefined || preset === undefined) return;
  const needed = protocolOf(preset, extensions);
  if (protocolOf(protocol, extensions) === needed) return;
  report({
    path: ["protocol"],
    fault: ["expected", ["written", `${needed} (preset: ${preset})`], ["written", protocol]],
  });
}

/** Returns the fields of a cluster that runs the protocol or preset `name`. */
export function selectProtocol(name: string, extensions: ProtocolExtensions): Pick<Cluster, "protocol" | "preset"> {
  const protocol = protocolOf(name, extensions);
  return { ...(protocol !== "zookeeper" && { protocol }), ...(protocol !== name && { preset: name }) };
}

/** Drops `expect` and `source`, because they describe the old protocol. */
export function switchProtocol(cluster: Cluster, name: string, extensions: ProtocolExtensions): Cluster {
  const { protocol = "zookeeper", preset = protocol, expect, source, ...others } = cluster;
  return preset === name ? cluster : { ...others, ...selectProtocol(name, extensions) };
}
