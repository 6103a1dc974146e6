/** The grammar that error messages need. `messages/grammar.en.ts` has the rest, and offers both to all other messages. */

import { formatServerRanges, joinList } from "./format-lists.ts";

/** "1, 2 and 4" */
export function list(items: readonly (string | number)[]): string {
  return joinList(items, " and ");
}

/** "S1, S2 and S4", "S1 to S5" */
export function servers(sids: readonly number[]): string {
  return list(formatServerRanges(sids, " to "));
}

/** "1 vote", "3 votes" */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${pluralForm(count, one, many)}`;
}

export function pluralForm(of: number | readonly unknown[], one: string, many: string): string {
  return (typeof of === "number" ? of : of.length) === 1 ? one : many;
}
