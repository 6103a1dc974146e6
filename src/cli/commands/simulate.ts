import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import { defaultScenario, loadCluster, resolveInputName } from "../../app/input/load-scenario.ts";
import { buildRerunArguments } from "../../app/input/to-command-line.ts";
import { loadProtocol } from "../../app/protocols/load-protocol.ts";
import type { ProtocolOptions } from "../../app/protocols/parse-scenario.ts";
import { simulateTrace } from "../../app/simulate.ts";
import { InputError } from "../../errors/input-error.ts";
import { isArchiveName } from "../../formats/archives/detect-binary-format.ts";
import type { TableParts } from "../../render/terminal-text.ts";
import { flagsToArgv } from "../../scenario/flags/to-flags.ts";
import { formatShellCommand } from "../../text/shell-quote.ts";
import { hasOwnLists } from "../../trace/cluster/member-lists.ts";
import type { CommandContext, CommandDefinition } from "../context.ts";
import { addTraceOutputOptions, isStdout, type TraceOutputOptions } from "../options/output-options.ts";
import {
  addProtocolOptions,
  addScenarioOptions,
  type ScenarioOptions,
  toScenarioFlags,
} from "../options/scenario-options.ts";
import { printSimulateHints, summarizeEnding } from "../terminal/hints.ts";
import { createTracePrinter, expectationExitCode } from "../terminal/trace-printer.ts";
import { writeOutput } from "../terminal/write-output.ts";

export const simulateCommand: CommandDefinition<readonly string[], SimulateOptions> = {
  define: () => {
    const command = new Command("simulate").argument("[scenario...]").option("--play");
    return addTraceOutputOptions(addProtocolOptions(addScenarioOptions(command)), "ndjson");
  },
  run,
};

type SimulateOptions = TraceOutputOptions & ScenarioOptions & ProtocolOptions & { play?: true };

/** Several arguments can only be data directories. Their reader is loaded only if an argument can lead to one. */
async function loadInput(inputs: readonly string[], options: SimulateOptions, context: CommandContext) {
  const flags = toScenarioFlags(options);
  if (inputs.some((input) => mayHoldDirectories(input, context.io))) {
    const disks = await (await import("../terminal/disk-notes.ts")).loadDisks(inputs, flags, options, context);
    if (disks) return { name: inputs[0], cluster: disks.cluster, words: disks.arguments };
  }
  if (inputs.length > 1) throw new InputError([{ fault: ["tooManyArguments", '"simulate"', 1, inputs.length] }]);
  const name = await resolveInputName(inputs[0], flags, context);
  const cluster = await loadCluster(name, flags, context, options);
  return { name, cluster, words: buildRerunArguments(name, flags, options) };
}

function mayHoldDirectories(input: string, io: Io): boolean {
  try {
    return input.split(/[/\\]/).some(isArchiveName) || io.find(input) === "directory";
  } catch {
    // The error is reported when the file is read.
    return false;
  }
}

async function run(inputs: readonly string[], options: SimulateOptions, context: CommandContext): Promise<number> {
  const { io, language, notify } = context;
  const flags = toScenarioFlags(options);
  const { name, cluster, words } = await loadInput(inputs, options, context);
  const protocolService = await loadProtocol(cluster.protocol);
  const stepArguments = [
    ...(options.step === undefined ? [] : ["--step", String(options.step)]),
    ...(options.full ? ["--full"] : []),
  ];
  const shownOptions = {
    ...options,
    ...(words && { command: formatShellCommand(["simulate", ...words, ...stepArguments]) }),
  };
  const isOnTerminal = io.stdout.isTTY && isStdout(options.output) && !io.stdinIsPiped;
  const wantsPlay = options.play && options.format === "table";
  if (wantsPlay && !isOnTerminal) notify({ kind: "needs-terminal", option: "--play" });
  const isPlayed = wantsPlay && isOnTerminal;
  const result = await writeOutput(io, options, async (output) => {
    const played: { text: string; parts?: TableParts | undefined } = { text: "" };
    const onTableParts = (parts: TableParts | undefined) => {
      played.parts = parts;
    };
    const buffer = { write: (text: string) => (played.text += text) };
    const printer = isPlayed
      ? await createTracePrinter(protocolService, { ...shownOptions, onTableParts }, buffer, context)
      : await createTracePrinter(protocolService, shownOptions, output, context);
    // All output formats except JSON and NDJSON keep the trace events in memory until the simulation ends.
    const keepsEvents = options.format !== "ndjson" && options.format !== "json";
    const last = simulateTrace(protocolService, cluster, (line) => printer.line(line), keepsEvents);
    if (isPlayed) {
      const { stepThroughTable } = await import("../terminal/row-by-row.ts");
      await stepThroughTable(played.text, played.parts, language, io);
    }
    return last;
  });
  const hasNoScenarioArguments = inputs.length === 0 && flagsToArgv(flags, options).length === 0;
  const { messages, rounds, server, phases, lang, output } = options;
  // A user who types only `simulate --server 3` probably wants three servers (`--servers 3`). The command shows server
  // 3 of the default example instead, so print a note.
  if (hasNoScenarioArguments && name === defaultScenario && server && !messages && !rounds && !phases) {
    notify({ kind: "server-of-example", sids: server });
  }
  if (options.format === "table") {
    const typed = { scenarioArguments: words, lang, output };
    const shown = {
      isZooKeeper: (cluster.protocol ?? "zookeeper") === "zookeeper" && !hasOwnLists(cluster),
      showsMessages: hasOwnLists(cluster) || [messages, rounds, server, phases].some((asked) => asked !== undefined),
      fromFlags: hasNoScenarioArguments ? cluster : undefined,
    };
    printSimulateHints(typed, summarizeEnding(cluster.servers, result), shown, context);
  }
  return expectationExitCode(result);
}
