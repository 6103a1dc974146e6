import { Command, Option } from "commander";
import type { Io } from "../../app/files/io.ts";
import type { ElectionFilter } from "../../app/logs/elections.ts";
import { formatStandaloneNotice, mountLogArchives, openLogFiles } from "../../app/logs/open-log-files.ts";
import { InputError, type LocatedError } from "../../errors/input-error.ts";
import { noticeMessagesOf } from "../../locales/index.ts";
import { isBefore } from "../../logs/time/time-argument.ts";
import { resolveLanguage } from "../options/language.ts";
import { addTraceOutputOptions, isStdout, optionValueError, traceOutputFormats } from "../options/output-options.ts";
import { parseTimeOption, zoneOption } from "../options/time-options.ts";
import { type Output, writeOutput } from "../terminal/write-output.ts";
import { exitCode } from "../usage/report-error.ts";
import { printElectionList, printElectionTrace, printReplay, type TraceOptions } from "./trace-logs.ts";

/** `zk-elect trace LOG…`: a trace of the elections in logs of real servers. */
export function traceCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("trace")
    .argument("[logs...]")
    .option("--list")
    .addOption(new Option("--election <number>").argParser(parseNumber))
    .option("--since <time>")
    .option("--until <time>")
    .option("--all")
    .option("--replay")
    .option("--config <file>")
    .addOption(zoneOption());
  return addTraceOutputOptions(command, "ndjson", "ndjson", [...traceOutputFormats, "document"]).action(
    async (args: string[], options: TraceOptions) => {
      if (args.length === 0 && !io.stdinIsPiped) throw new InputError([{ fault: ["noLogs"] }]);
      const asked = command.getOptionValueSource("format") !== "default";
      // Who looks at files wants to see the election; what comes in a pipe may not end.
      const isShown = !asked && io.stdout.isTTY && isStdout(options.output) && args.length > 0 && !args.includes("-");
      const format = isShown ? "table" : options.format;
      done(await run(args.length === 0 ? ["-"] : args, { ...options, format, asked }, io));
    },
  );
}

async function run(args: readonly string[], options: TraceOptions, given: Io): Promise<number> {
  const wanted = wantedOf(options);
  checkTogether(options);
  const io = await mountLogArchives(args, options, given);
  const { logs, notes, isRefused } = await openLogFiles(args, options, "trace", io);
  if (logs.alone.length > 0) {
    notes.refuse(formatStandaloneNotice(logs, notes));
    return isRefused ? exitCode.badInput : exitCode.negative;
  }
  if (logs.logged.size === 0) return exitCode.badInput;
  const read = (output: Output) => {
    const reading = { logs, wanted, options, output, notes, io };
    if (options.replay) return printReplay(reading);
    return options.list ? printElectionList(reading) : printElectionTrace(reading);
  };
  const code = await writeOutput(io, options.output, read, () => notes.progress.end());
  const isBare = io.stdout.isTTY && isStdout(options.output) && !options.asked && !options.list && !options.replay;
  if (isBare) io.notes.write(noticeMessagesOf(resolveLanguage(options.lang, io.env)).afterTrace);
  return isRefused ? exitCode.badInput : code;
}

/** Of options that each ask for something else, one would have to be passed over. */
function checkTogether({
  list: isList,
  replay: isReplay,
  all,
  election,
  since,
  until,
  format,
  asked,
}: TraceOptions): void {
  const against = (option: string, others: Record<string, unknown>) =>
    Object.entries(others).flatMap(([path, value]): LocatedError[] =>
      value === undefined || value === false ? [] : [{ path, fault: ["goesNotWith", option] }],
    );
  const isData = !asked || format === "ndjson" || format === "json" || format === "document";
  const isListed = isData || format === "table" || format === "markdown" || format === "csv";
  const isAlone = format === "document" && !isList && !isReplay;
  const faults = [
    ...(isAlone ? [{ path: "--format document", fault: ["goesOnlyWith", "--list"] } satisfies LocatedError] : []),
    ...(isList ? against("--list", { "--replay": isReplay, "--format": !isListed }) : []),
    ...(isReplay ? against("--replay", { "--format": !isData }) : []),
    ...(all ? against("--all", { "--election": election, "--since": since, "--until": until }) : []),
    ...(election === undefined ? [] : against("--election", { "--since": since, "--until": until })),
  ];
  if (faults.length > 0) throw new InputError(faults);
}

/** Which elections the options ask for; null for the last ones. */
function wantedOf({ election, since, until, all, tz = 0 }: TraceOptions): ElectionFilter {
  const from = parseTimeOption("since", since, tz);
  const to = parseTimeOption("until", until, tz);
  if (election === undefined && !from && !to) return all ? () => true : null;
  return ({ number, start, end }) => {
    if (election !== undefined && number !== election) return false;
    if (from && end && isBefore(end.ms, from, tz)) return false;
    return !to || isBefore(start.ms, to, tz);
  };
}

function parseNumber(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw optionValueError("election", ["electionNumber"], text);
}
