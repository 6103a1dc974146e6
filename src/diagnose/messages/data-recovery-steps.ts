/** Language-independent helpers for the instructions on how to recover lost data. */

import { epochOf } from "../../zxid.ts";
import type { Finding } from "../model/finding.ts";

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
 * Returns a way to recognize the data files that a server wrote after a leader overwrote its data. The user must remove
 * these new files to recover the old data.
 *
 * - `above`: the zxid in a new file's name is higher than this (hexadecimal). Used if the old data has epoch 0, as on a
 *   standalone server. A leader's epoch is at least 1, so its zxids are certain to be higher.
 * - `since`: new files were modified at or after this time. Null if the log has no timestamps.
 */
export function findNewFiles({ had, last }: Overwritten): { above: string } | { since: string | null } {
  const zxid = BigInt(had);
  if (epochOf(zxid) === 0) return { above: zxid.toString(16) };
  return { since: last?.at?.replace(/(\d\d:\d\d:\d\d)[.,]\d+/, "$1") ?? null };
}
