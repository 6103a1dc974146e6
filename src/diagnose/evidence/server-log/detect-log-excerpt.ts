/** Recognizes a few lines from the middle of a log, as users paste them. */
import type { ServerLog } from "./server-log.ts";

/** Maximum number of lines in a log that counts as a pasted fragment. */
export const maxFragmentLines = 60;

/**
 * Returns whether a log is a fragment: a few lines without the start of an election. Rules accept a single occurrence
 * of an error in a fragment, because the user chose its lines.
 */
export function isFragment({ hasElectionStart, length }: ServerLog): boolean {
  return !hasElectionStart && length !== undefined && length <= maxFragmentLines;
}
