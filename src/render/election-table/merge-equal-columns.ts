import type { Board, BoardCell, BoardRow, CellForm } from "./table-types.ts";

/** Builds the heading of a merged column from the headings of its original columns. */
export type HeaderJoiner = (heads: readonly string[]) => string;

/** Returns a key for one server's column of the election table. Columns with equal keys can be merged. */
function columnKeyOf({ rows }: Board, column: number): string {
  return rows
    .map(({ cells }) => {
      const cell = cells[column];
      return cell ? `${cell.changed ? "*" : ""}${cell.shared ?? cell.text}` : "";
    })
    .join("\n");
}

/**
 * Groups the columns that have identical cells.
 *
 * @param adjacentOnly whether to group only adjacent columns
 */
export function findEqualColumns(board: Board, adjacentOnly: boolean): number[][] {
  const groups: number[][] = [];
  const known = new Map<string, number[]>();
  board.columns.forEach((_, column) => {
    const key = columnKeyOf(board, column);
    const group = known.get(key);
    if (group && (!adjacentOnly || group === groups.at(-1))) group.push(column);
    else {
      const columns = [column];
      groups.push(columns);
      known.set(key, columns);
    }
  });
  return groups;
}

/**
 * Merges columns that have identical cells.
 *
 * @param adjacentOnly whether to merge only adjacent columns
 */
export function mergeEqualColumns(board: Board, join: HeaderJoiner, adjacentOnly: boolean): Board {
  const groups = findEqualColumns(board, adjacentOnly);
  if (groups.length === board.columns.length) return board;
  const mergedIndexOf = (column: number) => groups.findIndex((columns) => columns.includes(column));
  return {
    ...board,
    columns: groups.map((columns) => join(columns.map((column) => board.columns[column] ?? ""))),
    rows: board.rows.map((row) => ({
      ...remapArrows(row, mergedIndexOf),
      cells: row.cells.length === 0 ? [] : groups.flatMap(mergedCellOf(row)),
    })),
  };
}

/**
 * Points a row's vote arrows to the merged columns. `network` is dropped, because one merged column can hold servers
 * from both sides of a partition.
 */
function remapArrows({ network: _, ...row }: BoardRow, mergedIndexOf: (column: number) => number): BoardRow {
  const { taken, elected } = row;
  const once = (columns: readonly number[]) => [...new Set(columns.map(mergedIndexOf))];
  const arrows = new Map(
    taken?.map((vote) => [
      mergedIndexOf(vote.to),
      { ...vote, from: mergedIndexOf(vote.from), to: mergedIndexOf(vote.to) },
    ]),
  );
  return {
    ...row,
    ...(taken && { taken: [...arrows.values()].filter(({ from, to }) => from !== to) }),
    ...(elected && { elected: { ...elected, leader: mergedIndexOf(elected.leader), voters: once(elected.voters) } }),
  };
}

function mergedCellOf({ cells }: BoardRow) {
  return (columns: readonly number[]): BoardCell[] => {
    const cell = cells[columns[0] ?? 0];
    if (!cell) return [];
    if (columns.length === 1 || cell.shared === undefined) return [cell];
    const { tight: _, short: __, ...rest } = cell;
    return [{ ...rest, text: cell.shared }];
  };
}

/** Removes the extra rows, such as the row of zxids, that are needed only if the cells are abbreviated. */
export function dropShortOnlyRows(board: Board): Board {
  return { ...board, rows: board.rows.filter(({ onlyShort }) => !onlyShort) };
}

const cellForms: Readonly<Record<CellForm, (cell: BoardCell) => string | undefined>> = {
  tight: ({ tight }) => tight,
  narrow: ({ tight, short }) => tight ?? short,
  short: ({ short }) => short,
  shortest: ({ shortest, short }) => shortest ?? short,
};

/** Abbreviates the cells and vote counts of an election table. A cell that has no such abbreviation keeps its text. */
export function shortenCells(board: Board, form: CellForm): Board {
  const rows = board.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => ({ ...cell, text: cellForms[form](cell) ?? cell.text })),
    ...(row.shortCount !== undefined && { count: row.shortCount }),
  }));
  return { ...board, rows };
}

/** Returns the election table with only the server columns `from` (inclusive) to `to` (exclusive). */
export function sliceColumns(board: Board, from: number, to: number): Board {
  return {
    ...board,
    columns: board.columns.slice(from, to),
    rows: board.rows.map((row) => ({ ...row, cells: row.cells.slice(from, to) })),
  };
}
