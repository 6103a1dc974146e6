import type { ErrorCode } from "./error-codes.ts";

let formatter = (fault: ErrorCode): string => JSON.stringify(fault);

/** Only the library needs English in `Error.message`. The CLI translates errors when it prints them. */
export function setErrorFormatter(format: (fault: ErrorCode) => string): void {
  formatter = format;
}

export function defaultErrorMessage(fault: ErrorCode): string {
  return formatter(fault);
}
