import { Command, Option } from "commander";
import type { ProtocolOptions } from "../../app/protocols/parse-scenario.ts";
import {
  comparableProtocolNames,
  parseProtocolNames,
  resolveProtocolName,
} from "../../app/protocols/protocol-names.ts";
import { compareProtocols, formatComparison, maxRuns } from "../../app/run/compare-protocols.ts";
import { loadComparison } from "../../app/run/load-protocols-to-compare.ts";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { InputError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { compareMessagesOf } from "../../messages/translations.ts";
import type { CommandDefinition } from "../command.ts";
import type { CommandContext } from "../context.ts";
import { addTextOptions, optionValueError, resolveStyle, type TextOptions } from "../options/output-options.ts";
import { setOption } from "../options/protocol-options.ts";
import { addScenarioOptions, type ScenarioOptions, toScenarioFlags } from "../options/scenario-options.ts";
import { ProgressLine } from "../terminal/progress-indicator.ts";
import { exitCode } from "../terminal/report-error.ts";
import { writeOutput } from "../terminal/write-output.ts";

const formats = ["table", "markdown", "csv", "json"] as const;

interface CompareOptions extends Pick<ProtocolOptions, "set">, ScenarioOptions, TextOptions<(typeof formats)[number]> {
  protocols?: string[];
  runs?: number;
}

function addCompareOptions(command: Command): Command {
  const own = addScenarioOptions(command)
    .addOption(new Option("--protocols <names>").argParser(parseProtocols))
    .addOption(setOption())
    .addOption(new Option("--runs <n>").argParser(parseRuns));
  return addTextOptions(own, formats);
}

function parseProtocols(text: string): string[] {
  const names = [...new Set(text.split(",").map(resolveProtocolName))];
  const faults = names
    .filter((name) => !comparableProtocolNames.includes(name))
    .map((name) => ({ path: "--protocols", fault: unknownNameErrorCode("protocol", name, comparableProtocolNames) }));
  if (faults.length > 0) throw new InputError(faults);
  return comparableProtocolNames.filter((name) => names.includes(name));
}

function parseRuns(text: string): number {
  const runs = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (runs >= 1 && runs <= maxRuns) return runs;
  throw optionValueError("runs", ["integer", 1, maxRuns], text);
}

export const compareCommand: CommandDefinition<string | undefined, CompareOptions> = {
  define: () => addCompareOptions(new Command("compare").argument("[scenario]").allowExcessArguments()),
  run,
};

async function run(
  first: string | undefined,
  given: CompareOptions,
  context: CommandContext,
  { args }: Command,
): Promise<number> {
  const { io, language } = context;
  // The arguments may be protocol names instead of a scenario, as in `compare zookeeper raft`.
  const mayNameProtocols = first !== undefined && given.protocols === undefined && io.find(first) === undefined;
  const protocols = mayNameProtocols ? parseProtocolNames(args) : undefined;
  if (!protocols && args.length > 1) {
    throw new InputError([{ fault: ["tooManyArguments", quote("compare"), 1, args.length] }]);
  }
  const [scenario, options] = protocols ? [undefined, { ...given, protocols }] : [first, given];
  const { cluster, systems } = await loadComparison(scenario, toScenarioFlags(options), options, context);
  const { running } = compareMessagesOf(language);
  const progress = new ProgressLine(io);
  let comparison: ReturnType<typeof compareProtocols>;
  try {
    comparison = compareProtocols(systems, cluster, options.runs, (name, done) =>
      progress.update(() => running(name, done, options.runs ?? 1)),
    );
  } finally {
    progress.clear();
  }
  await writeOutput(io, options.output, (output) =>
    output.write(formatComparison(comparison, systems, options.format, () => resolveStyle(options, context))),
  );
  return exitCode.done;
}
