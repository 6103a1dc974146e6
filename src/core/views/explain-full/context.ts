import type { Comparison, Explanation, Fact } from "../../explain/explanation.ts";
import type { FactFilter } from "../../explain/filter.ts";
import type { TableMessages } from "../../messages/translations.ts";
import type { Symbols } from "../../render/style.ts";
import type { Vote, ZxidRange } from "../../trace/format/events.ts";
import { epochOf } from "../../zxid.ts";
import { formatRoundVote, formatRoundZxid, type RoundNotation, toRoundVoteText } from "../notation.ts";
import type { VoteText } from "../votes.en.ts";
import type { ComparedVote, ExplainMessages } from "./messages.en.ts";
import type { ZxidListText } from "./zab.en.ts";

export interface ExplanationSelection extends FactFilter {
  readonly source: boolean;
}

export interface ExplainContext {
  readonly explanation: Explanation;
  readonly selection: ExplanationSelection;
  readonly notation: RoundNotation;
  readonly messages: TableMessages;
  readonly explainMessages: ExplainMessages;
  readonly signs: Symbols;
}

export function formatVote(vote: Vote | null, { notation }: Pick<ExplainContext, "notation">): VoteText {
  return toRoundVoteText(vote, notation);
}

export function voteKeyOf(vote: Vote, { notation, messages }: Pick<ExplainContext, "notation" | "messages">): string {
  return formatRoundVote(vote, notation, messages.noVote);
}

/** Such as "zxid 8 > 7". */
export function formatComparison(
  comparison: Comparison | undefined,
  context: Pick<ExplainContext, "notation" | "messages">,
): string | undefined {
  if (!comparison) return undefined;
  const { rule } = comparison;
  if (rule !== "peerEpoch" && rule !== "zxid" && rule !== "sid") return undefined;
  return `${context.messages.rule[rule]} ${formatComparedNumbers(comparison, context)}`;
}

export function formatComparedNumbers(
  comparison: Comparison,
  { notation }: Pick<ExplainContext, "notation">,
): string | undefined {
  const { rule } = comparison;
  if (rule !== "peerEpoch" && rule !== "zxid" && rule !== "sid") return undefined;
  const [a, b] = comparison[rule];
  const text = (value: number | bigint) =>
    typeof value === "bigint" ? formatRoundZxid(value, notation) : String(value);
  return `${text(a)} ${a > b ? ">" : "<"} ${text(b)}`;
}

export function toComparedVote(vote: Vote, comparison: Comparison | undefined, context: ExplainContext): ComparedVote {
  return { vote: formatVote(vote, context), by: comparison?.rule, sign: formatComparison(comparison, context) };
}

export function factsOfKind<Kind extends Fact["kind"]>(
  facts: readonly Fact[],
  kind: Kind,
): Extract<Fact, { kind: Kind }>[] {
  return facts.filter((fact): fact is Extract<Fact, { kind: Kind }> => fact.kind === kind);
}

export interface ExplanationEntry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}

/** A zxid in epoch 0 is a plain number, unless `split` is true. */
export function formatZxidInContext(zxid: bigint, { split }: { readonly split: boolean }): string {
  return formatRoundZxid(zxid, { split: split || epochOf(zxid) > 0 });
}

export function describeZxidRanges(
  ranges: readonly ZxidRange[],
  notation: { readonly split: boolean },
): ZxidListText | undefined {
  const [first] = ranges;
  const last = ranges.at(-1);
  if (!first || !last) return undefined;
  const count = ranges.reduce((sum, [from, to]) => sum + Number(to - from) + 1, 0);
  const zxids = count === 1 ? [first[0]] : [first[0], last[1]];
  const split = notation.split || zxids.some((zxid) => epochOf(zxid) > 0);
  return { count, zxids: zxids.map((zxid) => formatRoundZxid(zxid, { split })) };
}

export function describeZxidRange(range: ZxidRange, notation: { readonly split: boolean }): ZxidListText {
  return describeZxidRanges([range], notation) ?? { count: 0, zxids: [] };
}
