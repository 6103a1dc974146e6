/** Language-independent helpers for the instructions on how to recover lost data. */

import { epochOf } from "../../../zxid.ts";
import type { Finding } from "../../model/finding.ts";

export type Overwritten = Extract<Finding, { kind: "overwritten" }>;

/**
 * Numbers the steps, one per line, and skips empty ones. Starts with a line break, so that it can follow a sentence.
 */
export function numberSteps(steps: readonly string[]): string {
  return steps
    .filter((step) => step !== "")
    .map((step, index) => `\n${index + 1}. ${step}`)
    .join("");
}

/**
 * Returns a way to tell new data files from old ones, after a leader has overwritten a server's data. The user must
 * move the new files away to recover the old data.
 *
 * - `above`: new files have a higher zxid than this in their name. Used only if the server ran standalone before,
 *   because only then are all old zxids certainly lower.
 * - `since`: new files were modified at or after this time. Null if the log has no timestamps.
 */
export function findNewFiles({ had, last }: Overwritten): { above: string } | { since: string | null } {
  const zxid = BigInt(had);
  if (epochOf(zxid) === 0) return { above: zxid.toString(16) };
  return { since: last?.at?.replace(/(\d\d:\d\d:\d\d)[.,]\d+/, "$1") ?? null };
}
