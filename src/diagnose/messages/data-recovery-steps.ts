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
 * Says how to recognize the files that a server wrote after a leader overwrote its data.
 * - `above`: their zxid is higher than this (hexadecimal). Old data of epoch 0 allows this: a leader's epoch is at
 * least 1.
 * - `since`: they were modified at or after this time. Null if the log has no timestamps.
 */
export function findNewFiles({ had, last }: Overwritten): { above: string } | { since: string | null } {
  const zxid = BigInt(had);
  if (epochOf(zxid) === 0) return { above: zxid.toString(16) };
  return { since: last?.at?.replace(/(\d\d:\d\d:\d\d)[.,]\d+/, "$1") ?? null };
}
