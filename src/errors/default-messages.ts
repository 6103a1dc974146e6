import type { ErrorCode } from "./error-codes.ts";

let word = (fault: ErrorCode): string => JSON.stringify(fault);

/**
 * Hands in the words that the messages of errors are made of. Nothing here has any: without them a message is the
 * fault's kind and data. The library sets English ones; the program words each fault itself, in the language asked for.
 */
export function setErrorFormatter(wording: (fault: ErrorCode) => string): void {
  word = wording;
}

/** What is wrong, as the message of an error. */
export function defaultErrorMessage(fault: ErrorCode): string {
  return word(fault);
}
