import type { BoardMessages } from "../../locales/en/board.ts";
import type { BoardRow } from "../../render/board/board.ts";
import type { OwnEvent } from "../../trace/format/protocol-events.ts";
import type { Chapter } from "./chapters.ts";

/** Rows of a board that still fit a screen with what stands above and below them; and a slide. */
export const maxScreenRows = 20;
export const maxSlideRows = 9;
/** Of a story that is too long even when folded, so many steps are shown at its beginning. */
const atFirst = 3;

/** A long story as short as so many rows want it: the last election in full, each other step in one row. */
export function collapseChapters<E extends OwnEvent>(
  chapters: readonly Chapter<E>[],
  words: BoardMessages,
  most: number,
): readonly Chapter<E>[] {
  if (rowsIn(chapters) <= most) return chapters;
  const last = chapters.findLastIndex(({ elected }) => elected.length > 0);
  const short = chapters.map((chapter, at) => (at < last ? inOneRow(chapter, words) : chapter));
  if (rowsIn(short) <= most) return short;
  const rest = short.map((chapter, at) => (at === last ? chapter : inOneRow(chapter, words)));
  return rowsIn(rest) <= most ? rest : withoutMiddle(rest, words, most);
}

function rowsIn<E extends OwnEvent>(chapters: readonly Chapter<E>[]): number {
  return chapters.reduce((sum, { rows }) => sum + rows.length, 0);
}

function inOneRow<E extends OwnEvent>(chapter: Chapter<E>, words: BoardMessages): Chapter<E> {
  const { rows, elected, label, segment } = chapter;
  const end = rows.at(-1);
  if (!end || !segment.step || rows.length < 2) return chapter;
  const [leader] = elected;
  return { ...chapter, rows: [{ label: leader === undefined ? label : words.wins(label, leader), cells: end.cells }] };
}

function withoutMiddle<E extends OwnEvent>(
  chapters: readonly Chapter<E>[],
  words: BoardMessages,
  most: number,
): Chapter<E>[] {
  const head = chapters.slice(0, atFirst);
  let from = chapters.length - 1;
  while (from > atFirst + 1 && rowsIn([...head, ...chapters.slice(from - 1)]) < most) from--;
  const [next, end] = [chapters[atFirst], chapters[from - 1]];
  if (!next || !end) return [...chapters];
  const leftOut: BoardRow = { label: words.moreSteps(next.segment.number, end.segment.number), cells: [] };
  return [...head, { ...next, rows: [leftOut], elected: [] }, ...chapters.slice(from)];
}
