import { Command, Option } from "commander";
import type { Io } from "../../app/files/io.ts";
import {
  defaultScenario,
  describesCluster,
  loadDescriptionWithFlags,
  resolveInputName,
} from "../../app/input/load-scenario.ts";
import {
  comparableProtocolNames,
  parseProtocolNames,
  resolveProtocolName,
} from "../../app/protocols/protocol-names.ts";
import { applySettings, findProtocolSettings, normalizeForAnyProtocol } from "../../app/protocols/scenarios.ts";
import {
  type ComparedProtocol,
  compareProtocols,
  formatComparison,
  loadComparedProtocols,
  maxRuns,
} from "../../app/run/compare.ts";
import type { Comparison } from "../../compare/comparison.ts";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { formatProblem, InputError, type LocatedError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote.ts";
import { formatErrorCode } from "../../locales/format-error.ts";
import { compareMessagesOf, errorMessagesOf } from "../../locales/index.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/description.ts";
import { resolveLanguage } from "../options/language.ts";
import { addTextOptions, optionValueError, resolveStyle, type TextOptions } from "../options/output-options.ts";
import { type SetOptions, setOption } from "../options/protocol-options.ts";
import { addScenarioOptions, type ScenarioOptions, toScenarioFlags } from "../options/scenario-options.ts";
import { printAssumptionNotices, printIgnoredFieldNotices } from "../terminal/notices.ts";
import { ProgressLine } from "../terminal/progress.ts";
import { writeOutput } from "../terminal/write-output.ts";

const formats = ["table", "markdown", "csv", "json"] as const;

/** Options of `compare`. */
interface CompareOptions extends SetOptions, ScenarioOptions, TextOptions<(typeof formats)[number]> {
  /** In the order of the registry, each once; without it all that have a use for the description. */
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

/** `zk-elect compare [scenario]`: the same cluster and the same failure under other election systems. */
export function compareCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("compare").argument("[scenario]").allowExcessArguments();
  return addCompareOptions(command).action(async (first: string | undefined, given: CompareOptions) => {
    const { args } = command;
    const isNamed = first !== undefined && given.protocols === undefined && io.find(first) === undefined;
    const protocols = isNamed ? parseProtocolNames(args) : undefined;
    if (!protocols && args.length > 1) {
      throw new InputError([{ fault: ["tooManyArguments", quote("compare"), 1, args.length] }]);
    }
    const [scenario, options] = protocols ? [undefined, { ...given, protocols }] : [first, given];
    const flags = toScenarioFlags(options);
    const input = await resolveInputName(scenario, flags, options, io);
    const description = applySettings(await loadDescriptionWithFlags(input, flags, io), options.set ?? []);
    const cluster = normalizeForAnyProtocol(description);
    printAssumptionNotices(description, cluster, options, io);
    const isOwn = scenario !== undefined || input !== defaultScenario || describesCluster(flags);
    const systems = await systemsFor(cluster, description, isOwn, options, io);
    const comparison = run(systems, cluster, options, io);
    await writeOutput(io, options.output, (output) =>
      output.write(formatComparison(comparison, systems, options.format, () => resolveStyle(options, io))),
    );
    done(0);
  });
}

/**
 * Those that were asked for; else all that can, and a note for each that cannot.
 *
 * @param isOwn nobody has to be told what is of no use in an example that was not asked for
 */
async function systemsFor(
  cluster: Cluster,
  description: Description,
  isOwn: boolean,
  { protocols, set = [], lang }: CompareOptions,
  io: Io,
): Promise<ComparedProtocol[]> {
  const asked = new Set([...(protocols ?? []), ...findProtocolSettings(set).map(({ protocol }) => protocol)]);
  const language = resolveLanguage(lang, io.env);
  const leftOut = (name: string, faults: readonly LocatedError[]) => {
    const texts = errorMessagesOf(language);
    const why = faults.map(({ fault, ...place }) =>
      formatProblem({ ...place, message: formatErrorCode(fault, texts) }),
    );
    io.notes.write(`zk-elect: ${compareMessagesOf(language).leftOut(name, why.join("; "))}\n`);
  };
  const systems = await loadComparedProtocols(
    protocols ?? comparableProtocolNames,
    cluster,
    description,
    asked,
    leftOut,
  );
  printIgnoredFieldNotices(
    isOwn ? description : { ...description, data: {} },
    systems.map(({ name }) => name),
    { set, ...(lang && { lang }) },
    io,
  );
  return systems;
}

function run(
  systems: readonly ComparedProtocol[],
  cluster: Cluster,
  { runs, lang }: CompareOptions,
  io: Io,
): Comparison {
  const { running } = compareMessagesOf(resolveLanguage(lang, io.env));
  const progress = new ProgressLine(io);
  try {
    return compareProtocols(systems, cluster, runs, (name, made) =>
      progress.tell(() => running(name, made, runs ?? 1)),
    );
  } finally {
    progress.clear();
  }
}
