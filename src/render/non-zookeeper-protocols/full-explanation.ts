/** The layout of the full explanation for all protocols except ZooKeeper's own. */

import type { ExplanationMessages } from "../../messages/headings.en.ts";
import type { ProtocolMessages } from "../../messages/protocols.en.ts";
import type { TableMessages } from "../../messages/translations.ts";
import { sortUnique } from "../../trace/cluster/sort-server-ids.ts";
import type { Block } from "../document.ts";

/** One or more sentences, with the trace lines that prove them. */
export interface TextWithEvidence {
  readonly text: string;
  readonly lines: readonly number[];
}

/** The texts of a full explanation (`explain --full`), already translated and ready to be laid out. */
export interface FullExplanationText {
  readonly answer: TextWithEvidence;
  readonly parts: readonly {
    readonly heading: string;
    /**
     * The start time in ms of the scenario step that this section of the explanation describes. Absent if it describes
     * no step.
     */
    readonly at?: number;
    readonly told: readonly (TextWithEvidence & { readonly label?: string })[];
  }[];
  readonly today: readonly string[];
  /** If the trace is truncated, the number of its last usable line. */
  readonly cutAfter: number | undefined;
  /** The expected and the actual leader, if they differ. */
  readonly unexpected: { readonly expected: number | null; readonly found: number | null } | undefined;
}

interface RenderContext {
  readonly messages: TableMessages;
  readonly words: ProtocolMessages;
  readonly explanationMessages: ExplanationMessages;
  /** Whether to follow each sentence of the explanation with the numbers of the trace lines that prove it. */
  readonly source: boolean;
}

/**
 * Lays out the output of `explain --full`: the result, the details, and notes on current releases of the simulated
 * system.
 */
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

/** Turns a sid such as "3" into the server name "S3". Other labels, such as Kafka partition names, stay as they are. */
function formatLabel(label: string): string {
  return /^\d+$/.test(label) ? `S${label}` : label;
}

/** A sentence cites at most this many ranges of trace lines, such as "7-9". */
const maxRanges = 12;

/**
 * Formats line numbers as ranges, such as "3, 7-9". A long list is summarized as a count with its first and last line.
 */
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
