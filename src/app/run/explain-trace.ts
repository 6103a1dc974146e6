/**
 * Renders an election of any protocol as tables or as an explanation. The input is a trace, or a cluster to simulate.
 */
import type {
  ExplainOptions,
  ExplainResult,
  ExplainTools,
  ProtocolService,
  Source,
  TableOptions,
  TracePrinter,
} from "../../protocols/api/protocol-interface.ts";
import type { Style } from "../../render/style.ts";
import { loadProtocol } from "../protocols/load-protocol.ts";
import { applyChanges, normalize } from "../protocols/parse-scenario.ts";
import { checkSupportedOptions, findRequestedFeatures } from "../protocols/protocol-specific-options.ts";

export type { ExplainOptions, ExplainResult, ProtocolService, Source };

/**
 * Creates a printer for a protocol's tables.
 *
 * @throws InputError for options that the protocol does not support
 */
export async function createTables(
  protocol: ProtocolService,
  options: TableOptions,
  style: () => Style,
): Promise<TracePrinter> {
  checkSupportedOptions(protocol, findRequestedFeatures(options));
  return protocol.tables(options, style);
}

/**
 * Explains an election. The input is a trace, or a cluster that is simulated first.
 *
 * @throws InputError if the protocol does not support an option, or an option names an unknown server or round
 */
export async function explain(
  source: Source,
  options: ExplainOptions,
  tools: Omit<ExplainTools, "applyChanges" | "normalize">,
): Promise<ExplainResult> {
  const protocolService = await loadProtocol(source.kind === "trace" ? source.protocol : source.cluster.protocol);
  checkSupportedOptions(protocolService, findRequestedFeatures(options));
  return protocolService.explain(source, options, { ...tools, applyChanges, normalize });
}
