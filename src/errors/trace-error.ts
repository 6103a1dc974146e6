import { defaultErrorMessage } from "./default-messages.ts";
import type { ErrorCode } from "./error-codes.ts";
import { InputError } from "./input-error.ts";

/** What is wrong with a trace, and where. */
export class TraceError extends Error {
  /** 1-based line. */
  readonly line: number;
  /** Path of the field, as `vote.zxid`; empty when the line as a whole is meant. */
  readonly path: string;
  /** What the message says, in no language. */
  readonly fault: ErrorCode;
  /** Whether nothing is wrong but that the text ends too early, after a header: what stands before that holds. */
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

/** A trace's error with the name of its file. */
export function addFileToError(file: string, error: unknown): unknown {
  if (!(error instanceof TraceError)) return error;
  const { line, path, fault } = error;
  return new InputError([{ file, line, fault, ...(path && { path }) }]);
}
