import { Command } from "commander";
import { InputError } from "../../core/errors/input-error.ts";
import type { Zone } from "../../real-ensembles/logs/time/time-zone.ts";
import type { ReplayCounters } from "../../real-ensembles/replay/counters.ts";
import { formatElectionRow, formatElections } from "../../real-ensembles/replay/election-list.ts";
import {
  checkElectionsFound,
  createElectionFilter,
  type ElectionSelection,
  formatDivergences,
  type OpenLogs,
  tallyElections,
  traceElections,
} from "../../real-ensembles/replay/elections.ts";
import type { ElectionFilter } from "../../real-ensembles/replay/select-elections.ts";
import type { ElectionCount } from "../../teaching/html-export/page-data.ts";
import { ClosedPipeError } from "../../wiring/io.ts";
import { mountLogArchives, openLogFiles } from "../../wiring/logs/open-log-files.ts";
import { loadProtocol } from "../../wiring/protocols/load-protocol.ts";
import type { CommandContext, CommandDefinition } from "../context.ts";
import type { TraceOutputOptions } from "../options/output-options.ts";
import { addTraceOutputOptions, electionOption, isStdout } from "../options/output-options.ts";
import { type AsTyped, parseServerOptions } from "../options/server-options.ts";
import { parseTimeOption, zoneOption } from "../options/time-options.ts";
import { formatStandaloneNotice, LogNotices, withLogNotices } from "../terminal/print-log-warnings.ts";
import { exitCode } from "../terminal/report-error.ts";
import { createTracePrinter, printWhileRead } from "../terminal/trace-printer.ts";
import { type Output, writeOutput } from "../terminal/write-output.ts";
import { noticeMessagesOf } from "../translations.ts";

interface TraceOptions extends TraceOutputOptions {
  isFormatExplicit: boolean;
  list?: true;
  all?: true;
  replay?: true;
  election?: number;
  since?: string;
  until?: string;
  config?: string;
  tz?: Zone;
}

export const traceCommand: CommandDefinition<readonly string[], AsTyped<TraceOptions>> = {
  define: () => {
    const command = new Command("trace")
      .argument("[logs...]")
      .option("--list")
      .addOption(electionOption())
      .option("--since <time>")
      .option("--until <time>")
      .option("--all")
      .option("--replay")
      .option("--config <file>")
      .addOption(zoneOption());
    return addTraceOutputOptions(command, "ndjson", "ndjson");
  },
  // Logs on standard input keep the line-by-line format on a terminal, because the input may never end, as with
  // `tail -f`.
  defaultFormat: (args, { output, replay }, { io }) =>
    !replay && io.stdout.isTTY && isStdout(output) && args.length > 0 && !args.includes("-") ? "table" : "ndjson",
  run,
};

async function run(
  args: readonly string[],
  typed: AsTyped<TraceOptions>,
  context: CommandContext,
  command: Command,
): Promise<number> {
  const { io } = context;
  if (args.length === 0 && !io.stdinIsPiped) throw new InputError([{ fault: ["noLogs"] }]);
  const isFormatExplicit = command.getOptionValueSource("format") !== "default";
  const options = parseServerOptions<TraceOptions>(typed, [], context.notify);
  return traceLogs(args.length === 0 ? ["-"] : args, { ...options, isFormatExplicit }, context);
}

async function traceLogs(args: readonly string[], options: TraceOptions, context: CommandContext): Promise<number> {
  const { election, all, tz = 0 } = options;
  const selection = {
    election,
    all,
    since: parseTimeOption("since", options.since, tz),
    until: parseTimeOption("until", options.until, tz),
  };
  const io = await mountLogArchives(args, options.config, withLogNotices(context));
  const notices = new LogNotices(context);
  const { logs, hasUnreadableFiles } = await openLogFiles(
    args,
    { ...options, command: "trace" },
    { ...context, io },
    notices,
  );
  if (logs.standaloneRecords.length > 0) {
    notices.printError(formatStandaloneNotice(logs.standaloneRecords, context.language));
    return hasUnreadableFiles ? exitCode.badInput : exitCode.negative;
  }
  if (logs.logged.size === 0) return exitCode.badInput;
  const print = choosePrinter(options);
  const wanted = createElectionFilter(selection, tz);
  const isText = (options.list || options.replay) && !options.isFormatExplicit;
  const code = await writeOutput(
    io,
    isText ? { ...options, format: "text" } : options,
    (output) => print({ logs, selection, wanted, options, output, notices }, context),
    () => notices.progress.end(),
  ).catch((error) => {
    if (error instanceof ClosedPipeError) return exitCode.done;
    throw error;
  });
  const showsHint =
    io.stdout.isTTY && isStdout(options.output) && !options.isFormatExplicit && !options.list && !options.replay;
  if (showsHint) io.notes.write(noticeMessagesOf(context.language).afterTrace(io.program));
  return hasUnreadableFiles ? exitCode.badInput : code;
}

function choosePrinter({ replay, list }: TraceOptions) {
  if (replay) return printReplay;
  return list ? printElectionList : printElectionTrace;
}

interface PrintJob {
  readonly logs: OpenLogs;
  readonly wanted: ElectionFilter;
  readonly options: TraceOptions;
  readonly output: Output;
  readonly notices: LogNotices;
  readonly selection: ElectionSelection;
}

async function printElectionTrace(
  { logs, selection, wanted, options, output, notices }: PrintJob,
  context: CommandContext,
): Promise<number> {
  const { messages } = notices;
  // Logs have no steps. The election table refuses `--step`; the message tables ignore it, after a note.
  const { step, ...withoutStep } = options;
  const showsMessages = options.messages || options.rounds || options.server || options.phases;
  const shownOptions = showsMessages ? withoutStep : options;
  let count: ElectionCount | undefined;
  const printer = await createTracePrinter(await loadProtocol(), shownOptions, output, context, () => ({
    elections: count,
  }));
  const { shown, elections, divergences, outdated, refusing } = await traceElections(
    logs,
    options.all ? "all" : wanted,
    printWhileRead(printer, output),
    (found, total) => {
      checkElectionsFound(found, total, selection, "--");
      count = { shown: found, total };
    },
    // Other formats are not usable until the trace is complete.
    options.format === "ndjson" ? () => output.flush() : undefined,
  );
  if (elections === 0) notices.note(messages.noElection);
  else if (shown < elections && wanted === null) notices.note(messages.picked(shown, elections));
  if (outdated) notices.notify({ kind: "outdated-leader", ...outdated });
  if (refusing.length > 0) notices.notify({ kind: "refusing", sids: refusing });
  notices.end();
  if (divergences > 0) notices.note(messages.diverged(divergences));
  return exitCode.done;
}

async function printElectionList(job: PrintJob, { io, language }: CommandContext): Promise<number> {
  const { options, output, notices } = job;
  const format = options.format === "markdown" || options.format === "csv" ? options.format : dataFormat(options);
  // Wrap the rows only on a terminal. In a file or a pipe, each election is one line, however long.
  const width = isStdout(options.output) && io.stdout.isTTY ? io.stdout.columns : undefined;
  let printed = 0;
  const tally = await tallySelected(job, (election) => {
    if (format) return;
    output.write(formatElectionRow(election, printed++ === 0, language, width));
    output.flush();
    output.stopIfClosed();
  });
  const isNone = tally.elections.length === 0;
  // An empty plain-text list gets no heading, because a script may count the lines.
  if (printed === 0 && (format || !isNone)) output.write(formatElections(tally, language, format, width));
  notices.end();
  if (isNone) notices.note(notices.messages.noElection);
  return exitCode.done;
}

async function printReplay(job: PrintJob, { language }: CommandContext): Promise<number> {
  const { options, output, notices } = job;
  const tally = await tallySelected(job);
  notices.end();
  output.write(formatDivergences(tally, language, dataFormat(options) ? "json" : "text"));
  if (tally.divergences.length > 0) return exitCode.negative;
  return tally.skipped.length > 0 ? exitCode.undecided : exitCode.done;
}

/** Returns the JSON format that was asked for, or undefined for text. */
function dataFormat({ isFormatExplicit, format }: TraceOptions): "json" | "document" | undefined {
  if (!isFormatExplicit || format === "table") return undefined;
  return format === "document" ? format : "json";
}

async function tallySelected(
  { logs, selection, wanted }: PrintJob,
  onElection?: Parameters<typeof tallyElections>[2],
): Promise<ReplayCounters> {
  const tally = await tallyElections(logs, wanted, onElection);
  checkElectionsFound(tally.elections.length, tally.all, selection, "--");
  return tally;
}
