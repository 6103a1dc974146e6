import type { ErrorCode } from "./error-codes.ts";

let formatter = (fault: ErrorCode): string => JSON.stringify(fault);

/**
 * Sets the function that turns an error code into `Error.message`. The library sets English messages. The default is
 * the code as JSON, which is enough for the CLI because it translates each error itself.
 */
export function setErrorFormatter(format: (fault: ErrorCode) => string): void {
  formatter = format;
}

export function defaultErrorMessage(fault: ErrorCode): string {
  return formatter(fault);
}
