import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import { defaultScenario, loadCluster, resolveInputName } from "../../app/input/load-scenario.ts";
import { buildRerunArguments } from "../../app/input/rerun-arguments.ts";
import { loadProtocol } from "../../app/protocols/load-protocol.ts";
import { noticeMessagesOf } from "../../locales/index.ts";
import { flagsToArgv } from "../../scenario/flags/to-argv.ts";
import { traceHeader } from "../../simulation/header.ts";
import { formatShellCommand } from "../../text/shell-quote.ts";
import { resolveLanguage } from "../options/language.ts";
import { addTraceOutputOptions, type TraceOutputOptions } from "../options/output-options.ts";
import { addProtocolOptions, type ProtocolOptions } from "../options/protocol-options.ts";
import { addScenarioOptions, type ScenarioOptions, toScenarioFlags } from "../options/scenario-options.ts";
import { printSimulateHints, summarizeEnding } from "../terminal/next-commands.ts";
import { createTracePrinter, expectationExitCode } from "../terminal/trace-printer.ts";
import { writeOutput } from "../terminal/write-output.ts";

/** `zk-elect simulate [scenario]`: what happens, as tables or as a trace. */
export function simulateCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("simulate").argument("[scenario]").option("--play");
  return addTraceOutputOptions(addProtocolOptions(addScenarioOptions(command)), "ndjson").action(
    async (scenario: string | undefined, options: SimulateOptions) => {
      done(await run(scenario, options, io));
    },
  );
}

type SimulateOptions = TraceOutputOptions & ScenarioOptions & ProtocolOptions & { play?: true };

async function run(scenario: string | undefined, options: SimulateOptions, io: Io): Promise<number> {
  const flags = toScenarioFlags(options);
  const name = await resolveInputName(scenario, flags, options, io);
  const cluster = await loadCluster(name, flags, io, options);
  const system = await loadProtocol(cluster.protocol);
  const words = buildRerunArguments(name, flags, options);
  const part = [
    ...(options.step === undefined ? [] : ["--step", String(options.step)]),
    ...(options.full ? ["--full"] : []),
  ];
  const shownOptions = { ...options, ...(words && { command: formatShellCommand(["simulate", ...words, ...part]) }) };
  const result = await writeOutput(io, options.output, async (output) => {
    const board: string[] = [];
    const gathered = { write: (text: string) => board.push(text) };
    const isPlayed = options.play && options.format === "table" && io.stdout.isTTY && !io.stdinIsPiped;
    const printer = await createTracePrinter(system, shownOptions, isPlayed ? gathered : output, io);
    printer.line(traceHeader(cluster));
    // Only JSON is printed line by line.
    const keepsEvents = options.format !== "ndjson" && options.format !== "json";
    const last = system.simulate(cluster, (event) => printer.line(event), { keepsEvents });
    printer.line(last);
    if (isPlayed)
      await (await import("../terminal/play.ts")).playBoard(board.join(""), resolveLanguage(options.lang, io.env), io);
    return last;
  });
  const isBare = scenario === undefined && flagsToArgv(flags, options).length === 0;
  const { messages, rounds, server, phases, lang, output } = options;
  // Of an example that nobody has named, hardly anybody asks for one server.
  if (isBare && name === defaultScenario && server && !messages && !rounds && !phases) {
    io.notes.write(`zk-elect: ${noticeMessagesOf(resolveLanguage(lang, io.env)).serverOfExample(server)}\n`);
  }
  if (options.format === "table") {
    const typed = { words, lang, output };
    const shown = {
      isZooKeeper: (cluster.protocol ?? "zookeeper") === "zookeeper",
      messages: [messages, rounds, server, phases].some((asked) => asked !== undefined),
      fromFlags: isBare ? cluster : undefined,
    };
    printSimulateHints(typed, summarizeEnding(cluster.servers, result), shown, io);
  }
  return expectationExitCode(result);
}
