/** The frame of the short explanations of all protocols but ZooKeeper's own: it looks as ZooKeeper's does. */
import type { ExplanationMessages } from "../../locales/en/explanation.ts";
import type { TableMessages } from "../../locales/index.ts";
import type { Block } from "../blocks.ts";

/** A short explanation in words. */
export interface ShortExplanationText {
  readonly answer: string;
  /** A paragraph a step, and the number of the step. */
  readonly steps: readonly { readonly number: number; readonly sentences: readonly string[] }[];
  readonly others: readonly { readonly sids: readonly number[]; readonly text: string }[];
  /** What is no longer so in today's releases. */
  readonly notes: readonly string[];
  /** What is said of a trace that is cut short. */
  readonly cut: string | undefined;
  /** Whom the scenario expected to lead, and who does; absent where that is as expected. */
  readonly unexpected: { readonly expected: number | null; readonly found: number | null } | undefined;
  /** Whether somebody leads. */
  readonly isLed: boolean;
}

/** Who leads and why, what happened, why not the others. */
export function buildShortExplanationBlocks(
  { answer, steps, others, notes, cut, unexpected, isLed }: ShortExplanationText,
  words: ExplanationMessages,
  messages: TableMessages,
): Block[] {
  const blocks: Block[] = [{ kind: "line", text: answer, tone: "strong" }];
  if (unexpected) {
    blocks.push({ kind: "line", text: messages.expected(false, unexpected.expected, unexpected.found), tone: "bad" });
  }
  if (steps.length > 0) blocks.push({ kind: "subheading", text: words.happened });
  for (const { number, sentences } of steps) {
    const label = steps.length > 1 ? { label: String(number) } : {};
    blocks.push({ kind: "entry", ...label, text: words.sentences(sentences) });
  }
  if (cut !== undefined) {
    blocks.push({ kind: "subheading", text: words.unknown });
    blocks.push({ kind: "entry", text: cut });
  }
  if (others.length > 0) blocks.push({ kind: "subheading", text: isLed ? words.whyNot : words.whyNobody });
  for (const { sids, text } of others) blocks.push({ kind: "entry", label: words.servers(sids), text });
  for (const text of notes) blocks.push({ kind: "line", text, tone: "quiet" });
  return blocks;
}
