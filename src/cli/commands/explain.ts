import { Command, Option } from "commander";
import { explain } from "../../app/explain.ts";
import { resolveInputName } from "../../app/input/load-scenario.ts";
import { resolveSource } from "../../app/input/open-source.ts";
import { clusterToArguments } from "../../app/input/to-command-line.ts";
import type { ProtocolOptions } from "../../app/protocols/parse-scenario.ts";
import { InputError } from "../../errors/input-error.ts";
import { normalizeSidList } from "../../scenario/flags/parse-flags.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { CommandContext, CommandDefinition } from "../context.ts";
import {
  addTextOptions,
  electionOption,
  optionValueError,
  parseSids,
  parseStepNumber,
  roundsParser,
  type TextOptions,
} from "../options/output-options.ts";
import {
  addProtocolOptions,
  addScenarioOptions,
  type ScenarioOptions,
  toScenarioFlags,
} from "../options/scenario-options.ts";
import { printExplainHints, summarizeEnding } from "../terminal/hints.ts";
import { formatStandaloneNotice, withLogNotices } from "../terminal/print-log-warnings.ts";
import { exitCode } from "../terminal/report-error.ts";
import { resolveStyle } from "../terminal/resolve-style.ts";
import { writeOutput } from "../terminal/write-output.ts";

const explainFormats = ["text", "markdown", "json", "document", "html"] as const;

interface ExplainOptions extends ProtocolOptions, ScenarioOptions, TextOptions<(typeof explainFormats)[number]> {
  election?: number;
  whyNot?: number;
  whatIf?: string;
  server?: number[];
  round?: { from: number; to: number };
  brief?: true;
  full?: true;
  step?: number;
  source?: true;
}

function addExplainOptions(command: Command): Command {
  command
    .addOption(electionOption())
    .addOption(new Option("--why-not <sid>").argParser(parseSid("why-not")))
    .option("--what-if <changes>")
    .option("--brief")
    .option("--source");
  addProtocolOptions(addScenarioOptions(command))
    .addOption(new Option("--server <sids>").argParser(parseSids))
    .addOption(new Option("--round <n-m>").argParser(roundsParser("round")))
    .option("--full")
    .addOption(new Option("--step <number>").argParser(parseStepNumber));
  return addTextOptions(command, explainFormats);
}

function parseSid(option: string): (text: string) => number {
  return (text) => {
    const plain = normalizeSidList(text);
    const sid = /^\d{1,16}$/.test(plain) ? Number(plain) : Number.NaN;
    if (Number.isSafeInteger(sid)) return sid;
    throw optionValueError(option, ["anySid"], text);
  };
}

export const explainCommand: CommandDefinition<readonly string[], ExplainOptions> = {
  define: () => addExplainOptions(new Command("explain").argument("[input...]")),
  run,
};

const pictureCommands = { trace: "table", cluster: "simulate" } as const;

async function run(inputs: readonly string[], options: ExplainOptions, context: CommandContext): Promise<number> {
  const { io, language, notify } = context;
  const flags = toScenarioFlags(options);
  const name = await resolveInputName(inputs[0], flags, context, true);
  const resolved = await resolveSource(name, inputs.slice(1), flags, options, withLogNotices(context));
  if ("standalone" in resolved) {
    if (resolved.standalone.length === 0) return exitCode.badInput;
    await writeOutput(io, { ...options, format: "text" }, (to) =>
      to.write(`${formatStandaloneNotice(resolved.standalone, language)}\n`),
    );
    return exitCode.negative;
  }
  if (options.election !== undefined && !resolved.isLog)
    throw new InputError([{ path: "--election", fault: ["onlyLogs"] }]);
  const { source, arguments: scenarioArguments } = resolved;
  if (source.kind === "cluster") await io.prepareHeapFor?.(source.cluster.servers.length);
  const { format, brief, whyNot, whatIf, lang, output } = options;
  const tools = {
    style: () => resolveStyle(options, context),
    argumentsFor: (cluster: Cluster) => scenarioArguments ?? clusterToArguments(cluster),
    reportTruncatedTrace: (line: number) => notify({ kind: "truncated-trace-rerun", line }),
  };
  const { text, met, outcome, followersAhead, describesDisks } =
    format === "html"
      ? await (await import("../terminal/explanation-page.ts")).renderExplanationPage(source, options, tools, context)
      : await explain(source, { ...options, format }, tools);
  if (source.kind === "cluster" && source.disks && !describesDisks) {
    (await import("../terminal/disk-notes.ts")).printDiskNotes(source.cluster, source.disks, context);
  }
  if (followersAhead) notify({ ...followersAhead, kind: "followers-ahead" });
  await writeOutput(io, options, (to) => to.write(text));
  if (format === "text" && !describesDisks && !brief && whyNot === undefined && whatIf === undefined) {
    const picture = resolved.isLog ? "trace" : pictureCommands[source.kind];
    const ending = source.kind === "cluster" && outcome ? summarizeEnding(source.cluster.servers, outcome) : undefined;
    printExplainHints({ scenarioArguments, lang, output }, ending, { picture, full: options.full }, context);
  }
  return met ? exitCode.done : exitCode.negative;
}
