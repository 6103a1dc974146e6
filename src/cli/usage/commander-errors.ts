import { CommanderError } from "commander";
import type { ErrorCode } from "../../errors/error-codes.ts";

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
    pattern: /'(?<name>.*)'\. Expected (?<expected>\d+) arguments? but got (?<found>\d+)\.$/s,
    fault: ({ name, expected, found }) => ["tooManyArguments", quoted(name), Number(expected), Number(found)],
  },
};

/**
 * Converts a Commander error to error codes. Returns an empty list if Commander only printed the help or the version,
 * and undefined if the error is not from Commander.
 */
export function translateCommanderError(error: unknown): ErrorCode[] | undefined {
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
