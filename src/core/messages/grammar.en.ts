import { formatServerRanges, joinList } from "../text/format-lists.ts";
import { list, plural, pluralForm, servers } from "../text/words.en.ts";
import type { ShownSupport, Support } from "../trace/cluster/quorum.ts";
import { formatDuration, formatDurationSpan, formatSpan, type Span } from "./format-numbers.ts";

export { list, plural, pluralForm, servers };

/** "S1-S5 and S7" */
export function shortServers(sids: readonly number[]): string {
  return list(formatServerRanges(sids, "-"));
}

/** "S1-S5, S7" */
export function serverList(sids: readonly number[]): string {
  return formatServerRanges(sids, "-").join(", ");
}

/** "S1, S2 or S4" */
export function anyServer(sids: readonly number[]): string {
  return joinList(formatServerRanges(sids, " to "), " or ");
}

/** "S3, S1, S2" */
export function serversInOrder(sids: readonly number[]): string {
  return sids.map((sid) => `S${sid}`).join(", ");
}

/** "S1 is", "S1-S3 are" */
export function withVerb(sids: readonly number[], one: string, many: string): string {
  return `${shortServers(sids)} ${pluralForm(sids, one, many)}`;
}

/** The form of "to be" for a subject of this size. */
export function be(of: number | readonly unknown[], isPast: boolean): string {
  return isPast ? pluralForm(of, "was", "were") : pluralForm(of, "is", "are");
}

const numerals = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

export function spellOutCount(count: number): string {
  return numerals[count] ?? String(count);
}

export function explainUnknownQuorum(voters: number, guessed: NonNullable<Support["guessed"]>): string {
  return guessed === "weights"
    ? "The servers' votes have weights, so the number of votes needed is unknown without the configuration."
    : `The logs name ${plural(voters, "server")}, but there may be more, so the number of votes needed is unknown.`;
}

/** "3 of 5", "2 of 3 groups", or "3 votes" if the total is unknown. */
export function formatSupport({ have, of, unit, guessed }: ShownSupport): string {
  if (guessed) return plural(have, "vote");
  if (unit === "weight") return `weight ${have} of ${of}`;
  return unit === "votes" ? `${have} of ${of}` : `${have} of ${plural(of, "group")}`;
}

export function formatNeededSupport(support: Support): string {
  if (support.guessed) return `at least ${support.need}`;
  return formatSupport({ ...support, have: support.need });
}

export function formatNeededGroups({ need, of: total }: ShownSupport): string {
  if (total === 1) return "the only server group";
  return need < total ? `any ${need} of the ${total} server groups` : "every server group";
}

/** The result follows "has" or "have". */
export function formatTooFewGroups({ have, need, of: total }: Support): string {
  if (total === 1) return "no more than half of the weight";
  if (have === 0) return "no majority in any server group";
  return `a majority in only ${have} of the ${total} server groups, and a quorum needs ${need}`;
}

export function span(numbers: Span): string {
  return formatSpan(numbers, " to ");
}

export function duration(ms: number): string {
  return formatDuration(ms, "s");
}

export function durationSpan(ms: Span): string {
  return formatDurationSpan(ms, "s");
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

export function sentence(clause: string): string {
  return `${capitalize(clause)}.`;
}

/** Not "write 1", because the zxid 1:1 is also "write 1", of epoch 1. */
export function nameWrites(zxids: string, count: number, adjective?: string): string {
  const noun = pluralForm(count, "write with zxid", "writes with zxids");
  return adjective === undefined ? `the ${noun} ${zxids}` : `the ${adjective} ${noun} ${zxids}`;
}
