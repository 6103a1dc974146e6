/** How to name a cluster on a command line when what described it came through a pipe, and is gone. */

import { InputError } from "../../errors/input-error.ts";
import { applyFlags } from "../../scenario/flags/apply-flags.ts";
import { flagsFromCluster } from "../../scenario/flags/from-cluster.ts";
import { flagsToArgv } from "../../scenario/flags/to-argv.ts";
import { builtinScenarios } from "../../scenario/importers/builtins.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { serializeCluster } from "../../scenario/normalize/serialize.ts";
import { builtin, normalize } from "../protocols/scenarios.ts";

/** A built-in name, else flags, each only where it gives the same cluster; else the text of a description. */
export function clusterToArguments(cluster: Cluster): readonly string[] | string {
  const text = textOf(cluster);
  const known = builtinScenarios().find(({ name }) => textOf(builtin(name)) === text);
  if (known) return [known.name];
  const flags = flagsFromCluster(cluster);
  return flags && textOf(described(() => normalize(applyFlags(undefined, flags)))) === text
    ? flagsToArgv(flags, {})
    : text;
}

/** The cluster, or nothing where the flags cannot describe one. */
function described(make: () => Cluster): Cluster | undefined {
  try {
    return make();
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** What happens in it, without what is said of it. */
function textOf(cluster: Cluster | undefined): string {
  if (!cluster) return "";
  const { title, source, expect, ...rest } = cluster;
  return JSON.stringify(serializeCluster(rest));
}
