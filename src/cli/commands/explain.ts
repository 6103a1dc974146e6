import { Command, Option } from "commander";
import type { Io } from "../../app/files/io.ts";
import { resolveInputName } from "../../app/input/load-scenario.ts";
import { clusterToArguments } from "../../app/input/rerun-arguments.ts";
import { explain } from "../../app/run/explain.ts";
import { resolveSource } from "../../app/run/resolve-source.ts";
import { noticeMessagesOf } from "../../locales/index.ts";
import { normalizeSidList } from "../../scenario/flags/parse-flags.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { resolveLanguage } from "../options/language.ts";
import {
  addTextOptions,
  optionValueError,
  parseSids,
  parseStep,
  resolveStyle,
  roundsParser,
  type TextOptions,
} from "../options/output-options.ts";
import { addProtocolOptions, type ProtocolOptions } from "../options/protocol-options.ts";
import { addScenarioOptions, type ScenarioOptions, toScenarioFlags } from "../options/scenario-options.ts";
import { printExplainHints, summarizeEnding } from "../terminal/next-commands.ts";
import { writeOutput } from "../terminal/write-output.ts";
import { exitCode } from "../usage/report-error.ts";

const explainFormats = ["text", "markdown", "json", "document", "html"] as const;

/** Options of `explain`. */
interface ExplainOptions extends ProtocolOptions, ScenarioOptions, TextOptions<(typeof explainFormats)[number]> {
  whyNot?: number;
  whatIf?: string;
  server?: number[];
  round?: { from: number; to: number };
  brief?: true;
  /** Every comparison. */
  full?: true;
  step?: number;
  source?: true;
}

function addExplainOptions(command: Command): Command {
  const own = addProtocolOptions(addScenarioOptions(command))
    .addOption(new Option("--why-not <sid>").argParser(parseSid("why-not")))
    .option("--what-if <changes>")
    .addOption(new Option("--server <sids>").argParser(parseSids))
    .addOption(new Option("--round <n-m>").argParser(roundsParser("round")))
    .option("--full")
    .addOption(new Option("--step <number>").argParser(parseStep))
    .option("--brief")
    .option("--source");
  return addTextOptions(own, explainFormats);
}

function parseSid(option: string): (text: string) => number {
  return (text) => {
    const plain = normalizeSidList(text);
    const sid = /^\d{1,16}$/.test(plain) ? Number(plain) : Number.NaN;
    if (Number.isSafeInteger(sid)) return sid;
    throw optionValueError(option, ["anySid"], text);
  };
}

/** `zk-elect explain [input]`: why it ended this way, in words. */
export function explainCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("explain").argument("[input...]");
  return addExplainOptions(command).action(async (inputs: string[], options: ExplainOptions) => {
    done(await run(inputs, options, io));
  });
}

async function run(inputs: readonly string[], options: ExplainOptions, io: Io): Promise<number> {
  const flags = toScenarioFlags(options);
  const name = await resolveInputName(inputs[0], flags, options, io, true);
  const named = await resolveSource(name, inputs.slice(1), flags, options, io);
  if ("alone" in named) {
    const { alone } = named;
    if (alone === undefined) return exitCode.badInput;
    await writeOutput(io, options.output, (to) => to.write(`${alone}\n`));
    return exitCode.negative;
  }
  const { source, arguments: words } = named;
  const { format, brief, whyNot, whatIf, lang, output } = options;
  const tools = {
    style: () => resolveStyle(options, io),
    argumentsFor: (cluster: Cluster) => words ?? clusterToArguments(cluster),
    runsAgain: (line: number) =>
      io.notes.write(`zk-elect: ${noticeMessagesOf(resolveLanguage(lang, io.env)).runAgain(line)}\n`),
  };
  const { text, met, outcome } =
    format === "html"
      ? await (await import("./explain-page.ts")).renderExplanationPage(source, options, tools, io)
      : await explain(source, { ...options, format }, tools);
  await writeOutput(io, options.output, (to) => to.write(text));
  if (format === "text" && !brief && whyNot === undefined && whatIf === undefined) {
    const picture = source.kind === "trace" ? "table" : "simulate";
    const ending = source.kind === "cluster" && outcome ? summarizeEnding(source.cluster.servers, outcome) : undefined;
    printExplainHints({ words, lang, output }, ending, { picture, full: options.full }, io);
  }
  return met ? exitCode.done : exitCode.negative;
}
