import type { Row } from "../../compare/row.ts";
import type { CompareMessages } from "../../locales/en/compare.ts";
import type { TableMessages } from "../../locales/index.ts";
import type { Cell } from "../blocks.ts";
import type { Symbols } from "../style.ts";

/** What the words of a comparison are taken from. */
export interface ComparisonContext {
  readonly tables: TableMessages;
  readonly compare: CompareMessages;
  /** By which rule a protocol decides. */
  readonly decides: ReadonlyMap<string, string>;
  readonly signs: Symbols;
}

/** For how long two believed to lead, or until what. */
export function formatTwoLeadersTime(
  { twoLeadersMs, twoLeadersUntil }: Pick<Row, "twoLeadersMs" | "twoLeadersUntil">,
  { toTheEnd, toStep, never }: Pick<CompareMessages, "toTheEnd" | "toStep" | "never">,
  inMs: (ms: number) => string,
): string {
  if (twoLeadersUntil === "end") return toTheEnd;
  if (twoLeadersUntil !== null) return toStep(twoLeadersUntil);
  return twoLeadersMs ? inMs(twoLeadersMs) : never;
}

/** For how long no leader could do its work, or until what. */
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
