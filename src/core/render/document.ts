import type { Headline } from "../messages/election-table.en.ts";
import type { HeaderJoiner } from "./election-table/columns.ts";
import type { ElectionTable } from "./election-table/table.ts";

/**
 * `won` marks a success such as an adopted vote, `lost` a failure, and `agreed` a vote that matches the receiver's own.
 */
export type Tone = "won" | "lost" | "agreed";

export interface CellLine {
  readonly text: string;
  /** Used if the table is too wide. */
  readonly short?: string;
  /** Where to break the text if it does not fit. */
  readonly breakAt?: number;
  readonly tone?: Tone | "changed" | "quorum";
  /** A changed vote. A terminal may have no colours, so it puts a `*` first. */
  readonly isMarked?: boolean;
}

export type Cell = readonly CellLine[];

export interface Table {
  readonly head: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
  /** The column that takes up spare width, and shrinks first. */
  readonly flexible: number | undefined;
  /**
   * If the table is too wide, `column` is printed above `into`, under the heading `head`. With `marked`, the lower text
   * can start with a `*`, so the upper text is indented to line up.
   */
  readonly joins?: {
    readonly column: number;
    readonly into: number;
    readonly head: string;
    readonly marked?: true;
  };
}

/** A piece of output, which can be rendered as terminal text or as Markdown. */
export type Block =
  | {
      readonly kind: "title" | "heading" | "subheading";
      readonly text: string;
      readonly note?: string;
      /** The commands within the note of a subheading. They are not wrapped. */
      readonly commands?: readonly string[];
    }
  | {
      readonly kind: "line";
      readonly text: string;
      readonly tone?: "strong" | "quiet" | "bad";
      /** Set on the first line above an election table. A slide shows it as its title. */
      readonly headline?: Headline;
      /** A note that explains a number in the table. On a full screen, the other notes give way first. */
      readonly isEssential?: boolean;
      /** The commands within `text`. They are not wrapped. */
      readonly commands?: readonly string[];
    }
  /** An indented paragraph. With `whole` it is not wrapped, as a quotation requires. */
  | {
      readonly kind: "entry";
      readonly label?: string;
      readonly text: string;
      readonly note?: string;
      readonly whole?: boolean;
      /** Explains changed votes, so a terminal puts their `*` first. */
      readonly isMarked?: boolean;
      readonly isEssential?: boolean;
      /** Makes the paragraph an item of a numbered list. */
      readonly step?: number;
      readonly commands?: readonly string[];
    }
  /** Never wrapped, so that it can be copied. */
  | { readonly kind: "command"; readonly text: string }
  /** Lines of a log or of a program's output. They are never wrapped. */
  | { readonly kind: "excerpt"; readonly lines: readonly string[] }
  | { readonly kind: "table"; readonly table: Table }
  /** To save width, identical columns may be merged. `join` then builds their heading. */
  | { readonly kind: "election-table"; readonly electionTable: ElectionTable; readonly join: HeaderJoiner };

export function isEssential(block: Block): block is Extract<Block, { kind: "line" | "entry" }> {
  return "isEssential" in block && block.isEssential === true;
}

/** Removes the last note below the election table that is not essential. Returns false if there is none. */
export function dropLastNote(blocks: Block[]): boolean {
  const last = blocks.findLastIndex((block) => !isEssential(block));
  if (last < 0 || blocks[last]?.kind === "election-table") return false;
  blocks.splice(last, 1);
  return true;
}
