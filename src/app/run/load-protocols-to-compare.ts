import type { ScenarioFlags } from "../../scenario/flags/parse-flags.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { findScenarioNotices } from "../../scenario/warnings/index.ts";
import type { Context } from "../input/caller.ts";
import { findIgnoredFieldNotices } from "../input/ignored-field-warnings.ts";
import {
  defaultScenario,
  describesCluster,
  loadDescriptionWithFlags,
  resolveInputName,
} from "../input/load-scenario.ts";
import { applySettings, findProtocolSettings, normalizeForAnyProtocol } from "../protocols/parse-scenario.ts";
import { comparableProtocolNames } from "../protocols/protocol-names.ts";
import type { ComparedProtocol } from "./compare-protocols.ts";
import { loadComparedProtocols } from "./compare-protocols.ts";

interface ComparisonOptions {
  /** The names of the protocols to compare. Default: every protocol that can run the scenario. */
  readonly protocols?: readonly string[];
  readonly set?: readonly string[];
}

/** A protocol that cannot run the scenario is skipped with a notice, unless the user asked for it. */
export async function loadComparison(
  scenario: string | undefined,
  flags: ScenarioFlags,
  { protocols, set = [] }: ComparisonOptions,
  context: Context,
): Promise<{ readonly cluster: Cluster; readonly systems: readonly ComparedProtocol[] }> {
  const { io, notify } = context;
  const input = await resolveInputName(scenario, flags, context);
  const description = applySettings(await loadDescriptionWithFlags(input, flags, io), set);
  const cluster = normalizeForAnyProtocol(description);
  for (const notice of findScenarioNotices(description, cluster)) notify(notice);
  const required = new Set([...(protocols ?? []), ...findProtocolSettings(set).map(({ protocol }) => protocol)]);
  const systems = await loadComparedProtocols(
    protocols ?? comparableProtocolNames,
    cluster,
    description,
    required,
    (protocol, errors) => notify({ kind: "protocol-skipped", protocol, errors }),
  );
  // Do not warn about ignored fields in the default example, because the user did not write it.
  const isDefault = scenario === undefined && input === defaultScenario && !describesCluster(flags);
  const written = isDefault ? { ...description, data: {} } : description;
  for (const notice of findIgnoredFieldNotices(
    written,
    systems.map(({ name }) => name),
    set,
  ))
    notify(notice);
  return { cluster, systems };
}
