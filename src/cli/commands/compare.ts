import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import { defaultScenario, describedBy, describesCluster, inputNamed } from "../../app/input/load-scenario.ts";
import { clusterIn, protocolSettings, withSettings } from "../../app/protocols/scenarios.ts";
import { type ComparedSystem, compare, comparedNames, comparedSystems, comparisonText } from "../../app/run/compare.ts";
import type { Comparison } from "../../compare/comparison.ts";
import { formatProblem, InputError, type PlacedFault } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote.ts";
import { worded } from "../../locales/format-error.ts";
import { compareMessagesOf, problemsOf } from "../../locales/index.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Description } from "../../scenario/model/description.ts";
import { languageFor } from "../options/language.ts";
import { styleOf } from "../options/output-options.ts";
import { flagsOf } from "../options/scenario-options.ts";
import { noteAssumed, noteIgnored } from "../terminal/notices.ts";
import { Progress } from "../terminal/progress.ts";
import { writing } from "../terminal/write-output.ts";
import { type CompareOptions, protocolsAmong, withCompareOptions } from "./compare-options.ts";

/** `zk-elect compare [scenario]`: the same cluster and the same failure under other election systems. */
export function compareCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("compare").argument("[scenario]").allowExcessArguments();
  return withCompareOptions(command).action(async (first: string | undefined, given: CompareOptions) => {
    const { args } = command;
    const isNamed = first !== undefined && given.protocols === undefined && io.find(first) === undefined;
    const protocols = isNamed ? protocolsAmong(args) : undefined;
    if (!protocols && args.length > 1) {
      throw new InputError([{ fault: ["tooManyArguments", quote("compare"), 1, args.length] }]);
    }
    const [scenario, options] = protocols ? [undefined, { ...given, protocols }] : [first, given];
    const flags = flagsOf(options);
    const input = await inputNamed(scenario, flags, options, io);
    const description = withSettings(await describedBy(input, flags, io), options.set ?? []);
    const cluster = clusterIn(description);
    noteAssumed(description, cluster, options, io);
    const isOwn = scenario !== undefined || input !== defaultScenario || describesCluster(flags);
    const systems = await systemsFor(cluster, description, isOwn, options, io);
    const comparison = run(systems, cluster, options, io);
    await writing(io, options.output, (output) =>
      output.write(comparisonText(comparison, systems, options.format, () => styleOf(options, io))),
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
): Promise<ComparedSystem[]> {
  const asked = new Set([...(protocols ?? []), ...protocolSettings(set).map(({ protocol }) => protocol)]);
  const language = languageFor(lang, io.env);
  const leftOut = (name: string, faults: readonly PlacedFault[]) => {
    const texts = problemsOf(language);
    const why = faults.map(({ fault, ...place }) => formatProblem({ ...place, message: worded(fault, texts) }));
    io.notes.write(`zk-elect: ${compareMessagesOf(language).leftOut(name, why.join("; "))}\n`);
  };
  const systems = await comparedSystems(protocols ?? comparedNames, cluster, description, asked, leftOut);
  noteIgnored(
    isOwn ? description : { ...description, data: {} },
    systems.map(({ name }) => name),
    { set, ...(lang && { lang }) },
    io,
  );
  return systems;
}

function run(systems: readonly ComparedSystem[], cluster: Cluster, { runs, lang }: CompareOptions, io: Io): Comparison {
  const { running } = compareMessagesOf(languageFor(lang, io.env));
  const progress = new Progress(io);
  try {
    return compare(systems, cluster, runs, (name, made) => progress.tell(() => running(name, made, runs ?? 1)));
  } finally {
    progress.clear();
  }
}
