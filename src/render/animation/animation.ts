/** An election as an animation. Each scene makes one point and shows the board rows reached so far. */

import { groupBy } from "../../trace/view/group-by.ts";
import type { Block } from "../blocks.ts";
import type { BoardCell, BoardRow } from "../board/board.ts";
import { buildSlide } from "../picture/slide.ts";
import { splitIntoCaptions } from "./captions.ts";

export interface Animation {
  readonly title: string;
  /** The election rule: what a vote is, and how many votes are needed. */
  readonly rule: string;
  /** The column headings: the servers, followed by any extra column. */
  readonly columns: readonly string[];
  readonly rows: readonly BoardRow[];
  readonly scenes: readonly Scene[];
}

export interface Scene {
  readonly caption: string;
  /** The current state of each column. */
  readonly cells: readonly BoardCell[];
  /** The range of board rows to show. `from` is inclusive and `to` is exclusive. */
  readonly rows: readonly [from: number, to: number];
  readonly message?: Message;
  /** A comparison of two votes, with the fields in the order in which they are compared. */
  readonly compared?: readonly ComparedField[];
  /** The votes that each server has received, by column. */
  readonly known?: readonly (readonly KnownVote[])[];
  /** The place in the real system's source code that this scene corresponds to. */
  readonly source?: string;
  /** Each server's last write, if known. */
  readonly writes?: readonly string[];
  /** The step's label, if this scene starts a step. The page lets the user jump to such scenes. */
  readonly begins?: string;
}

/** A message between columns. `taken`: a vote is adopted. `refused`: it is not. `counted`: the votes elect a leader. */
export interface Message {
  readonly kind: "taken" | "refused" | "counted" | "sent";
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly text: string;
}

/** A vote that a server has received. `agrees` is true if it matches the server's own vote. */
export interface KnownVote {
  readonly from: string;
  readonly text: string;
  readonly agrees?: boolean;
}

export interface ComparedField {
  readonly field: string;
  /** The comparison, such as `8 > 7`, or a note that the field is not compared. */
  readonly text: string;
  /** `decides`: this field decides the comparison. `equal`: it is a tie. `idle`: an earlier field already decided. */
  readonly kind: "equal" | "decides" | "idle";
}

/** Builds an animation with one scene per board row. Returns undefined if the blocks contain no board. */
export function buildAnimation(blocks: readonly Block[]): Animation | undefined {
  const slide = buildSlide(blocks);
  if (!slide) return undefined;
  const { columns, rows } = slide.board;
  const after = blocks.slice(blocks.findIndex(({ kind }) => kind === "board") + 1);
  const notes = after.flatMap((block) => ("text" in block && block.text !== "" ? splitIntoCaptions(block.text) : []));
  let cells: readonly BoardCell[] = [];
  const scenes = rows.map((row, at): Scene => {
    if (row.cells.length > 0) cells = row.cells;
    const begins = row.within ? {} : { begins: row.label };
    return {
      caption: row.within ? `${row.label}: ${describeChanges(row, rows[at - 1], columns)}` : row.label,
      cells,
      rows: [Math.max(0, at - maxRowsAbove), at + 1],
      ...begins,
    };
  });
  const all: Scene["rows"] = [Math.max(0, rows.length - maxRowsAbove - 1), rows.length];
  const last = notes.map((caption): Scene => ({ caption, cells, rows: all }));
  return { title: slide.title, rule: [slide.rule, slide.why].join(" "), columns, rows, scenes: [...scenes, ...last] };
}

/** Describes the cells that changed from the row above, for example "S1 stands · S2, S4 votes S1". */
function describeChanges(row: BoardRow, above: BoardRow | undefined, columns: readonly string[]): string {
  const news = row.cells.flatMap(({ text }, column) =>
    text === above?.cells[column]?.text ? [] : [{ text, name: columns[column] ?? "" }],
  );
  return groupBy(news, ({ text }) => text)
    .map((same) => `${same.map(({ name }) => name).join(", ")} ${same[0].text}`)
    .join(" · ");
}

/** Maximum number of earlier rows that stay visible above the newest one. */
export const maxRowsAbove = 6;
