/** Detects whether a log is only a short excerpt that a user pasted. */
import type { ServerLog } from "./server-log-summary.ts";

/** Maximum number of lines in a log that counts as a pasted fragment. */
export const maxFragmentLines = 60;

/**
 * Returns whether a log is only a short excerpt that does not include the start of an election. The user probably chose
 * these lines to show the problem, so even a single error in them is worth reporting.
 */
export function isFragment({ hasElectionStart, length }: ServerLog): boolean {
  return !hasElectionStart && length !== undefined && length <= maxFragmentLines;
}
