/** Lays out the screens of `simulate --play`. Each leaves room for the prompt. */
import { type Block, isEssential } from "../../core/render/document.ts";
import { drawElectionTable, linesOf } from "../../core/render/election-table/text.ts";
import type { Style } from "../../core/render/style.ts";
import { blocksToText, renderEachBlock } from "../../core/render/terminal-text.ts";
import type { Screen } from "./screen.ts";

export interface TableBlocks {
  /** The first sentence, which names the winner. */
  readonly headline: Block;
  readonly legend: readonly Block[];
  readonly table: Extract<Block, { kind: "election-table" }>;
  readonly notes: readonly Block[];
}

/** Returns undefined if there is no election table. */
export function splitAtTable([headline, ...blocks]: readonly Block[]): TableBlocks | undefined {
  const table = blocks.find((block) => block.kind === "election-table");
  if (!headline || !table) return undefined;
  const index = blocks.indexOf(table);
  return { headline, legend: blocks.slice(0, index), table, notes: blocks.slice(index + 1) };
}

/** If the prompt refuses a line, its answer and the next prompt must not push the column headings off the screen. */
const replyHeight = 2;

interface DrawnRow {
  readonly text: string;
  /** The number of the step that has begun last. It is 0 before the first. */
  readonly step: number;
  /** A row of zxids or epochs belongs to the row above it. */
  readonly isDetail: boolean;
}

/** A run's table, drawn for one width. */
export class TableScreens {
  readonly style: Style;
  readonly rows: readonly DrawnRow[];
  /** The number of steps before the first row. Only `--step` leaves any out. */
  readonly #earlierSteps: number;
  readonly #blocks: TableBlocks;
  readonly #screen: Screen;
  /** The column headings, below a line that explains shortened cells. */
  readonly #head: string;
  /** The tables of the columns that do not fit next to the first ones. */
  readonly #otherColumns: readonly string[];

  /** @param stepLines the line of the trace on which each step begins */
  constructor(blocks: TableBlocks, stepLines: readonly number[], screen: Screen) {
    this.style = screen.style;
    this.#blocks = blocks;
    this.#screen = screen;
    const [table, ...otherColumns] = drawElectionTable(blocks.table.electionTable, blocks.table.join, this.style);
    if (!table) throw new Error("the election table has no columns");
    this.#head = toText([...table.legend, ...table.head]);
    this.#otherColumns = otherColumns.map((part) => toText(["", ...linesOf(part)]));

    const stepAt = (line: number) => stepLines.findLastIndex((stepLine) => stepLine <= line) + 1;
    const first = table.shownRows.find(({ line }) => line !== undefined);
    this.#earlierSteps = Math.max(0, stepAt(first?.line ?? 0) - (first?.isInitialState ? 0 : 1));
    let step = this.#earlierSteps;
    this.rows = table.shownRows.map(({ line }, index) => {
      if (line !== undefined) step = stepAt(line);
      return { text: toText(table.rows[index] ?? []), step, isDetail: line === undefined };
    });
  }

  /** The number of steps that have begun when `shown` rows are in view. */
  countSteps(shown: number): number {
    return this.rows[shown - 1]?.step ?? this.#earlierSteps;
  }

  /** The number of rows up to the end of a step. */
  countRows(lastStep: number): number {
    return this.rows.findLastIndex(({ step }) => step <= lastStep) + 1;
  }

  /** The first `shown` rows, and then `below`. On a full screen, the legend gives way, and then the oldest rows. */
  renderRows(shown: number, below = ""): string {
    const from = (first: number) => this.#renderTable(first, shown) + below;
    const { legend } = this.#blocks;
    const withLegend = legend.length === 0 ? from(0) : `${blocksToText(legend, this.style)}\n${from(0)}`;
    if (this.#fits(withLegend)) return withLegend;
    let first = Math.max(0, shown - this.#screen.capacity);
    const isCutOff = (row: number) => row > 0 && this.rows[row]?.isDetail;
    while (first < shown - 1 && (isCutOff(first) || !this.#fits(from(first)))) first++;
    return from(first);
  }

  /** The first screen has the newest rows, the result and its reasons. Notes that do not fit follow on more screens. */
  renderResult(): string[] {
    const newestRows = this.#renderNewestRows();
    const notes = repeatLabels(this.#blocks.notes);
    const renderBelow = (chosen: ReadonlySet<Block>) => {
      const headline = `\n${blocksToText([this.#blocks.headline], this.style)}`;
      return headline + this.#renderNotes(notes.filter((note) => chosen.has(note))).join("");
    };
    const chosen = new Set<Block>();
    for (const note of rankNotes(notes)) {
      if (!this.#fits(newestRows + renderBelow(new Set([...chosen, note])))) break;
      chosen.add(note);
    }
    // A subheading stays with the table below it.
    const lastChosen = [...chosen].at(-1);
    if (lastChosen?.kind === "subheading") chosen.delete(lastChosen);

    const rest = [...this.#otherColumns, ...this.#renderNotes(notes.filter((note) => !chosen.has(note)))];
    const laterScreens = this.#fillScreens(rest).map((text) =>
      this.#fits(newestRows + text) ? this.renderRows(this.rows.length, text) : text,
    );
    return [this.renderRows(this.rows.length, renderBelow(chosen)), ...laterScreens];
  }

  /** The rows of the last step, or as many of them as fill half of the screen. */
  #renderNewestRows(): string {
    const total = this.rows.length;
    const isTooHigh = (first: number) =>
      this.#screen.heightOf(this.#renderTable(first, total)) > this.#screen.capacity / 2;
    let first = this.countRows(this.countSteps(total) - 1);
    while (first < total - 1 && isTooHigh(first)) first++;
    return this.#renderTable(first, total);
  }

  #renderTable(from: number, to: number): string {
    const rows = this.rows.slice(from, to);
    return this.#head + rows.map(({ text }) => text).join("");
  }

  /** The first text begins with an empty line. */
  #renderNotes(notes: readonly Block[]): string[] {
    const texts = renderEachBlock(blankRepeatedLabels(notes), this.style);
    return texts.map((text, index) => (index === 0 ? `\n${text}\n` : `${text}\n`));
  }

  /** Only a text that is higher than the screen is broken. */
  #fillScreens(texts: readonly string[]): string[] {
    const screens: string[] = [];
    for (const text of texts.flatMap((whole) => (this.#fits(`\n${whole}`) ? whole : whole.split(/(?<=\n)/)))) {
      const last = screens.at(-1);
      if (last !== undefined && this.#fits(last + text)) screens.splice(-1, 1, last + text);
      else screens.push(text.startsWith("\n") ? text : `\n${text}`);
    }
    return screens;
  }

  #fits(text: string): boolean {
    return this.#screen.heightOf(text) + replyHeight <= this.#screen.capacity;
  }
}

function toText(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join("");
}

/** Where the deciding value came from, then why the votes changed, each from the newest step back. Then the others. */
function rankNotes(notes: readonly Block[]): Set<Block> {
  const newestFirst = notes.toReversed();
  const voteReasons = newestFirst.filter((note) => note.kind === "entry" && note.isMarked);
  return new Set([...newestFirst.filter(isEssential), ...voteReasons, ...notes]);
}

/** Only the first note of a step has a label such as "Step 2", but any of them can be the first on its screen. */
function repeatLabels(notes: readonly Block[]): Block[] {
  let label = "";
  return notes.map((note) => {
    if (note.kind !== "entry" || note.label === undefined) return note;
    label = note.label || label;
    return { ...note, label };
  });
}

function blankRepeatedLabels(notes: readonly Block[]): Block[] {
  return notes.map((note, index) => {
    const above = notes[index - 1];
    const isRepeated = note.kind === "entry" && above?.kind === "entry" && note.label && note.label === above.label;
    return isRepeated ? { ...note, label: "" } : note;
  });
}
