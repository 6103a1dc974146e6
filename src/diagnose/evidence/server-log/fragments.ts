/** Logs of which a few lines from the middle are given, as people paste them. */
import type { ServerLog } from "./server-log.ts";

/** A log as short as this that does not begin with a start is a piece of one, in lines. */
export const maxFragmentLines = 60;

/**
 * Whether a log is such a piece. How long something lasted is not seen there, so that it counts when it is seen at all:
 * somebody chose those lines.
 */
export function isFragment({ callsAll, length }: ServerLog): boolean {
  return !callsAll && length !== undefined && length <= maxFragmentLines;
}
