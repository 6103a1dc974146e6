/** Detects whether a log is only a short excerpt that a user pasted. */
import type { ServerLog } from "./server-log.ts";

/** Maximum number of lines in a log that counts as a pasted fragment. */
export const maxFragmentLines = 60;

/**
 * Returns whether a log is a short excerpt that does not include the start of an election. The user presumably selected
 * these lines, so rules report an error in them even if it occurs only once.
 */
export function isFragment({ hasElectionStart, length }: ServerLog): boolean {
  return !hasElectionStart && length !== undefined && length <= maxFragmentLines;
}
