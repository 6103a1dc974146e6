import type { ServerLog } from "./server-log-summary.ts";

export const maxFragmentLines = 60;

/**
 * The user probably chose the lines of a short excerpt to show the problem, so even a single error is worth reporting.
 */
export function isFragment({ hasElectionStart, length }: ServerLog): boolean {
  return !hasElectionStart && length !== undefined && length <= maxFragmentLines;
}
