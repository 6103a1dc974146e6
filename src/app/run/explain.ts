/** A trace, or a cluster, as tables or as an explanation, whatever its protocol. */
import type {
  ExplainOptions,
  ExplainResult,
  ExplainTools,
  ProtocolService,
  Source,
  TableOptions,
  TracePrinter,
} from "../../protocols/api/protocol-service.ts";
import type { Style } from "../../render/style.ts";
import { loadProtocol } from "../protocols/load-protocol.ts";
import { applyChanges, normalize } from "../protocols/scenarios.ts";
import { checkSupportedOptions, findRequestedFeatures } from "../protocols/supported-options.ts";

export type { ExplainOptions, ExplainResult, ProtocolService, Source };

/** @throws InputError for options to which the protocol has no answer */
export async function createTables(
  system: ProtocolService,
  options: TableOptions,
  style: () => Style,
): Promise<TracePrinter> {
  checkSupportedOptions(system, findRequestedFeatures(options));
  return system.tables(options, style);
}

/** @throws InputError for options to which the protocol has no answer, and for what the trace does not have */
export async function explain(
  source: Source,
  options: ExplainOptions,
  tools: Omit<ExplainTools, "applyChanges" | "normalize">,
): Promise<ExplainResult> {
  const system = await loadProtocol(source.kind === "trace" ? source.protocol : source.cluster.protocol);
  checkSupportedOptions(system, findRequestedFeatures(options));
  return system.explain(source, options, { ...tools, applyChanges, normalize });
}
