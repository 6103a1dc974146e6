/** Recognizes a few lines from the middle of a log, as users paste them. */
import type { ServerLog } from "./server-log.ts";

/** Maximum number of lines in a fragment. */
export const maxFragmentLines = 60;

/**
 * Returns whether a log is short and lacks the start of an election. A fragment does not show how long a fault lasted.
 * The user chose its lines, so one occurrence counts.
 */
export function isFragment({ callsAll, length }: ServerLog): boolean {
  return !callsAll && length !== undefined && length <= maxFragmentLines;
}
