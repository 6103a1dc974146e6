/** English grammar: how a sentence lists, counts and names things. */
import type { Support } from "../../trace/cluster/quorum.ts";
import { formatServerRanges, joinList } from "../shared/lists.ts";
import { formatSpan, type Span } from "../shared/numbers.ts";

/** "1, 2 and 4" */
export function list(items: readonly (string | number)[]): string {
  return joinList(items, " and ");
}

/** "S1, S2 and S4", "S1 to S5" */
export function servers(sids: readonly number[]): string {
  return list(formatServerRanges(sids, " to "));
}

/** The same where there is little room: "S1-S5". */
export function shortServers(sids: readonly number[]): string {
  return list(formatServerRanges(sids, "-"));
}

/** The same where no sentence is, as in brackets: "S1-S5, S7". */
export function serverList(sids: readonly number[]): string {
  return formatServerRanges(sids, "-").join(", ");
}

/** "S1, S2 or S4" */
export function anyServer(sids: readonly number[]): string {
  return joinList(formatServerRanges(sids, " to "), " or ");
}

/** Servers whose order matters, in that order: "S3, S1, S2". */
export function serversInOrder(sids: readonly number[]): string {
  return sids.map((sid) => `S${sid}`).join(", ");
}

/** "1 vote", "3 votes" */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${pluralForm(count, one, many)}`;
}

/** The form of a word that goes with so many, or with these: "joins" or "join". */
export function pluralForm(of: number | readonly unknown[], one: string, many: string): string {
  return (typeof of === "number" ? of : of.length) === 1 ? one : many;
}

const numerals = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/** A small count as a sentence has it: "five". */
export function spellOutCount(count: number): string {
  return numerals[count] ?? String(count);
}

/** Why it is not known how many votes are needed: a sentence. */
export function explainUnknownQuorum(voters: number, guessed: NonNullable<Support["guessed"]>): string {
  return guessed === "weights"
    ? "The servers have weights, so only their configuration shows how many votes are needed."
    : `The logs name ${plural(voters, "server")}, but there may be more, so the number of votes needed is unknown.`;
}

/** The votes that there are, or the groups: "3 of 5", "2 of 3 groups"; "3 votes" where nobody knows of how many. */
export function formatSupport({ have, of, unit, guessed }: Support): string {
  if (guessed) return plural(have, "vote");
  return unit === "votes" ? `${have} of ${of}` : `${have} of ${plural(of, "group")}`;
}

/** The same of those that are needed. */
export function formatNeededSupport(support: Support): string {
  if (support.guessed) return `at least ${support.need}`;
  return formatSupport({ ...support, have: support.need });
}

/** "200", "200 to 208" */
export function span(numbers: Span): string {
  return formatSpan(numbers, " to ");
}

/** Milliseconds as a person says them, from a second on in seconds: "200 ms", "1.5 s". */
export function duration(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${Number((ms / 1000).toFixed(1))} s`;
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** A clause as a sentence of its own. */
export function sentence(clause: string): string {
  return `${capitalize(clause)}.`;
}
