/** Helpers for describing scenario steps. They accept any value, because steps read from a trace are not validated. */
import type { CrashPoint } from "../scenario/model/cluster.ts";

/** The phrase for each point at which a server can crash during synchronization. */
export type CrashPointMessages = Readonly<Record<CrashPoint, string>>;

/**
 * Describes the moment at which a server crashes, given a scenario step's `at` field. Returns "" for an unknown value.
 */
export function formatCrashPoint(at: unknown, messages: CrashPointMessages): string {
  return typeof at === "string" && Object.hasOwn(messages, at) ? messages[at as CrashPoint] : "";
}

/** Returns the numbers in an array, or an empty array for any other value. */
export function extractNumbers(value: unknown): number[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "number") : [];
}

/**
 * Parses a scenario's `write` step. `count` is the number of writes. If `reach` is set, only those followers receive
 * the writes before the next step.
 */
export function parseWriteStep(write: unknown): { count: number; reach?: number[] } {
  if (typeof write !== "object" || write === null) return { count: Number(write) };
  const { n, reach } = write as { n?: unknown; reach?: unknown };
  return { count: Number(n), reach: extractNumbers(reach) };
}

/** Formats a `command` step as its name, followed by its argument if it has one. */
export function formatStepCommand(command: unknown): string {
  const [name, argument] = Object.entries(typeof command === "object" && command !== null ? command : {})[0] ?? [];
  return argument === true || argument === undefined ? (name ?? "") : `${name} ${JSON.stringify(argument)}`;
}
