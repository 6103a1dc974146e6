/** Renders blocks as terminal text: wraps each to the width, colours it, and puts empty lines between some. */

import { keepLanguage } from "../text/shell-quote.ts";
import { drawBoxTable } from "./box-table/draw.ts";
import type { Block } from "./document.ts";
import { drawElectionTable, linesOf } from "./election-table/text.ts";
import type { Style } from "./style.ts";
import { widthOf, wrap } from "./text-width.ts";

type Entry = Extract<Block, { kind: "entry" }>;
type Heading = Extract<Block, { kind: "title" | "heading" | "subheading" }>;
type Line = Extract<Block, { kind: "line" }>;

const indent = "  ";

export function blocksToText(blocks: readonly Block[], style: Style): string {
  return `${renderEachBlock(blocks, style).join("\n")}\n`;
}

/** A block's text starts with the empty line before it, if any, and has no final line break. */
export function renderEachBlock(blocks: readonly Block[], style: Style): string[] {
  let labelWidth = 0;
  return blocks.map((block, at) => {
    const previous = blocks[at - 1];
    // Consecutive entries form a list, whose labels are padded to one width.
    if (block.kind === "entry" && previous?.kind !== "entry") labelWidth = widestLabel(blocks, at);
    const shown = keepLanguageInCommands(block, style);
    const text = renderBlock(style.ascii ? toAscii(shown) : shown, labelWidth, style);
    return previous && needsEmptyLine(previous, block) ? `\n${text}` : text;
  });
}

function renderBlock(block: Block, labelWidth: number, style: Style): string {
  switch (block.kind) {
    case "line":
      return renderLine(block, style);
    case "entry":
      return block.step === undefined ? renderEntry(block, labelWidth, style) : renderNumberedItem(block, style);
    case "election-table":
      return drawElectionTable(block.electionTable, block.join, style)
        .map((part) => linesOf(part).join("\n"))
        .join("\n\n");
    case "table":
      return drawBoxTable(block.table, style);
    case "command":
      return indent + block.text;
    case "excerpt":
      return block.lines.map((line) => (indent + line).trimEnd()).join("\n");
    case "title":
      return renderTitle(block, style);
    case "heading":
      return renderHeading(block, style);
    case "subheading":
      return renderSubheading(block, style);
  }
}

function needsEmptyLine(previous: Block, block: Block): boolean {
  const isAfterTable = previous.kind === "table" || previous.kind === "election-table";
  switch (block.kind) {
    case "line":
      return isAfterTable || previous.kind === "entry" || previous.kind === "excerpt";
    case "entry":
      return isAfterTable || previous.kind === "line";
    case "table":
    case "election-table":
    case "excerpt":
      return previous.kind !== "subheading";
    case "command":
    case "subheading":
      return previous.kind !== "entry";
    case "title":
    case "heading":
      return true;
  }
}

function renderLine({ text, tone, commands }: Line, { chalk, width }: Style): string {
  const lines = wrap(text, width, commands);
  if (!tone) return lines.join("\n");
  const colour = { strong: chalk.bold, quiet: chalk.dim, bad: chalk.red }[tone];
  return lines.map((line) => colour(line)).join("\n");
}

function renderEntry(
  { label, text, note, whole, isMarked, commands }: Entry,
  labelWidth: number,
  { chalk, width }: Style,
): string {
  const padding = " ".repeat(labelWidth - widthOf(label ?? "") + indent.length);
  const start = label === undefined ? indent : `${indent}${chalk.bold(label)}${padding}`;
  const hang = " ".repeat(label === undefined ? indent.length : 2 * indent.length + labelWidth);
  const marked = isMarked ? `* ${text}` : text;
  const [first = "", ...rest] = whole ? [marked] : wrap(marked, width - hang.length, commands);
  const notes = note === undefined ? [] : wrap(note, width - hang.length).map((line) => hang + chalk.dim(line));
  return [start + first, ...rest.map((line) => hang + line), ...notes].join("\n");
}

function renderNumberedItem({ step, text, commands }: Entry, { width }: Style): string {
  const marker = `${indent}${indent}${step}. `;
  return marker + wrap(text, width - marker.length, commands).join(`\n${" ".repeat(marker.length)}`);
}

function widestLabel(blocks: readonly Block[], from: number): number {
  let widest = 0;
  for (let at = from; at < blocks.length; at++) {
    const block = blocks[at];
    if (block?.kind !== "entry") break;
    widest = Math.max(widest, widthOf(block.label ?? ""));
  }
  return widest;
}

/** The note goes below the title. */
function renderTitle({ text, note }: Heading, { chalk, width }: Style): string {
  const noteLines = note === undefined ? [] : wrap(note, width);
  return [chalk.bold(text), ...noteLines].join("\n");
}

/** The note is left out if it does not fit on the first line. */
function renderHeading({ text, note }: Heading, { chalk, width }: Style): string {
  const [first = "", ...rest] = wrap(text, width);
  const shownNote = note && fitsBeside(first, note, width) ? `  ${chalk.dim(note)}` : "";
  return [chalk.bold(first) + shownNote, ...rest.map((line) => chalk.bold(line))].join("\n");
}

/** The note goes below the text if it does not fit beside it. */
function renderSubheading({ text, note = "", commands }: Heading, { chalk, width }: Style): string {
  if (fitsBeside(text, note, width)) return `${chalk.bold(text)}  ${chalk.dim(note)}`.trimEnd();
  return [chalk.bold(text), ...wrap(note, width, commands).map((line) => chalk.dim(line))].join("\n");
}

function fitsBeside(text: string, note: string, width: number): boolean {
  return widthOf(text) + widthOf(note) + 2 <= width;
}

/** Only the commands that a block lists are changed, because other text may be the user's. */
function keepLanguageInCommands(block: Block, { program }: Style): Block {
  if (!("commands" in block && block.commands)) return block;
  let { text } = block;
  for (const command of block.commands) text = text.replaceAll(command, () => keepLanguage(command, program));
  return { ...block, text, commands: block.commands.map((command) => keepLanguage(command, program)) };
}

const asciiReplacements: Readonly<Record<string, string>> = { "…": "...", "×": "x", "§": "section " };

function toAscii(block: Block): Block {
  if (!("text" in block)) return block;
  const replace = (text: string) => text.replace(/[…×§]/g, (sign) => asciiReplacements[sign] ?? sign);
  const commands = "commands" in block && block.commands ? { commands: block.commands.map(replace) } : {};
  return { ...block, text: replace(block.text), ...commands };
}
