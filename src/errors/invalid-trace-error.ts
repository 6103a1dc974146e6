import { defaultErrorMessage } from "./default-error-formatter.ts";
import type { ErrorCode } from "./error-codes.ts";
import { InputError } from "./input-error.ts";

/** An error in a trace, with its location. */
export class TraceError extends Error {
  /** The 1-based number of the trace line that has the error. */
  readonly line: number;
  /** The path of the field, such as `vote.zxid`. Empty if the error concerns the whole line. */
  readonly path: string;
  /** The error as a language-neutral code. */
  readonly fault: ErrorCode;
  /** True if the trace is cut off after its header but has no other error. */
  readonly cut: boolean;

  constructor(line: number, path: string, fault: ErrorCode, cut = false) {
    super(defaultErrorMessage(fault));
    this.name = "TraceError";
    this.line = line;
    this.path = path;
    this.fault = fault;
    this.cut = cut;
  }
}

/** Other errors than a `TraceError` are returned unchanged. */
export function addFileToError(file: string, error: unknown): unknown {
  if (!(error instanceof TraceError)) return error;
  const { line, path, fault } = error;
  return new InputError([{ file, line, fault, ...(path && { path }) }]);
}
