/** Detects whether a log is only a short excerpt that a user pasted. */
import type { ServerLog } from "./server-log-summary.ts";

/** Maximum number of lines in a log that counts as a pasted fragment. */
export const maxFragmentLines = 60;

/**
 * Returns whether a log is a short excerpt without the start of an election. Even one error in such a log is worth
 * reporting.
 */
export function isFragment({ hasElectionStart, length }: ServerLog): boolean {
  return !hasElectionStart && length !== undefined && length <= maxFragmentLines;
}
