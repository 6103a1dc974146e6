/** What steps hold that came with a trace: anything, so only what can be said is taken. */
import type { Moment } from "../../scenario/model/cluster.ts";

/** What a server had just done when it crashed, in words. */
export type Moments = Readonly<Record<Moment, string>>;

/** The `at` of a step: when in the one before it happens; "" where it says none. */
export function momentOf(at: unknown, words: Moments): string {
  return typeof at === "string" && Object.hasOwn(words, at) ? words[at as Moment] : "";
}

/** The numbers of a value. */
export function numbers(value: unknown): number[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "number") : [];
}

/** The `write` of a step: how many transactions, and, where the step says so, who gets them before the next one. */
export function written(write: unknown): { count: number; reach?: number[] } {
  if (typeof write !== "object" || write === null) return { count: Number(write) };
  const { n, reach } = write as { n?: unknown; reach?: unknown };
  return { count: Number(n), reach: numbers(reach) };
}

/** The `command` of a step: its name, and what it is given. */
export function commandText(command: unknown): string {
  const [name, argument] = Object.entries(typeof command === "object" && command !== null ? command : {})[0] ?? [];
  return argument === true || argument === undefined ? (name ?? "") : `${name} ${JSON.stringify(argument)}`;
}
