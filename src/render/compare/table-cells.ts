import type { Row } from "../../compare/results.ts";
import type { CompareMessages } from "../../messages/compare.en.ts";
import type { TableMessages } from "../../messages/translations.ts";
import type { Cell } from "../document.ts";
import type { Symbols } from "../style.ts";

export interface ComparisonContext {
  readonly tables: TableMessages;
  readonly compare: CompareMessages;
  /** Each protocol's election rule, by protocol name. */
  readonly decides: ReadonlyMap<string, string>;
  readonly signs: Symbols;
}

export function formatTwoLeadersTime(
  { twoLeadersMs, twoLeadersUntil }: Pick<Row, "twoLeadersMs" | "twoLeadersUntil">,
  { toTheEnd, toStep, never }: Pick<CompareMessages, "toTheEnd" | "toStep" | "never">,
  inMs: (ms: number) => string,
): string {
  if (twoLeadersUntil === "end") return toTheEnd;
  if (twoLeadersUntil !== null) return toStep(twoLeadersUntil);
  return twoLeadersMs ? inMs(twoLeadersMs) : never;
}

export function formatTimeWithoutService(
  { withoutServiceMs, withoutServiceUntil }: Pick<Row, "withoutServiceMs" | "withoutServiceUntil">,
  { toTheEnd, toStep, never }: Pick<CompareMessages, "toTheEnd" | "toStep" | "never">,
  inMs: (ms: number) => string,
): string {
  if (withoutServiceMs === null) return toTheEnd;
  if (withoutServiceUntil !== null) return toStep(withoutServiceUntil);
  return withoutServiceMs === 0 ? never : inMs(withoutServiceMs);
}

export function textCell(text: string): Cell {
  return [{ text }];
}
