import type { ErrorCode } from "./error-codes.ts";

let formatter = (fault: ErrorCode): string => JSON.stringify(fault);

/**
 * Sets the function that turns an error code into `Error.message`. By default, the message is the code as JSON. The
 * library installs English messages. The CLI formats each error itself, in the user's language.
 */
export function setErrorFormatter(wording: (fault: ErrorCode) => string): void {
  formatter = wording;
}

/** Formats an error code with the formatter set by {@link setErrorFormatter}. */
export function defaultErrorMessage(fault: ErrorCode): string {
  return formatter(fault);
}
