import type { TableMessages } from "../../../locales/index.ts";
import type { Symbols } from "../../../render/style.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { FactFilter } from "../../explain/select.ts";
import type { Comparison, Explanation, Fact } from "../../facts/explanation.ts";
import type { ComparedVote, ExplainMessages } from "../../locales/en/explain-full.ts";
import { formatRoundVote, formatRoundZxid, type RoundNotation } from "../common/notation.ts";

/** Which part of an explanation is told. */
export interface ExplanationSelection extends FactFilter {
  /** With the Java class and method that does each step. */
  readonly source: boolean;
}

/** What the sentences of a part have in common. */
export interface ExplainContext {
  readonly explanation: Explanation;
  readonly selection: ExplanationSelection;
  readonly notation: RoundNotation;
  readonly messages: TableMessages;
  readonly words: ExplainMessages;
  readonly signs: Symbols;
}

export function formatVote(vote: Vote, { notation, messages }: Pick<ExplainContext, "notation" | "messages">): string {
  return formatRoundVote(vote, notation, messages.noVote);
}

/** "zxid 8 > 7": the number that decided in both votes, the received one first. */
export function formatComparison(
  comparison: Comparison | undefined,
  context: Pick<ExplainContext, "notation" | "messages">,
): string {
  if (!comparison) return "";
  const { rule } = comparison;
  if (rule !== "peerEpoch" && rule !== "zxid" && rule !== "sid") return "";
  return `${context.messages.rule[rule]} ${formatComparedNumbers(comparison, context)}`;
}

/** "8 > 7" */
export function formatComparedNumbers(comparison: Comparison, { notation }: Pick<ExplainContext, "notation">): string {
  const { rule } = comparison;
  if (rule !== "peerEpoch" && rule !== "zxid" && rule !== "sid") return "";
  const [a, b] = comparison[rule];
  const text = (value: number | bigint) =>
    typeof value === "bigint" ? formatRoundZxid(value, notation) : String(value);
  return `${text(a)} ${a > b ? ">" : "<"} ${text(b)}`;
}

export function toComparedVote(vote: Vote, comparison: Comparison | undefined, context: ExplainContext): ComparedVote {
  return { vote: formatVote(vote, context), by: comparison?.rule, sign: formatComparison(comparison, context) };
}

/** The number after the one that decided in which the second vote was ahead all the same: it was never compared. */
export function findUncomparedField({ rule, zxid, sid }: Comparison): "zxid" | "sid" | undefined {
  if (rule === "peerEpoch" && zxid[1] > zxid[0]) return "zxid";
  return (rule === "peerEpoch" || rule === "zxid") && sid[1] > sid[0] ? "sid" : undefined;
}

/** Facts of one kind. */
export function factsOfKind<Kind extends Fact["kind"]>(
  facts: readonly Fact[],
  kind: Kind,
): Extract<Fact, { kind: Kind }>[] {
  return facts.filter((fact): fact is Extract<Fact, { kind: Kind }> => fact.kind === kind);
}
