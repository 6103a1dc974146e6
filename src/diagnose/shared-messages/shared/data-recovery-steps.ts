/** The parts of the data procedures that are the same in every language. */

import { epochOf } from "../../../zxid.ts";
import type { Finding } from "../../model/finding.ts";

export type Overwritten = Extract<Finding, { kind: "overwritten" }>;

/** Numbers the steps, one per line, and skips empty ones. Starts with a line break, so that it can follow a sentence. */
export function numberSteps(steps: readonly string[]): string {
  return steps
    .filter((step) => step !== "")
    .map((step, index) => `\n${index + 1}. ${step}`)
    .join("");
}

/**
 * Returns how to recognize the files that a server wrote after its data was overwritten.
 *
 * If the old data is from a standalone server (epoch 0), the new files have a zxid `above` the old one. Otherwise zxids
 * may have been reused, and the new files are those written `since` the synchronization (null if the log has no
 * timestamps).
 */
export function findNewFiles({ had, last }: Overwritten): { above: string } | { since: string | null } {
  const zxid = BigInt(had);
  if (epochOf(zxid) === 0) return { above: zxid.toString(16) };
  return { since: last?.at?.replace(/(\d\d:\d\d:\d\d)[.,]\d+/, "$1") ?? null };
}
