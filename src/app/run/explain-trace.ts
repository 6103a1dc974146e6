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

export async function createTables(
  protocol: ProtocolService,
  options: TableOptions,
  style: () => Style,
): Promise<TracePrinter> {
  checkSupportedOptions(protocol, findRequestedFeatures(options));
  return protocol.tables(options, style);
}

export async function explain(
  source: Source,
  options: ExplainOptions,
  tools: Omit<ExplainTools, "applyChanges" | "normalize">,
): Promise<ExplainResult> {
  const protocolService = await loadProtocol(source.kind === "trace" ? source.protocol : source.cluster.protocol);
  checkSupportedOptions(protocolService, findRequestedFeatures(options));
  return protocolService.explain(source, options, { ...tools, applyChanges, normalize });
}
