import type { ErrorCode } from "./error-codes.ts";

let formatter = (fault: ErrorCode): string => JSON.stringify(fault);

/**
 * Sets the function that turns an error code into `Error.message`. The library uses this to get English messages. The
 * CLI does not need it, because it translates errors when it prints them.
 */
export function setErrorFormatter(format: (fault: ErrorCode) => string): void {
  formatter = format;
}

export function defaultErrorMessage(fault: ErrorCode): string {
  return formatter(fault);
}
