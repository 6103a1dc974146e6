import { Command, Option } from "commander";
import { InputError } from "../../core/errors/input-error.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import { splitList } from "../../core/text/split-list.ts";
import { type CheckResult, type CheckSettings, checkElection } from "../../teaching/check/check-election.ts";
import { checkMessagesOf, describeCoverage } from "../../teaching/check/report.ts";
import { propertyNames, waitRules } from "../../teaching/check/result-types.ts";
import { formatCheck, validateCheckSettings } from "../../wiring/check.ts";
import { defaultScenario, loadCluster, resolveInputName } from "../../wiring/input/load-scenario.ts";
import { loadProtocol } from "../../wiring/protocols/load-protocol.ts";
import type { ProtocolOptions } from "../../wiring/protocols/parse-scenario.ts";
import type { CommandContext, CommandDefinition } from "../context.ts";
import { hideOptions } from "../options/option-combinations.ts";
import { addTextOptions, optionValueError, type TextOptions } from "../options/output-options.ts";
import { addScenarioOptions, type ScenarioOptions, setOption, toScenarioFlags } from "../options/scenario-options.ts";
import { ProgressLine } from "../terminal/progress-indicator.ts";
import { exitCode } from "../terminal/report-error.ts";
import { resolveStyle } from "../terminal/resolve-style.ts";
import { createTracePrinter } from "../terminal/trace-printer.ts";
import { writeOutput } from "../terminal/write-output.ts";

const reportFormats = ["table", "markdown", "json", "ndjson"] as const;
const formats = [...reportFormats, "svg", "mermaid", "html"] as const;

type CheckOptions = Pick<ProtocolOptions, "set"> &
  ScenarioOptions &
  TextOptions<(typeof formats)[number]> & { readonly [Name in "wait" | "slow" | "states" | "walks"]?: string } & {
    readonly faults?: readonly string[];
    readonly property?: readonly string[];
    readonly counterexample?: (typeof propertyNames)[number];
  };

export const checkCommand: CommandDefinition<string | undefined, CheckOptions> = {
  define: () => {
    const addItems = (text: string, before: readonly string[] = []) => [...before, ...splitList(text)];
    const command = new Command("check")
      .argument("[scenario]")
      .addOption(choiceOption("wait", "<rule>", waitRules))
      .option("--slow <k>")
      .addOption(new Option("--faults <limits>").argParser(addItems))
      .addOption(new Option("--property <names>").argParser(addItems))
      .option("--states <n>")
      .option("--walks <n>")
      .addOption(choiceOption("counterexample", "<name>", propertyNames));
    addTextOptions(addScenarioOptions(command).addOption(setOption()), formats);
    return hideOptions(command, ["members"]);
  },
  run,
};

function choiceOption(name: string, placeholder: string, words: readonly string[]): Option {
  return new Option(`--${name} ${placeholder}`).choices(words).argParser((text: string) => {
    if (!words.includes(text)) throw optionValueError(name, ["oneOf", words], text);
    return text;
  });
}

async function run(
  scenario: string | undefined,
  options: CheckOptions,
  context: CommandContext,
  command: Command,
): Promise<number> {
  const { counterexample, walks, format } = options;
  if (!counterexample && !reportFormats.some((known) => known === format)) {
    throw new InputError([{ path: `--format ${format}`, fault: ["goesOnlyWith", "--counterexample"] }]);
  }
  // With `--walks`, `--seed` only chooses the message orders. Every seed must explore the same starting state.
  const { seed, ...unseeded } = toScenarioFlags(options);
  const flags = walks === undefined ? toScenarioFlags(options) : unseeded;
  const settings = parseSettings(options, walks === undefined ? undefined : seed);
  const name = await resolveInputName(scenario, flags, context, { hasOwnDefault: true });
  const cluster =
    scenario === undefined && name === defaultScenario
      ? await loadCluster(undefined, { ...flags, servers: "3" }, context, options)
      : await loadCluster(name, flags, context, options);

  const result = checkWithProgress(cluster, settings, counterexample !== undefined, context);
  for (const name of ["latency", "loss"] as const) {
    if (options[name] === undefined) continue;
    context.io.notes.write(`zk-elect: ${checkMessagesOf(context.language).ignoresOption(`--${name}`, result.step)}\n`);
  }
  if (counterexample) {
    const isTrace = format === "json" || command.getOptionValueSource("format") === "default";
    await printCounterexample(result, { ...options, ...(isTrace && { format: "ndjson" }) }, context);
  } else {
    // Each shard of random walks prints one line, so that their results can be concatenated.
    const shownFormat = format === "json" && walks !== undefined ? "ndjson" : format;
    const text = formatCheck(result, cluster, shownFormat, () => resolveStyle(options, context));
    await writeOutput(context.io, options, (output) => output.write(text));
  }
  if (result.violations.length > 0) return exitCode.negative;
  return result.complete ? exitCode.done : exitCode.undecided;
}

function parseSettings(options: CheckOptions, seed: string | undefined): CheckSettings {
  const { wait, slow, states, walks, faults = [], property, counterexample } = options;
  // Other input stays a string, which the validation rejects.
  const toNumber = (text: string | undefined) => (text !== undefined && /^\d+$/.test(text) ? Number(text) : text);
  const limits = faults.map((item) => {
    const [kind, ...limit] = item.split("=");
    return [kind, limit.length === 0 ? 1 : toNumber(limit.join("="))];
  });
  const numbers = { slow: toNumber(slow), states: toNumber(states), walks: toNumber(walks), seed: toNumber(seed) };
  const selected = counterexample ? [counterexample] : property;
  return validateCheckSettings({ ...numbers, wait, faults: Object.fromEntries(limits), property: selected }, "--");
}

function checkWithProgress(
  cluster: Cluster,
  settings: CheckSettings,
  stopsAtViolation: boolean,
  { io, language }: CommandContext,
): CheckResult {
  const progress = new ProgressLine(io);
  const { searching, walking } = checkMessagesOf(language);
  try {
    return checkElection(cluster, settings, {
      stopsAtViolation,
      onProgress: (done) =>
        progress.update(() =>
          "walks" in done
            ? walking(done.walks, done.of)
            : searching(done.states, done.depth, Math.round(done.bytes / 1e6)),
        ),
    });
  } finally {
    progress.clear();
  }
}

/** If no run violates the property, says so on standard error. */
async function printCounterexample(result: CheckResult, options: CheckOptions, context: CommandContext): Promise<void> {
  const { io, language } = context;
  const trace = result.violations[0]?.trace;
  if (!trace) {
    const [property = "agreement"] = result.properties;
    io.notes.write(`zk-elect: ${checkMessagesOf(language).noCounterexample(property)}\n`);
    io.notes.write(`zk-elect: ${describeCoverage(result, resolveStyle(options, context))}\n`);
    return;
  }
  const { format, output: file, ascii, color } = options;
  const shown = { format, color, ...(file !== undefined && { output: file }), ...(ascii && { ascii }) };
  await writeOutput(io, shown, async (output) => {
    const printer = await createTracePrinter(await loadProtocol(undefined), shown, output, context);
    for (const line of [trace.header, ...trace.events, trace.result]) printer.line(line);
  });
}
