import type { ExplanationMessages } from "../../messages/headings.en.ts";
import type { ProtocolMessages } from "../../messages/protocols.en.ts";
import type { TableMessages } from "../../messages/translations.ts";
import { sortUnique } from "../../trace/cluster/sort-server-ids.ts";
import type { Block } from "../document.ts";

export interface TextWithEvidence {
  readonly text: string;
  readonly lines: readonly number[];
}

export interface FullExplanationText {
  readonly answer: TextWithEvidence;
  readonly parts: readonly {
    readonly heading: string;
    /** The start of the step in ms. Absent if the part describes no step. */
    readonly at?: number;
    readonly told: readonly (TextWithEvidence & { readonly label?: string })[];
  }[];
  readonly today: readonly string[];
  /** If the trace is truncated, the number of its last usable line. */
  readonly cutAfter: number | undefined;
  readonly unexpected: { readonly expected: number | null; readonly found: number | null } | undefined;
}

interface RenderContext {
  readonly messages: TableMessages;
  readonly words: ProtocolMessages;
  readonly explanationMessages: ExplanationMessages;
  /** Whether to cite the trace lines after each sentence. */
  readonly source: boolean;
}

export function buildFullExplanationBlocks(
  { answer, parts, today, cutAfter, unexpected }: FullExplanationText,
  { messages, words, explanationMessages, source }: RenderContext,
): Block[] {
  const note = ({ lines }: TextWithEvidence) =>
    source && lines.length > 0 ? { note: formatLineRanges(lines, words) } : {};
  const blocks: Block[] = [{ kind: "line", text: answer.text, tone: "strong" }];
  if (source && answer.lines.length > 0) {
    blocks.push({ kind: "line", text: formatLineRanges(answer.lines, words), tone: "quiet" });
  }
  if (unexpected) {
    const text = messages.expected(false, unexpected.expected, unexpected.found);
    blocks.push({ kind: "line", text, tone: "bad" });
  }
  const lastStep = parts.findLast(({ at }) => at !== undefined);
  for (const part of parts) {
    const { heading, at = 0, told } = part;
    const begins = at > 0 ? messages.at(at) : undefined;
    const when = cutAfter !== undefined && part === lastStep ? words.upToCut(begins) : begins;
    blocks.push({ kind: "heading", text: heading, ...(when !== undefined && { note: when }) });
    for (const one of told) {
      const label = one.label === undefined ? {} : { label: formatLabel(one.label) };
      blocks.push({ kind: "entry", ...label, text: one.text, ...note(one) });
    }
  }
  if (cutAfter !== undefined) {
    blocks.push({ kind: "subheading", text: explanationMessages.unknown });
    blocks.push({ kind: "entry", text: explanationMessages.cut(cutAfter) });
  }
  if (today.length > 0) {
    blocks.push({ kind: "heading", text: words.today });
    for (const text of today) blocks.push({ kind: "entry", text });
  }
  return blocks;
}

/** A sid becomes "S3". Other labels, such as Kafka partition names, stay as they are. */
function formatLabel(label: string): string {
  return /^\d+$/.test(label) ? `S${label}` : label;
}

const maxRanges = 12;

/** Such as "3, 7-9". A long list becomes a count with its first and last line. */
function formatLineRanges(lines: readonly number[], words: ProtocolMessages): string {
  const sorted = sortUnique(lines);
  const texts: string[] = [];
  for (let at = 0; at < sorted.length; ) {
    let last = at;
    while (sorted[last + 1] === (sorted[last] ?? 0) + 1) last++;
    texts.push(last === at ? String(sorted[at]) : `${sorted[at]}-${sorted[last]}`);
    at = last + 1;
  }
  if (texts.length <= maxRanges) return words.lines(texts);
  return words.manyLines(sorted.length, sorted[0] ?? 0, sorted.at(-1) ?? 0);
}
