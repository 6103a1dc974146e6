import { Command, Option } from "commander";
import { InputError, type LocatedError } from "../../core/errors/input-error.ts";
import { parseDuration } from "../../core/text/durations.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import type { StatusDocument } from "../../real-ensembles/status/json-types.ts";
import {
  describeObstacle,
  describeSkippedServers,
  renderChanges,
  renderStatus,
} from "../../real-ensembles/status/report.ts";
import {
  formatStatusScenario,
  queryStatus,
  type StatusInput,
  type StatusResult,
  watchStatus,
} from "../../real-ensembles/status/status.ts";
import { statusMessagesOf } from "../../real-ensembles/status/translations.ts";
import { findReasonNotToWait } from "../../real-ensembles/status/waiting.ts";
import { parseServerNames, type ServerName } from "../../real-ensembles/status/without.ts";
import { type ConnectionOptions, openStatusInput } from "../../wiring/status.ts";
import type { CommandContext, CommandDefinition } from "../context.ts";
import { addTextOptions, isStdout, optionValueError, type TextOptions } from "../options/output-options.ts";
import { formatLocatedError } from "../terminal/print-warnings.ts";
import { exitCode, verdictCode } from "../terminal/report-error.ts";
import { resolveStyle } from "../terminal/resolve-style.ts";
import { mayBeRecoded, writeOutput } from "../terminal/write-output.ts";

const formats = ["text", "json", "yaml"] as const;

interface Options extends TextOptions<(typeof formats)[number]>, ConnectionOptions {
  watch?: string | true;
  without?: ServerName[];
  /** In seconds. */
  wait?: number;
}

export const statusCommand: CommandDefinition<readonly string[], Options> = {
  define: () => {
    const command = new Command("status")
      .argument("[servers...]")
      .addOption(new Option("--without <servers>").argParser(addServerNames))
      .addOption(new Option("--wait <seconds>").argParser(parseWait))
      .addOption(new Option("--timeout <ms>").argParser(parseTimeout).default(2000))
      .option("--watch [seconds]")
      .option("--tls")
      .option("--ca <file>")
      .option("--cert <file>")
      .option("--key <file>");
    return addTextOptions(command, formats);
  },
  run,
};

const maxTimeoutMs = 600_000;

function parseTimeout(text: string): number {
  const ms = parseDuration(text);
  if (ms && Number.isInteger(ms) && ms <= maxTimeoutMs) return ms;
  throw optionValueError("timeout", ["milliseconds", 1, maxTimeoutMs], text);
}

/** A repeated `--without` adds servers. To answer only for the last ones could cause an outage. */
function addServerNames(text: string, earlier: ServerName[] = []): ServerName[] {
  return [...earlier, ...parseServerNames(text)];
}

const maxWaitSeconds = 86_400;
const waitIntervalMs = 1000;

function parseWait(text: string): number {
  const ms = parseDuration(text, 1000);
  if (ms !== undefined && ms <= maxWaitSeconds * 1000) return ms / 1000;
  throw optionValueError("wait", ["seconds", 0, maxWaitSeconds], text);
}

/** A value such as `zk1:2181` is no interval, but the first server. */
function parseWatch(value: string | true): { readonly intervalMs: number; readonly servers: readonly string[] } {
  if (value === true) return { intervalMs: 1000, servers: [] };
  const ms = parseDuration(value, 1000);
  if (ms === undefined && !/^-?\d*\.?\d+[a-z]{0,3}$/.test(value)) return { intervalMs: 1000, servers: [value] };
  if (ms && ms >= 100 && ms <= 3_600_000) return { intervalMs: Math.round(ms), servers: [] };
  throw optionValueError("watch", ["seconds", 0.1, 3600], value);
}

async function run(servers: readonly string[], options: Options, context: CommandContext): Promise<number> {
  const { io } = context;
  const warn = (problem: LocatedError) =>
    io.notes.write(`zk-elect: ${formatLocatedError(problem, context.language, io.program)}\n`);
  if (options.watch !== undefined) {
    const watch = parseWatch(options.watch);
    if (options.format === "yaml") throw new InputError([{ fault: ["notWithWatch", "--format yaml"] }]);
    if (!isStdout(options.output)) throw new InputError([{ fault: ["notWithWatch", "--output"] }]);
    const input = await openStatusInput([...watch.servers, ...servers], options, io, warn);
    return printChanges(input, watch.intervalMs, options, context);
  }
  const result = await queryUntilDone(await openStatusInput(servers, options, io, warn), options, context);
  const { status } = result;
  await noteBuiltinScenarios(status, context);
  // The other formats go to a program, which would silently leave these servers out.
  if (options.format !== "text") {
    for (const note of describeSkippedServers(status, statusMessagesOf(context.language)))
      io.notes.write(`zk-elect: ${note}\n`);
  }
  if (options.format === "yaml") return printScenario(result, options, context);
  const text =
    options.format === "json"
      ? `${JSON.stringify(status, undefined, 2)}\n`
      : renderStatus(status, resolveStyle(options, context));
  await writeOutput(io, options, (output) => output.write(text));
  return exitCodeOf(status);
}

/** A host may have the name of a scenario, so only a failed lookup shows that the user meant the scenario. */
async function noteBuiltinScenarios({ servers }: StatusDocument, { io, language }: CommandContext): Promise<void> {
  const unknown = servers.filter(({ error }) => error?.detail === "ENOTFOUND" || error?.detail === "EAI_AGAIN");
  if (unknown.length === 0) return;
  const { builtinDescription } = await import("../../core/importers/builtin-scenarios.ts");
  for (const { address } of unknown) {
    const host = address.replace(/:\d+$/, "");
    if (!builtinDescription(host)) continue;
    const command = formatShellCommand(["simulate", host], io.isWindows, io.program);
    io.notes.write(`zk-elect: ${statusMessagesOf(language).isScenario(host, command)}\n`);
  }
}

function exitCodeOf({ verdict, without, notes }: StatusDocument): number {
  if (!without) return verdictCode[verdict];
  // After a stop, a server that lacks znodes could lead, and pass its data on.
  if (notes.some(({ kind }) => kind === "znodes-differ")) return exitCode.negative;
  if (without.keepsServing === null) return exitCode.undecided;
  return without.keepsServing ? exitCode.done : exitCode.negative;
}

/** Asks until the exit code would be 0, waiting cannot help, or the time of `--wait` is up. Returns the last result. */
async function queryUntilDone(
  input: StatusInput,
  { without, wait = 0 }: Options,
  { io, language }: CommandContext,
): Promise<StatusResult> {
  const messages = statusMessagesOf(language, io.program);
  const endMs = io.elapsedMs() + wait * 1000;
  let shown: string | undefined;
  while (true) {
    const result = await queryStatus(input, without);
    const leftMs = endMs - io.elapsedMs();
    if (leftMs <= 0 || exitCodeOf(result.status) === exitCode.done) return result;
    const reason = findReasonNotToWait(result.status, result.view);
    if (reason) {
      io.notes.write(`zk-elect: ${messages.notWaiting[reason]}\n`);
      return result;
    }
    const obstacle = describeObstacle(result.status, messages);
    if (obstacle !== shown) io.notes.write(`zk-elect: ${messages.waiting(Math.ceil(leftMs / 1000), obstacle)}\n`);
    shown = obstacle;
    await input.network.sleep(Math.min(waitIntervalMs, leftMs));
  }
}

async function printScenario(
  result: StatusResult,
  options: Options,
  { io, language }: CommandContext,
): Promise<number> {
  const { verdict } = result.status;
  const scenario = formatStatusScenario(result, language);
  if (!scenario) {
    io.stderr.write(`zk-elect: ${statusMessagesOf(language).yaml.impossible}\n`);
    return verdict === "problems" ? exitCode.negative : exitCode.undecided;
  }
  // The YAML has these as comments, which nobody sees if it is piped to another command.
  for (const caveat of scenario.caveats) io.notes.write(`zk-elect: ${caveat}\n`);
  // Nobody could read Chinese comments as escapes.
  const { yaml } = (mayBeRecoded(io, options.output) && formatStatusScenario(result, "en")) || scenario;
  await writeOutput(io, options, (output) => output.write(yaml));
  return verdictCode[verdict];
}

async function printChanges(
  input: StatusInput,
  intervalMs: number,
  options: Options,
  context: CommandContext,
): Promise<number> {
  const { io, language } = context;
  const style = resolveStyle(options, context);
  await writeOutput(io, options, async (output) => {
    for await (const status of watchStatus(input, intervalMs, io)) {
      const isFirst = status.changes?.length === 0;
      if (options.format === "json") output.write(`${JSON.stringify(status)}\n`);
      else output.write(isFirst ? `${renderStatus(status, style)}\n` : renderChanges(status, style));
      output.flush();
      output.stopIfClosed();
      if (isFirst) await noteBuiltinScenarios(status, context);
      if (isFirst && io.stderr.isTTY) io.notes.write(`${statusMessagesOf(language).watching(intervalMs)}\n`);
    }
  });
  return exitCode.done;
}
