/**
 * Prints a sheet as text, Markdown or a slide. A student edits the first two, and `grade` reads them back. So each row
 * is one line, and no cell is shortened or escaped.
 */
import { InputError } from "../../../errors/input-error.ts";
import { createMessageLookup, type Language } from "../../../messages/languages.ts";
import { electionTableMessagesOf } from "../../../messages/translations.ts";
import type { TableOptions } from "../../../protocol-service.ts";
import type { Block } from "../../../render/document.ts";
import { type PrintOptions, printElectionTable, renderBlocks } from "../../../render/print.ts";
import type { Style } from "../../../render/style.ts";
import { pad, widthOf } from "../../../render/text-width.ts";
import { maxLength } from "../../../scenario/model/limits.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { buildSheet } from "./build-sheet.ts";
import { formatTask } from "./format-task.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";
import type { Sheet } from "./sheet.ts";
import { drawSlide } from "./slide.ts";
import { maxSheetLines, maxTaskLength } from "./task.ts";
import { describeSheet, formatCell, formatColumn, formatLabel, isIndented, type SheetWording } from "./words.ts";

export const blankMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });

export function sheetWordingOf(language: Language): SheetWording {
  return { messages: electionTableMessagesOf(language), blank: blankMessagesOf(language) };
}

export function printSheet(
  view: ZooKeeperView,
  { step }: TableOptions,
  format: PrintOptions["format"],
  style: Style,
): string {
  const wording = sheetWordingOf(style.messages.language);
  const { messages, blank } = wording;
  const sheet = buildSheet(view, step);
  // The scenario's title is left out, because it often tells the result.
  const headline = messages.headline(undefined, blank.task);
  const heading: Block[] = [
    { kind: "line", text: `${headline.text}${messages.fullStop}`, tone: "strong", headline },
    ...describeSheet(sheet, view, wording).map((text): Block => ({ kind: "line", text })),
  ];
  if (format === "svg") return printElectionTable([...heading, drawSlide(sheet, view, wording)], { format }, style);

  const lines: TableLine[] = [
    { label: "", cells: sheet.columns.map((column) => formatColumn(column, wording)) },
    ...sheet.rows.map(({ label, cells }) => ({
      label: `${isIndented(label) ? "  " : ""}${formatLabel(label, wording)}`,
      cells: cells.map((cell) => formatCell(cell, wording)),
    })),
  ];
  const parts = format === "markdown" ? [drawMarkdown(lines, sheet)] : drawText(lines, style.width);
  const task = formatTask(view, step);
  if (task !== undefined) parts.push(blank.taskLabel + (format === "markdown" ? `\`${task}\`` : task));
  const text = `${renderBlocks(heading, format, style)}\n${parts.join("\n\n")}\n`;
  const isTooLong = text.length > maxLength || text.split("\n").length > maxSheetLines;
  if (isTooLong || (task?.length ?? 0) > maxTaskLength) throw new InputError([{ fault: ["sheetTooLong"] }]);
  return text;
}

interface TableLine {
  readonly label: string;
  readonly cells: readonly string[];
}

/** In Markdown, a longer label of a step does not widen the first column. */
const maxLabelWidth = 20;

/** The width of the labels, and then that of each column. A step's label is ignored if wider than `maxStepWidth`. */
function measureColumns(lines: readonly TableLine[], maxStepWidth: number): number[] {
  const widths: number[] = [];
  for (const { label, cells } of lines) {
    if (cells.length === 0 && widthOf(label) > maxStepWidth) continue;
    for (const [at, text] of [label, ...cells].entries()) widths[at] = Math.max(widths[at] ?? 0, widthOf(text));
  }
  return widths;
}

function drawMarkdown(lines: readonly TableLine[], sheet: Sheet): string {
  // A column has room for the longest answer, so that the bars can stay in line.
  const widths = measureColumns(lines, maxLabelWidth).map((width, at) => {
    const asksForState = sheet.rows.some(({ cells }) => cells[at - 1]?.kind === "state");
    return asksForState ? Math.max(width, "FOLLOWING".length) : width;
  });
  const draw = (texts: readonly string[]) =>
    `| ${widths.map((width, at) => pad(texts[at] ?? "", width)).join(" | ")} |`;
  const [head, ...rows] = lines.map(({ label, cells }) => draw([label.replaceAll("|", "\\|"), ...cells]));
  return [head, draw(widths.map((width) => "-".repeat(width))), ...rows].join("\n");
}

/** Returns one table, unless the columns fit into `maxWidth` only in several parts. */
export function drawText(lines: readonly TableLine[], maxWidth: number): string[] {
  // The label of a step has no cells in its row, so it may extend over the columns.
  const [labelWidth = 0, ...widths] = measureColumns(lines, 0);
  const parts: number[][] = [];
  /** The width that is left in the last part. Each column also takes two spaces. */
  let room = 0;
  for (const [column, width] of widths.entries()) {
    if (room < width + 2) {
      parts.push([]);
      room = maxWidth - 1 - labelWidth;
    }
    parts.at(-1)?.push(column);
    room -= width + 2;
  }
  const draw = ({ label, cells }: TableLine, part: readonly number[]) =>
    ` ${[pad(label, labelWidth), ...part.map((at) => pad(cells[at] ?? "", widths[at] ?? 0))].join("  ")}`.trimEnd();
  return parts.map((part) => lines.map((line) => draw(line, part)).join("\n"));
}
