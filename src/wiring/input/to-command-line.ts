import { builtinScenarios } from "../../core/importers/builtin-scenarios.ts";
import { applyFlags, type ScenarioFlags } from "../../core/scenario/flags/apply-flags.ts";
import { flagsFromCluster, flagsToArgv } from "../../core/scenario/flags/to-flags.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import { isPipe, toInputArgument } from "../../core/text/shell-quote.ts";
import { builtin, isSameRun, type ProtocolOptions, toComparableText } from "../protocols/parse-scenario.ts";

/**
 * Returns a built-in scenario's name, or flags such as `--servers`. If neither is possible, returns the scenario as
 * JSON.
 */
export function clusterToArguments(cluster: Cluster): readonly string[] | string {
  const text = toComparableText(cluster);
  const isSame = (other: Cluster | undefined) => other !== undefined && toComparableText(other) === text;
  const known = builtinScenarios().find(({ name }) => isSame(builtin(name)));
  if (known) return [known.name];
  const flags = flagsFromCluster(cluster);
  return flags && isSameRun(() => applyFlags(undefined, flags), cluster) ? flagsToArgv(flags, {}) : text;
}

/** Returns undefined if the scenario came from a pipe. */
export function buildRerunArguments(
  name: string | undefined,
  flags: ScenarioFlags,
  options: ProtocolOptions,
): readonly string[] | undefined {
  return name !== undefined && isPipe(name) ? undefined : [...toInputArgument(name), ...flagsToArgv(flags, options)];
}
