import type { ExplanationMessages } from "../../messages/headings.en.ts";
import type { TableMessages } from "../../messages/translations.ts";
import type { Block } from "../document.ts";

export interface ShortExplanationText {
  readonly answer: string;
  readonly steps: readonly { readonly number: number; readonly sentences: readonly string[] }[];
  readonly others: readonly { readonly sids: readonly number[]; readonly text: string }[];
  readonly notes: readonly string[];
  readonly cut: string | undefined;
  readonly unexpected: { readonly expected: number | null; readonly found: number | null } | undefined;
  readonly hasLeader: boolean;
}

export function buildShortExplanationBlocks(
  { answer, steps, others, notes, cut, unexpected, hasLeader }: ShortExplanationText,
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
  if (others.length > 0) blocks.push({ kind: "subheading", text: hasLeader ? words.whyNot : words.whyNobody });
  for (const { sids, text } of others) blocks.push({ kind: "entry", label: words.servers(sids), text });
  for (const text of notes) blocks.push({ kind: "line", text, tone: "quiet" });
  return blocks;
}
