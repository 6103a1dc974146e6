import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import { defaultScenario, inputNamed, loadCluster } from "../../app/input/load-scenario.ts";
import { argumentsAgain } from "../../app/input/rerun-command.ts";
import { systemOf } from "../../app/protocols/load-protocol.ts";
import { hintsOf } from "../../locales/index.ts";
import { argumentsOf } from "../../scenario/flags/to-argv.ts";
import { traceHeader } from "../../simulation/header.ts";
import { shellCommand } from "../../text/shell-quote.ts";
import { languageFor } from "../options/language.ts";
import { type ShowOptions, withShowOptions } from "../options/output-options.ts";
import { type ProtocolOptions, withProtocolOptions } from "../options/protocol-options.ts";
import { flagsOf, type ScenarioOptions, withScenarioFlags } from "../options/scenario-options.ts";
import { endingOf, hintAfterSimulate } from "../terminal/next-commands.ts";
import { printerOf, verdict } from "../terminal/trace-printer.ts";
import { writing } from "../terminal/write-output.ts";

/** `zk-elect simulate [scenario]`: what happens, as tables or as a trace. */
export function simulateCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("simulate").argument("[scenario]").option("--play");
  return withShowOptions(withProtocolOptions(withScenarioFlags(command)), "ndjson").action(
    async (scenario: string | undefined, options: SimulateOptions) => {
      done(await run(scenario, options, io));
    },
  );
}

type SimulateOptions = ShowOptions & ScenarioOptions & ProtocolOptions & { play?: true };

async function run(scenario: string | undefined, options: SimulateOptions, io: Io): Promise<number> {
  const flags = flagsOf(options);
  const name = await inputNamed(scenario, flags, options, io);
  const cluster = await loadCluster(name, flags, io, options);
  const system = await systemOf(cluster.protocol);
  const words = argumentsAgain(name, flags, options);
  const part = [
    ...(options.step === undefined ? [] : ["--step", String(options.step)]),
    ...(options.full ? ["--full"] : []),
  ];
  const shownOptions = { ...options, ...(words && { command: shellCommand(["simulate", ...words, ...part]) }) };
  const result = await writing(io, options.output, async (output) => {
    const board: string[] = [];
    const gathered = { write: (text: string) => board.push(text) };
    const isPlayed = options.play && options.format === "table" && io.stdout.isTTY && !io.stdinIsPiped;
    const printer = await printerOf(system, shownOptions, isPlayed ? gathered : output, io);
    printer.line(traceHeader(cluster));
    // Only JSON is printed line by line.
    const keepsEvents = options.format !== "ndjson" && options.format !== "json";
    const last = system.simulate(cluster, (event) => printer.line(event), { keepsEvents });
    printer.line(last);
    if (isPlayed)
      await (await import("../terminal/play.ts")).play(board.join(""), languageFor(options.lang, io.env), io);
    return last;
  });
  const isBare = scenario === undefined && argumentsOf(flags, options).length === 0;
  const { messages, rounds, server, phases, lang, output } = options;
  // Of an example that nobody has named, hardly anybody asks for one server.
  if (isBare && name === defaultScenario && server && !messages && !rounds && !phases) {
    io.notes.write(`zk-elect: ${hintsOf(languageFor(lang, io.env)).serverOfExample(server)}\n`);
  }
  if (options.format === "table") {
    const typed = { words, lang, output };
    const shown = {
      isZooKeeper: (cluster.protocol ?? "zookeeper") === "zookeeper",
      messages: [messages, rounds, server, phases].some((asked) => asked !== undefined),
      fromFlags: isBare ? cluster : undefined,
    };
    hintAfterSimulate(typed, endingOf(cluster.servers, result), shown, io);
  }
  return verdict(result);
}
