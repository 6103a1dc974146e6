import type { HeaderJoiner } from "./election-table/merge-equal-columns.ts";
import type { ElectionTable } from "./election-table/table-types.ts";

/**
 * Selects the colour of a text in a table cell. `won` marks a success, such as a vote that the receiver adopts. `lost`
 * marks a failure, such as a rejected vote or a lost write. `agreed` marks a vote that matches the receiver's own.
 */
export type Tone = "won" | "lost" | "agreed";

export interface CellLine {
  readonly text: string;
  /** A shorter text for this line of a table cell, used if the table is too wide. */
  readonly short?: string;
  /** The preferred position at which to break the text if it does not fit. */
  readonly breakAt?: number;
  readonly tone?: Tone | "changed" | "quorum";
}

export type Cell = readonly CellLine[];

export interface Table {
  readonly head: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
  /**
   * The index of the column that takes up spare terminal width. If the table is too wide, this column shrinks first.
   */
  readonly flexible: number | undefined;
  /**
   * Names two columns that can be stacked into one if the table is too wide.
   * - `column`, `into`: in each row, the text of `column` is printed above the text of `into`
   * - `head`: the merged column's heading
   * - `marked`: set if the lower text can start with a `*` that marks a change. The upper text is then indented to line
   *   up.
   */
  readonly joins?: {
    readonly column: number;
    readonly into: number;
    readonly head: string;
    readonly marked?: true;
  };
}

/** A piece of output, such as a heading or a table. It can be rendered as terminal text or as Markdown. */
export type Block =
  | { readonly kind: "title" | "heading" | "subheading"; readonly text: string; readonly note?: string }
  | { readonly kind: "line"; readonly text: string; readonly tone?: "strong" | "quiet" | "bad" }
  /**
   * An indented paragraph with an optional label on its left. Set `whole` to keep the text in one piece, without line
   * wrapping, as a quotation requires.
   */
  | {
      readonly kind: "entry";
      readonly label?: string;
      readonly text: string;
      readonly note?: string;
      readonly whole?: boolean;
      /** Turns the paragraph into an item of an indented, numbered list. For example, 2 prints "2." before the text. */
      readonly step?: number;
    }
  /** A shell command. It is never wrapped, so that it can be copied. */
  | { readonly kind: "command"; readonly text: string }
  | { readonly kind: "table"; readonly table: Table }
  /**
   * A table that shows an election, normally with one column per server. To save width, identical columns may be
   * merged. `join` then builds the heading of the merged column.
   */
  | { readonly kind: "election-table"; readonly electionTable: ElectionTable; readonly join: HeaderJoiner };
