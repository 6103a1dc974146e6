/** A trace, or a cluster, as tables or as an explanation, whatever its protocol. */
import type {
  Explained,
  ExplainOptions,
  ExplainTools,
  Source,
  System,
  TableOptions,
  Tables,
} from "../../protocols/api/protocol-service.ts";
import type { Style } from "../../render/style.ts";
import { systemOf } from "../protocols/load-protocol.ts";
import { applyChanges, normalize } from "../protocols/scenarios.ts";
import { checkQuestions, questionsIn } from "../protocols/supported-options.ts";

export type { Explained, Source, System };

/** @throws InputError for options to which the protocol has no answer */
export async function tablesOf(system: System, options: TableOptions, style: () => Style): Promise<Tables> {
  checkQuestions(system, questionsIn(options));
  return system.tables(options, style);
}

/** @throws InputError for options to which the protocol has no answer, and for what the trace does not have */
export async function explain(
  source: Source,
  options: ExplainOptions,
  tools: Omit<ExplainTools, "applyChanges" | "normalize">,
): Promise<Explained> {
  const system = await systemOf(source.kind === "trace" ? source.protocol : source.cluster.protocol);
  checkQuestions(system, questionsIn(options));
  return system.explain(source, options, { ...tools, applyChanges, normalize });
}
