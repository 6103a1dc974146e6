import { defaultErrorMessage } from "./default-error-formatter.ts";
import type { ErrorCode } from "./error-codes.ts";
import { maskFault } from "./mask-errors.ts";
import { escapeControlCharacters } from "./quote-value.ts";

/** A position in the user's input. */
export interface InputLocation {
  /** The file as the user named it, or `-` for standard input. Absent for command-line flags. */
  file?: string;
  /** The 1-based line number. Absent if the problem is not on a particular line. */
  line?: number;
  /** The 1-based column, in UTF-16 units. */
  column?: number;
  /** The path of the field, such as `servers[2].zxid`. */
  path?: string;
}

/** One problem in the user's input: its location, what was found and what was expected. */
export interface Problem extends InputLocation {
  /** The description of the problem, in English. */
  message: string;
}

/** A problem as an error code and a location, before it is formatted in the user's language. */
export interface LocatedError extends InputLocation {
  fault: ErrorCode;
}

const noReason: LocatedError = { fault: ["internalError", "the input was rejected without a reason"] };

/** Invalid input (exit code 2). One error can hold several problems. */
export class InputError extends Error {
  readonly problems: readonly Problem[];
  /** The problems as language-neutral error codes. */
  readonly faults: readonly LocatedError[];

  constructor(found: readonly LocatedError[]) {
    const faults = found.length > 0 ? found.map(maskFault) : [noReason];
    const problems = faults.map(({ fault, ...place }) => ({ ...place, message: defaultErrorMessage(fault) }));
    super(problems.map(formatProblem).join("\n"));
    this.name = "InputError";
    this.problems = problems;
    this.faults = faults;
  }
}

/** Returns one line, `file:line:column: path: message`, without the unknown parts. */
export function formatProblem(problem: Problem): string {
  const { file, line, column, path, message } = problem;
  const place = [file, line, column].filter((part) => part !== undefined).join(":");
  return escapeControlCharacters([place, path, message].filter((part) => part).join(": "));
}
