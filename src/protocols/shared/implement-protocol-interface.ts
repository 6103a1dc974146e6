import type { Cluster } from "../../scenario/model/cluster.ts";
import type { ProtocolExtension } from "../../scenario/model/protocol-specific-fields.ts";
import { runProtocol } from "../../simulation/protocol-runner/run-protocol.ts";
import type { ProtocolModule } from "../api/define-protocol.ts";
import type { ProtocolService } from "../api/protocol-interface.ts";
import { explainActorProtocol } from "./build-explanation.ts";
import { createMeasuredRuns } from "./measure-runs-for-comparison.ts";
import { createTracePrinter } from "./trace-printer.ts";

/** Makes a protocol such as Raft available to the commands. ZooKeeper's own protocol has its own service. */
export function createActorService(extension: ProtocolExtension<unknown>, loaded: ProtocolModule): ProtocolService {
  const { protocol, presenter } = loaded;
  const { name } = protocol;
  const optionsOf = (cluster: Cluster) => extension.options(cluster.parts?.[name], cluster);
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
