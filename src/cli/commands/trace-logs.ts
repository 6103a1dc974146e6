/** What `zk-elect trace` makes of logs that are open. */

import type { Io } from "../../app/files/io.ts";
import {
  type ElectionFilter,
  formatDivergences,
  formatElectionRow,
  formatElections,
  type ReplayTally,
  tallyElections,
  traceElections,
} from "../../app/logs/elections.ts";
import type { OpenLogs } from "../../app/logs/open-logs.ts";
import { loadProtocol } from "../../app/protocols/load-protocol.ts";
import { InputError } from "../../errors/input-error.ts";
import type { ElectionSummary } from "../../logs/model/election-summary.ts";
import type { Zone } from "../../logs/time/zone.ts";
import { resolveLanguage } from "../options/language.ts";
import type { Format, TraceOutputOptions } from "../options/output-options.ts";
import { isStdout } from "../options/output-options.ts";
import type { LogNotices } from "../terminal/log-notices.ts";
import { createTracePrinter } from "../terminal/trace-printer.ts";
import type { Output } from "../terminal/write-output.ts";
import { exitCode } from "../usage/report-error.ts";

/** Options of `zk-elect trace`. */
export interface TraceOptions extends Omit<TraceOutputOptions, "format"> {
  /** `document`: of a list, the same as JSON to which something can be added. */
  format: Format | "document";
  /** Whether a format was asked for. */
  asked: boolean;
  list?: true;
  all?: true;
  replay?: true;
  election?: number;
  since?: string;
  until?: string;
  config?: string;
  tz?: Zone;
}

/** Everything that printing of logs takes. */
export interface LogPrintContext {
  readonly logs: OpenLogs;
  readonly wanted: ElectionFilter;
  readonly options: TraceOptions;
  readonly output: Output;
  readonly notes: LogNotices;
  readonly io: Io;
}

/** Tells the elections that are wanted: as a trace, or as the tables of one. */
export async function printElectionTrace({
  logs,
  wanted,
  options,
  output,
  notes,
  io,
}: LogPrintContext): Promise<number> {
  const { words } = notes;
  const { format } = options;
  if (format === "document") throw new Error("a trace is no document");
  const printer = await createTracePrinter(await loadProtocol(), { ...options, format }, output, io);
  const { shown, elections, divergences } = await traceElections(
    logs,
    options.all ? "all" : wanted,
    (line) => printer.line(line),
    (found, all) => checkFound(found, all, options),
    // Only lines can be told one by one; a picture or a table needs them all.
    format === "ndjson" ? () => output.flush() : undefined,
  );
  if (elections === 0) notes.note(words.noElection);
  else if (shown < elections && wanted === null) notes.note(words.picked(shown, elections));
  notes.end();
  if (divergences > 0) notes.note(words.diverged(divergences));
  return exitCode.done;
}

/** Lists them, a line each. */
export async function printElectionList({
  logs,
  wanted,
  options,
  output,
  notes,
  io,
}: LogPrintContext): Promise<number> {
  const language = resolveLanguage(options.lang, io.env);
  const format = options.format === "markdown" || options.format === "csv" ? options.format : dataFormat(options);
  // Into a file or a pipe each election is one line, however long.
  const width = isStdout(options.output) && io.stdout.isTTY ? io.stdout.columns : undefined;
  let told = 0;
  const tally = await tallied(logs, wanted, options, (election) => {
    if (format) return;
    output.write(formatElectionRow(election, told++ === 0, language, width));
    output.flush();
  });
  const isNone = tally.elections.length === 0;
  // The names of columns alone would be a row to whoever counts lines.
  if (told === 0 && (format || !isNone)) output.write(formatElections(tally, language, format, width));
  notes.end();
  if (isNone) notes.note(notes.words.noElection);
  return exitCode.done;
}

/** Holds them against the protocol. */
export async function printReplay({ logs, wanted, options, output, notes, io }: LogPrintContext): Promise<number> {
  const tally = await tallied(logs, wanted, options);
  notes.end();
  output.write(formatDivergences(tally, resolveLanguage(options.lang, io.env), dataFormat(options)));
  return tally.divergences.length === 0 ? exitCode.done : exitCode.negative;
}

/** Undefined where it is told in words. */
function dataFormat({ asked, format }: TraceOptions): "json" | "document" | undefined {
  if (!asked || format === "table") return undefined;
  return format === "document" ? format : "json";
}

async function tallied(
  logs: OpenLogs,
  wanted: ElectionFilter,
  options: TraceOptions,
  told?: (election: ElectionSummary) => void,
): Promise<ReplayTally> {
  const tally = await tallyElections(logs, wanted, told);
  checkFound(tally.elections.length, tally.all, options);
  return tally;
}

/** @throws InputError where elections were asked for that are not there */
function checkFound(found: number, all: number, { election, since, until }: TraceOptions): void {
  if (found > 0) return;
  if (election !== undefined) throw new InputError([{ path: "--election", fault: ["noElection", election, all] }]);
  const path = since === undefined ? "--until" : "--since";
  if (since !== undefined || until !== undefined) throw new InputError([{ path, fault: ["noElectionThen", all] }]);
}
