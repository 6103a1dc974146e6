import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import { inputNamed } from "../../app/input/load-scenario.ts";
import { argumentsFor } from "../../app/input/rerun-arguments.ts";
import { explain } from "../../app/run/explain.ts";
import { sourceOf } from "../../app/run/resolve-source.ts";
import { hintsOf } from "../../locales/index.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { languageFor } from "../options/language.ts";
import { styleOf } from "../options/output-options.ts";
import { flagsOf } from "../options/scenario-options.ts";
import { endingOf, hintAfterExplain } from "../terminal/next-commands.ts";
import { writing } from "../terminal/write-output.ts";
import { exitCode } from "../usage/report-error.ts";
import { type ExplainOptions, withExplainOptions } from "./explain-options.ts";

/** `zk-elect explain [input]`: why it ended this way, in words. */
export function explainCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("explain").argument("[input...]");
  return withExplainOptions(command).action(async (inputs: string[], options: ExplainOptions) => {
    done(await run(inputs, options, io));
  });
}

async function run(inputs: readonly string[], options: ExplainOptions, io: Io): Promise<number> {
  const flags = flagsOf(options);
  const name = await inputNamed(inputs[0], flags, options, io, true);
  const named = await sourceOf(name, inputs.slice(1), flags, options, io);
  if ("alone" in named) {
    const { alone } = named;
    if (alone === undefined) return exitCode.badInput;
    await writing(io, options.output, (to) => to.write(`${alone}\n`));
    return exitCode.negative;
  }
  const { source, arguments: words } = named;
  const { format, brief, whyNot, whatIf, lang, output } = options;
  const tools = {
    style: () => styleOf(options, io),
    argumentsFor: (cluster: Cluster) => words ?? argumentsFor(cluster),
    runsAgain: (line: number) => io.notes.write(`zk-elect: ${hintsOf(languageFor(lang, io.env)).runAgain(line)}\n`),
  };
  const { text, met, outcome } =
    format === "html"
      ? await (await import("./explain-page.ts")).explanationPage(source, options, tools, io)
      : await explain(source, { ...options, format }, tools);
  await writing(io, options.output, (to) => to.write(text));
  if (format === "text" && !brief && whyNot === undefined && whatIf === undefined) {
    const picture = source.kind === "trace" ? "table" : "simulate";
    const ending = source.kind === "cluster" && outcome ? endingOf(source.cluster.servers, outcome) : undefined;
    hintAfterExplain({ words, lang, output }, ending, { picture, full: options.full }, io);
  }
  return met ? exitCode.done : exitCode.negative;
}
