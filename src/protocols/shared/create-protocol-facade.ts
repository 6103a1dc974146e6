import type { Cluster } from "../../scenario/model/cluster.ts";
import type { ProtocolExtension } from "../../scenario/model/protocol-specific-fields.ts";
import { runProtocol } from "../../simulation/protocol-runner/run-protocol.ts";
import type { ProtocolModule } from "../api/define-protocol-module.ts";
import type { ProtocolService } from "../api/protocol-facade.ts";
import { explainActorProtocol } from "./explanation.ts";
import { createMeasuredRuns } from "./measure-runs-for-compare.ts";
import { createTracePrinter } from "./trace-printer.ts";

/**
 * Creates the service that simulates, prints and explains one of the protocols other than ZooKeeper's own. These
 * protocols model each server as an actor: a state machine that reacts to messages and timers.
 *
 * @param part the protocol's extension of the scenario format, which supplies its options
 */
export function createActorService(part: ProtocolExtension<unknown>, loaded: ProtocolModule): ProtocolService {
  const { protocol, presenter } = loaded;
  const { name } = protocol;
  const optionsOf = (cluster: Cluster) => part.options(cluster.parts?.[name], cluster);
  const simulate: ProtocolService["simulate"] = (cluster, emit, options) =>
    runProtocol(protocol, cluster, optionsOf(cluster), emit, options);
  return {
    name,
    questions: [],
    simulate,
    tables: async (options, style) => createTracePrinter(presenter, options, style),
    explain: (source, options, { style }) =>
      explainActorProtocol({ name, presenter, simulate }, source, options, style),
    decides: (language) => presenter.decides(language),
    measured: (cluster) => createMeasuredRuns(loaded, cluster, optionsOf(cluster)),
  };
}
