import { Command } from "commander";
import { defaultScenario, loadCluster, resolveInputName } from "../../app/input/load-scenario.ts";
import { buildRerunArguments } from "../../app/input/to-command-line.ts";
import { loadProtocol } from "../../app/protocols/load-protocol.ts";
import type { ProtocolOptions } from "../../app/protocols/parse-scenario.ts";
import { simulateTrace } from "../../app/simulate.ts";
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

export const simulateCommand: CommandDefinition<string | undefined, SimulateOptions> = {
  define: () => {
    const command = new Command("simulate").argument("[scenario]").option("--play");
    return addTraceOutputOptions(addProtocolOptions(addScenarioOptions(command)), "ndjson");
  },
  run,
};

type SimulateOptions = TraceOutputOptions & ScenarioOptions & ProtocolOptions & { play?: true };

async function run(scenario: string | undefined, options: SimulateOptions, context: CommandContext): Promise<number> {
  const { io, language, notify } = context;
  const flags = toScenarioFlags(options);
  const name = await resolveInputName(scenario, flags, context);
  const cluster = await loadCluster(name, flags, context, options);
  const protocolService = await loadProtocol(cluster.protocol);
  const words = buildRerunArguments(name, flags, options);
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
    const electionTable: string[] = [];
    const bufferedOutput = { write: (text: string) => electionTable.push(text) };
    const printer = await createTracePrinter(
      protocolService,
      shownOptions,
      isPlayed ? bufferedOutput : output,
      context,
    );
    // All output formats except JSON and NDJSON keep the trace events in memory until the simulation ends.
    const keepsEvents = options.format !== "ndjson" && options.format !== "json";
    const last = simulateTrace(protocolService, cluster, (line) => printer.line(line), keepsEvents);
    if (isPlayed)
      await (await import("../terminal/row-by-row.ts")).stepThroughTable(electionTable.join(""), language, io);
    return last;
  });
  const hasNoScenarioArguments = scenario === undefined && flagsToArgv(flags, options).length === 0;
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
      messages: hasOwnLists(cluster) || [messages, rounds, server, phases].some((asked) => asked !== undefined),
      fromFlags: hasNoScenarioArguments ? cluster : undefined,
    };
    printSimulateHints(typed, summarizeEnding(cluster.servers, result), shown, context);
  }
  return expectationExitCode(result);
}
