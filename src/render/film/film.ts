/** An election as a film: one thought a scene, above the rows of the board that are known by then. */

import { groupBy } from "../../trace/view/group-by.ts";
import type { Block } from "../blocks.ts";
import type { BoardCell, BoardRow } from "../board/board.ts";
import { buildSlide } from "../picture/slide.ts";
import { splitIntoCaptions } from "./captions.ts";

export interface Film {
  readonly title: string;
  /** What a vote is, and how many are needed. */
  readonly rule: string;
  /** The servers, and what else has a column. */
  readonly columns: readonly string[];
  readonly rows: readonly BoardRow[];
  readonly scenes: readonly Scene[];
}

export interface Scene {
  readonly caption: string;
  /** What all are now. */
  readonly cells: readonly BoardCell[];
  /** The rows of the board that are shown: from one up to another, which is not. */
  readonly rows: readonly [from: number, to: number];
  readonly message?: Message;
  /** Two votes, field by field, in the order in which they are compared. */
  readonly compared?: readonly ComparedField[];
  /** The votes that each server knows, by column. */
  readonly known?: readonly (readonly KnownVote[])[];
  /** What runs in the program's own source. */
  readonly source?: string;
  /** What each server has written last, where it is known. */
  readonly writes?: readonly string[];
  /** It begins a step: where a reader may want to go. */
  readonly begins?: string;
}

/** What travels between columns. `taken`: a vote is taken over; `refused`: it is not; `counted`: votes elect a leader. */
export interface Message {
  readonly kind: "taken" | "refused" | "counted" | "sent";
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly text: string;
}

/** `agrees`: it is the vote of the server that knows it. */
export interface KnownVote {
  readonly from: string;
  readonly text: string;
  readonly agrees?: boolean;
}

export interface ComparedField {
  readonly field: string;
  /** `8 > 7`, or that it is not compared. */
  readonly text: string;
  /** `decides`: this field does; `equal`; `idle`: it is not looked at. */
  readonly kind: "equal" | "decides" | "idle";
}

/** The film of any board: a scene a row. */
export function buildFilm(blocks: readonly Block[]): Film | undefined {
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
      caption: row.within ? `${row.label}: ${newsIn(row, rows[at - 1], columns)}` : row.label,
      cells,
      rows: [Math.max(0, at - maxRowsAbove), at + 1],
      ...begins,
    };
  });
  const all: Scene["rows"] = [Math.max(0, rows.length - maxRowsAbove - 1), rows.length];
  const last = notes.map((caption): Scene => ({ caption, cells, rows: all }));
  return { title: slide.title, rule: [slide.rule, slide.why].join(" "), columns, rows, scenes: [...scenes, ...last] };
}

/** What servers are that were something else in the row above: "S1 stands · S2, S4 votes S1". */
function newsIn(row: BoardRow, above: BoardRow | undefined, columns: readonly string[]): string {
  const news = row.cells.flatMap(({ text }, column) =>
    text === above?.cells[column]?.text ? [] : [{ text, name: columns[column] ?? "" }],
  );
  return groupBy(news, ({ text }) => text)
    .map((same) => `${same.map(({ name }) => name).join(", ")} ${same[0].text}`)
    .join(" · ");
}

/** So many rows stay in sight above the newest one. */
export const maxRowsAbove = 6;
