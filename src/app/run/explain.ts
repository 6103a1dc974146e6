/** Renders a trace or a cluster of any protocol as tables or as an explanation. */
import type {
  ExplainOptions,
  ExplainResult,
  ExplainTools,
  ProtocolService,
  Source,
  TableOptions,
  TracePrinter,
} from "../../protocols/api/protocol-facade.ts";
import type { Style } from "../../render/style.ts";
import { loadProtocol } from "../protocols/load-protocol.ts";
import { applyChanges, normalize } from "../protocols/scenarios.ts";
import { checkSupportedOptions, findRequestedFeatures } from "../protocols/supported-options.ts";

export type { ExplainOptions, ExplainResult, ProtocolService, Source };

/**
 * Creates a printer for a protocol's tables.
 *
 * @throws InputError for options that the protocol does not support
 */
export async function createTables(
  system: ProtocolService,
  options: TableOptions,
  style: () => Style,
): Promise<TracePrinter> {
  checkSupportedOptions(system, findRequestedFeatures(options));
  return system.tables(options, style);
}

/**
 * Explains a trace or a cluster.
 *
 * @throws InputError for options that the protocol does not support, or that name something missing from the trace
 */
export async function explain(
  source: Source,
  options: ExplainOptions,
  tools: Omit<ExplainTools, "applyChanges" | "normalize">,
): Promise<ExplainResult> {
  const system = await loadProtocol(source.kind === "trace" ? source.protocol : source.cluster.protocol);
  checkSupportedOptions(system, findRequestedFeatures(options));
  return system.explain(source, options, { ...tools, applyChanges, normalize });
}
