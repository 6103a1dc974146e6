import { hasOwnLists } from "../../core/trace/cluster/member-lists.ts";
import type { AnyResult } from "../../core/trace/format/protocol-events.ts";
import { defaultScenario } from "../../wiring/input/load-scenario.ts";
import type { CommandContext } from "../context.ts";
import type { TraceOutputOptions } from "../options/output-options.ts";
import { printSimulateHints, summarizeEnding } from "./hints.ts";
import type { ScenarioInput } from "./scenario-input.ts";

export function printSimulateNotes(
  { cluster, name, rerunArguments, hasScenarioArguments }: ScenarioInput,
  result: AnyResult,
  { format, messages, rounds, server, phases, output, blank }: TraceOutputOptions,
  context: CommandContext,
): void {
  // A user who types only `simulate --server 3` probably wants three servers (`--servers 3`), but gets server 3 of the
  // default example.
  const isDefaultExample = !hasScenarioArguments && name === defaultScenario;
  if (isDefaultExample && server && !messages && !rounds && !phases) {
    context.notify({ kind: "server-of-example", sids: server });
  }
  // The hints name the winner.
  if (format !== "table" || blank) return;
  const typed = { scenarioArguments: rerunArguments, output };
  const shown = {
    isZooKeeper: (cluster.protocol ?? "zookeeper") === "zookeeper" && !hasOwnLists(cluster),
    showsMessages: hasOwnLists(cluster) || [messages, rounds, server, phases].some((asked) => asked !== undefined),
    fromFlags: hasScenarioArguments ? undefined : cluster,
  };
  printSimulateHints(typed, summarizeEnding(cluster.servers, result), shown, context);
}
