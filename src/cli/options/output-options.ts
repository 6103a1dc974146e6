import { Chalk } from "chalk";
import { type Command, Option } from "commander";
import type { Io } from "../../app/files/io.ts";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { InputError } from "../../errors/input-error.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import { quote } from "../../errors/quote.ts";
import { tableMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import { pictureFormats } from "../../render/picture/picture.ts";
import type { Style } from "../../render/style.ts";
import { normalizeSidList, toAsciiPunctuation } from "../../scenario/flags/parse-flags.ts";
import { resolveFormatName } from "./format.ts";
import { langOption } from "./language.ts";

export const traceOutputFormats = ["table", "markdown", "csv", "ndjson", "json", ...pictureFormats, "html"] as const;
export type Format = (typeof traceOutputFormats)[number];

/** Options of every command that shows a story. */
export interface TraceOutputOptions {
  format: Format;
  output?: string;
  ascii?: true;
  color: boolean;
  lang?: Language;
  rounds?: { from: number; to: number };
  server?: number[];
  phases?: true;
  /** Tables with every message, in place of the board. */
  messages?: true;
  /** Every step of a long story. */
  full?: true;
  step?: number;
}

/**
 * Adds them to a command, and `--json`, short for one of the formats; of several, the last one counts.
 *
 * @param formats all that the command has
 */
export function addTraceOutputOptions(
  command: Command,
  json: Format,
  byDefault: Format = "table",
  formats: readonly string[] = traceOutputFormats,
): Command {
  return command
    .option("--json")
    .on("option:json", () => command.setOptionValue("format", json))
    .addOption(new Option("-f, --format <format>").choices(formats).argParser(formatParser(formats)).default(byDefault))
    .option("--messages")
    .addOption(new Option("--step <number>").argParser(parseStep))
    .option("--full")
    .addOption(new Option("--rounds <n-m>").argParser(roundsParser("rounds")))
    .addOption(new Option("--server <sids>").argParser(parseSids))
    .option("--phases")
    .option("--ascii")
    .addOption(outputOption())
    .addOption(langOption())
    .option("--no-color");
}

/** Options of every command that prints a text. */
export interface TextOptions<Format extends string> {
  format: Format;
  output?: string;
  ascii?: true;
  color: boolean;
  lang?: Language;
}

/**
 * Adds them to a command, and `--json`, short for one of the formats; of several, the last one counts. Every command knows
 * `document`, which is JSON with a `type` and a `version`; where it is not among the formats, `json` has these, too.
 *
 * @param formats the first is the default
 */
export function addTextOptions(command: Command, formats: readonly [string, ...string[]]): Command {
  const all = [...new Set([...formats, "document"])];
  return command
    .option("--json")
    .on("option:json", () => command.setOptionValue("format", "json"))
    .addOption(
      new Option("-f, --format <format>")
        .choices(all)
        .argParser((text: string) => {
          const format = formatParser(all)(text);
          return formats.includes(format) ? format : "json";
        })
        .default(formats[0]),
    )
    .option("--ascii")
    .addOption(outputOption())
    .addOption(langOption())
    .option("--no-color");
}

/** `--output`, for every command. */
export function outputOption(): Option {
  return new Option("-o, --output <file>").argParser((file: string) => {
    if (file.trim() === "") throw optionValueError("output", ["fileName"], file);
    return file;
  });
}

/** The error of an option's value. */
export function optionValueError(option: string, expected: MessagePart, found: string): InputError {
  return new InputError([{ path: `--${option}`, fault: ["expected", expected, ["written", quote(found)]] }]);
}

/** Reads the value of `--format`, which is one of these. */
export function formatParser<T extends string>(known: readonly T[]): (text: string) => T {
  return (text) => {
    const format = resolveFormatName(text, known);
    if (format) return format;
    const isPicture = /^(?:png|jpe?g|gif|webp)$/i.test(text) && resolveFormatName("svg", known) !== undefined;
    if (isPicture) throw new InputError([{ path: "--format", fault: ["pixels", text] }]);
    throw new InputError([{ path: "--format", fault: unknownNameErrorCode("format", text, known) }]);
  };
}

/** Reads `2` or `1-3`, the value of that option. */
export function roundsParser(option: string): (text: string) => { from: number; to: number } {
  return (text) => {
    const [, from, to] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(toAsciiPunctuation(text)) ?? [];
    const range = { from: Number(from), to: Number(to ?? from) };
    if (range.from >= 1 && range.from <= range.to) return range;
    throw optionValueError(option, ["rounds"], text);
  };
}

export function parseStep(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw optionValueError("step", ["integer", 1, 999_999_999], text);
}

export function parseSids(text: string): number[] {
  const plain = normalizeSidList(text);
  const sids = /^\d{1,16}(,\d{1,16})*$/.test(plain) ? plain.split(",").map(Number) : [];
  if (sids.length > 0 && sids.every(Number.isSafeInteger)) return sids;
  throw optionValueError("server", ["sids", "1,4"], text);
}

const pipeWidth = 80;

/** Returns the output style. It adapts to a terminal, and is fixed for a pipe or a file. */
export function resolveStyle(
  options: Pick<TraceOutputOptions, "ascii" | "color" | "output">,
  { io, language }: { readonly io: Io; readonly language: Language },
): Style {
  const stdout = isStdout(options.output);
  const terminal = io.stdout.isTTY && stdout;
  return {
    messages: tableMessagesOf(language),
    width: terminal ? Math.max(io.stdout.columns ?? pipeWidth, 40) : pipeWidth,
    ascii: options.ascii === true || (terminal && !speaksUnicode(io.env)),
    chalk: new Chalk({ level: colorLevel(options.color && stdout, terminal, io.env) }),
  };
}

/** A terminal whose locale names another character set than UTF-8 asks for ASCII. */
function speaksUnicode(env: Io["env"]): boolean {
  const locale = env["LC_ALL"] || env["LC_CTYPE"] || env["LANG"];
  return env["TERM"] !== "dumb" && (!locale || /utf-?8/i.test(locale));
}

function colorLevel(wanted: boolean, terminal: boolean, env: Io["env"]): 0 | 1 {
  if (!wanted) return 0;
  const forced = env["FORCE_COLOR"];
  if (forced !== undefined) return forced === "0" || forced === "false" ? 0 : 1;
  if (env["NO_COLOR"]) return 0;
  return terminal && env["TERM"] !== "dumb" ? 1 : 0;
}

/** Returns whether output goes to standard output: `--output` is absent or `-`. */
export function isStdout(file: string | undefined): file is undefined | "-" {
  return file === undefined || file === "-";
}
