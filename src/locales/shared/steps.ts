/** What steps hold that came with a trace: anything, so only what can be said is taken. */
import type { CrashPoint } from "../../scenario/model/cluster.ts";

/** What a server had just done when it crashed, in words. */
export type CrashPointMessages = Readonly<Record<CrashPoint, string>>;

/** The `at` of a step: when in the one before it happens; "" where it says none. */
export function formatCrashPoint(at: unknown, words: CrashPointMessages): string {
  return typeof at === "string" && Object.hasOwn(words, at) ? words[at as CrashPoint] : "";
}

/** The numbers of a value. */
export function extractNumbers(value: unknown): number[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "number") : [];
}

/** The `write` of a step: how many transactions, and, where the step says so, who gets them before the next one. */
export function parseWriteStep(write: unknown): { count: number; reach?: number[] } {
  if (typeof write !== "object" || write === null) return { count: Number(write) };
  const { n, reach } = write as { n?: unknown; reach?: unknown };
  return { count: Number(n), reach: extractNumbers(reach) };
}

/** The `command` of a step: its name, and what it is given. */
export function formatStepCommand(command: unknown): string {
  const [name, argument] = Object.entries(typeof command === "object" && command !== null ? command : {})[0] ?? [];
  return argument === true || argument === undefined ? (name ?? "") : `${name} ${JSON.stringify(argument)}`;
}
