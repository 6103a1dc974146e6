import type { HeaderJoiner } from "./election-table/merge-equal-columns.ts";
import type { ElectionTable } from "./election-table/table-types.ts";

/**
 * Selects the colour of a received vote. It `won` or `lost` against the receiver's own vote, or `agreed` with it. An
 * ignored vote counts as `lost`.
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
  /** The index of the one column that grows or shrinks to fit the terminal. */
  readonly flexible: number | undefined;
  /**
   * Two columns to merge if the table is too wide.
   * - `column`, `into`: in each row, the text of `column` is printed above the text of `into`
   * - `head`: the merged column's heading
   * - `marked`: indents the upper text to leave room for a `*`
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
   * An indented paragraph with an optional label on its left. If `whole` is set, the text is a quotation and is never
   * wrapped.
   */
  | {
      readonly kind: "entry";
      readonly label?: string;
      readonly text: string;
      readonly note?: string;
      readonly whole?: boolean;
      /** If set, the paragraph is a nested list item with this number. */
      readonly step?: number;
    }
  /** A shell command. It is never wrapped, so that it can be copied. */
  | { readonly kind: "command"; readonly text: string }
  | { readonly kind: "table"; readonly table: Table }
  /**
   * An election drawn as a table with one column per server. `join` builds the heading of a column that several servers
   * share.
   */
  | { readonly kind: "election-table"; readonly electionTable: ElectionTable; readonly join: HeaderJoiner };
