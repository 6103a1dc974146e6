import { CommanderError } from "commander";
import type { ErrorCode } from "../../core/errors/error-codes.ts";
import { InputError, type LocatedError, maskFault, summarizeErrors } from "../../core/errors/input-error.ts";
import type { Language } from "../../core/messages/languages.ts";
import { systemErrorReason } from "../../real-ensembles/files/file-errors.ts";
import { ClosedPipeError, type Io } from "../../wiring/io.ts";
import { formatLocatedError } from "./print-warnings.ts";

/** The documented exit codes. Scripts depend on them, so they must not change. */
export const exitCode = { done: 0, negative: 1, badInput: 2, bug: 3, undecided: 4 } as const;

export const verdictCode = { healthy: exitCode.done, problems: exitCode.negative, undecided: exitCode.undecided };

export function reportError(error: unknown, io: Io, language: Language): number {
  if (error instanceof ClosedPipeError) return exitCode.done;
  const print = ({ fault, ...place }: LocatedError) => {
    const message = formatLocatedError({ ...place, fault: maskFault(fault) }, language, io.program);
    io.stderr.write(`zk-elect: ${message}\n`);
  };
  const faults = faultsOf(error);
  if (faults) {
    for (const fault of summarizeErrors(faults)) print(fault);
    for (const [file, encoding] of io.guessedEncodings) {
      if (faults.some((fault) => fault.file === file)) print({ file, fault: ["guessedEncoding", encoding] });
    }
    return faults.length > 0 ? exitCode.badInput : exitCode.done;
  }
  const text = error instanceof Error ? error.message : String(error);
  print({ fault: ["internalError", text.replace(/\s+/g, " ")] });
  if (io.env["ZK_ELECT_DEBUG"] === "1" && error instanceof Error) io.stderr.write(`${error.stack}\n`);
  return exitCode.bug;
}

/** Returns the problems that the user can fix, or undefined if the error is a bug. */
function faultsOf(error: unknown): readonly LocatedError[] | undefined {
  if (error instanceof InputError) return error.faults;
  const reason = systemErrorReason(error);
  const faults: ErrorCode[] | undefined = reason ? [["cannotWrite", reason]] : translateCommanderError(error);
  return faults?.map((fault) => ({ fault }));
}

/** Matches the "Did you mean …?" suffix of Commander's error messages. */
const suggestion = String.raw`(?:\n\(Did you mean (?:one of )?(?<near>.*)\?\))?`;

interface MessageParts {
  name?: string;
  near?: string;
  expected?: string;
  found?: string;
}

/**
 * Maps Commander's common error codes to zk-elect errors. `pattern` extracts details such as the option's name, which
 * Commander gives only in its message.
 */
const errors: Record<string, { pattern: RegExp; fault: (named: MessageParts) => ErrorCode }> = {
  "commander.unknownOption": {
    pattern: new RegExp(`'(?<name>.*)'${suggestion}$`, "s"),
    fault: ({ name, near }) =>
      near ? ["unknownNear", "option", quoted(name), splitSuggestions(near)] : ["unknown", "option", quoted(name)],
  },
  "commander.unknownCommand": {
    pattern: new RegExp(`'(?<name>.*)'${suggestion}$`, "s"),
    fault: ({ name, near }) =>
      near ? ["unknownNear", "command", quoted(name), splitSuggestions(near)] : ["noCommand", quoted(name)],
  },
  "commander.missingArgument": { pattern: /'(?<name>.*)'$/s, fault: ({ name }) => ["noArgument", quoted(name)] },
  "commander.optionMissingArgument": {
    pattern: /'(?<name>.*)' argument missing$/s,
    fault: ({ name }) => ["noOptionArgument", quoted(name)],
  },
  "commander.excessArguments": {
    pattern: /'(?<name>[^']*)'\. Expected (?<expected>\d+) arguments? but got (?<found>\d+):/,
    fault: ({ name, expected, found }) => ["tooManyArguments", quoted(name), Number(expected), Number(found)],
  },
};

/**
 * Converts a Commander error to error codes. Returns an empty list if Commander only printed the help or the version,
 * and undefined if the error is not from Commander.
 */
function translateCommanderError(error: unknown): ErrorCode[] | undefined {
  if (!(error instanceof CommanderError)) return undefined;
  if (error.exitCode === 0) return [];
  const known = errors[error.code];
  const named = known?.pattern.exec(error.message)?.groups;
  return [known && named ? known.fault(named) : ["wrongUsage", error.message.replace(/^error: /, "")]];
}

function quoted(name = ""): string {
  return `"${name}"`;
}

function splitSuggestions(near: string): string[] {
  return near.split(", ");
}
