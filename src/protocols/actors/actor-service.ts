import type { Cluster } from "../../scenario/model/cluster.ts";
import type { DescriptionPart } from "../../scenario/model/protocol-extension.ts";
import { runProtocol } from "../../simulation/actors/run-protocol.ts";
import type { Loaded } from "../api/protocol-module.ts";
import type { System } from "../api/protocol-service.ts";
import { explainWith } from "./explanation.ts";
import { measuredRuns } from "./measured-runs.ts";
import { tablesOf } from "./trace-printer.ts";

/**
 * A protocol whose servers are actors, as the program uses it.
 *
 * @param part what a cluster description may say to it
 */
export function actorSystem(part: DescriptionPart<unknown>, loaded: Loaded): System {
  const { protocol, presenter } = loaded;
  const { name } = protocol;
  const optionsOf = (cluster: Cluster) => part.options(cluster.parts?.[name], cluster);
  const simulate: System["simulate"] = (cluster, emit, options) =>
    runProtocol(protocol, cluster, optionsOf(cluster), emit, options);
  return {
    name,
    questions: [],
    simulate,
    tables: async (options, style) => tablesOf(presenter, options, style),
    explain: (source, options, { style }) => explainWith({ name, presenter, simulate }, source, options, style),
    decides: (language) => presenter.decides(language),
    measured: (cluster) => measuredRuns(loaded, cluster, optionsOf(cluster)),
  };
}
