/** These accept any value, because steps read from a trace are not validated. */
import type { CrashPoint } from "../scenario/model/cluster.ts";

export type CrashPointMessages = Readonly<Record<CrashPoint, string>>;

/** `at` is the field of a scenario step. Returns "" for an unknown value. */
export function formatCrashPoint(at: unknown, messages: CrashPointMessages): string {
  return typeof at === "string" && Object.hasOwn(messages, at) ? messages[at as CrashPoint] : "";
}

export function extractNumbers(value: unknown): number[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "number") : [];
}

/** If `reach` is set, only those followers receive the writes before the next step. */
export function parseWriteStep(write: unknown): { count: number; reach?: number[] } {
  if (typeof write !== "object" || write === null) return { count: Number(write) };
  const { n, reach } = write as { n?: unknown; reach?: unknown };
  return { count: Number(n), reach: extractNumbers(reach) };
}

export function formatStepCommand(command: unknown): string {
  const [name, argument] = Object.entries(typeof command === "object" && command !== null ? command : {})[0] ?? [];
  return argument === true || argument === undefined ? (name ?? "") : `${name} ${JSON.stringify(argument)}`;
}
