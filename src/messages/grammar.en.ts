/** English grammar helpers for lists, plurals, server names and numbers. */
import type { Support } from "../trace/cluster/quorum.ts";
import { formatSpan, type Span } from "./format-numbers.ts";
import { formatServerRanges, joinList } from "./format-server-lists.ts";

/** Joins items with commas and "and": "1, 2 and 4". */
export function list(items: readonly (string | number)[]): string {
  return joinList(items, " and ");
}

/** Formats sids for a sentence: "S1, S2 and S4", "S1 to S5". */
export function servers(sids: readonly number[]): string {
  return list(formatServerRanges(sids, " to "));
}

/** Formats sids for a sentence, with compact ranges: "S1-S5 and S7". */
export function shortServers(sids: readonly number[]): string {
  return list(formatServerRanges(sids, "-"));
}

/** Formats sids as a plain list without "and": "S1-S5, S7". */
export function serverList(sids: readonly number[]): string {
  return formatServerRanges(sids, "-").join(", ");
}

/** Formats sids as alternatives: "S1, S2 or S4". */
export function anyServer(sids: readonly number[]): string {
  return joinList(formatServerRanges(sids, " to "), " or ");
}

/** Formats sids without sorting them: "S3, S1, S2". */
export function serversInOrder(sids: readonly number[]): string {
  return sids.map((sid) => `S${sid}`).join(", ");
}

/** Formats a count with its noun: "1 vote", "3 votes". */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${pluralForm(count, one, many)}`;
}

/** Chooses the singular or plural form for a count, or for the length of a list. */
export function pluralForm(of: number | readonly unknown[], one: string, many: string): string {
  return (typeof of === "number" ? of : of.length) === 1 ? one : many;
}

const numerals = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/** Spells out a count below ten, such as "five". Larger counts stay digits. */
export function spellOutCount(count: number): string {
  return numerals[count] ?? String(count);
}

/** Returns a sentence that explains why the logs do not show the quorum size. */
export function explainUnknownQuorum(voters: number, guessed: NonNullable<Support["guessed"]>): string {
  return guessed === "weights"
    ? "The servers' votes have weights, so the number of votes needed is unknown without the configuration."
    : `The logs name ${plural(voters, "server")}, but there may be more, so the number of votes needed is unknown.`;
}

/** Formats how many votes a candidate has: "3 of 5", "2 of 3 groups", or "3 votes" if the total is unknown. */
export function formatSupport({ have, of, unit, guessed }: Support): string {
  if (guessed) return plural(have, "vote");
  return unit === "votes" ? `${have} of ${of}` : `${have} of ${plural(of, "group")}`;
}

/** Formats the votes or groups needed for a quorum: "3 of 5", or "at least 3" if the total is unknown. */
export function formatNeededSupport(support: Support): string {
  if (support.guessed) return `at least ${support.need}`;
  return formatSupport({ ...support, have: support.need });
}

/** Says in which groups a hierarchical quorum needs a majority: "any 2 of the 3 server groups". */
export function formatNeededGroups({ need, of: total }: Support): string {
  if (total === 1) return "the only server group";
  return need < total ? `any ${need} of the ${total} server groups` : "every server group";
}

/**
 * Describes support that is less than a hierarchical quorum. The result follows "has" or "have": "a majority in only 1
 * of the 3 server groups, and a quorum needs 2".
 */
export function formatTooFewGroups({ have, need, of: total }: Support): string {
  if (have === 0) return "no majority in any server group";
  return `a majority in only ${have} of the ${total} server groups, and a quorum needs ${need}`;
}

/** Formats a range of numbers: "200", "200 to 208". */
export function span(numbers: Span): string {
  return formatSpan(numbers, " to ");
}

/** Formats a duration in ms, or in seconds from 1000 ms up: "200 ms", "1.5 s". */
export function duration(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${Number((ms / 1000).toFixed(1))} s`;
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Turns a clause into a sentence by capitalizing it and adding a full stop. */
export function sentence(clause: string): string {
  return `${capitalize(clause)}.`;
}
