/** The text of an election table in pieces, so that a terminal can show it row by row. */
import type { Block } from "./document.ts";
import { drawElectionTable, linesOf } from "./election-table/text.ts";
import type { Style } from "./style.ts";
import { renderEachBlock } from "./terminal-text.ts";

/** The text of `blocksToText`, in pieces of whole lines. */
export interface TableParts {
  /** The first sentence, which names the winner. */
  readonly headline: string;
  readonly legend: string;
  /** Explains shortened cells. An empty line separates it from `legend`. */
  readonly abbreviations: string;
  readonly columnHeadings: string;
  readonly rows: readonly string[];
  /** The text below the election table, starting with an empty line. It includes the columns that did not fit. */
  readonly footer: string;
}

/** Returns undefined if there is no election table. */
export function blocksToTableParts(blocks: readonly Block[], style: Style): TableParts | undefined {
  const at = blocks.findIndex(({ kind }) => kind === "election-table");
  const block = blocks[at];
  if (block?.kind !== "election-table") return undefined;
  const [table, ...otherColumns] = drawElectionTable(block.electionTable, block.join, style);
  if (!table) return undefined;
  const texts = renderEachBlock(blocks, style);
  const above = texts.slice(0, at);
  const toText = (lines: readonly string[]) => lines.map((line) => `${line}\n`).join("");
  return {
    headline: toText(above.slice(0, 1)),
    legend: toText(above.slice(1)),
    abbreviations: toText(table.legend),
    columnHeadings: toText(table.head),
    rows: table.rows.map(toText),
    footer: toText([...otherColumns.flatMap((part) => ["", ...linesOf(part)]), ...texts.slice(at + 1)]),
  };
}
