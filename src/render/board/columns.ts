import type { Board, BoardCell, BoardRow, CellForm } from "./board.ts";

/** Some columns side by side, and how the label of what they share is written. */
export type HeaderJoiner = (heads: readonly string[]) => string;

/** What two columns must have in common to become one. */
function storyOf({ rows }: Board, column: number): string {
  return rows
    .map(({ cells }) => {
      const cell = cells[column];
      return cell ? `${cell.changed ? "*" : ""}${cell.shared ?? cell.text}` : "";
    })
    .join("\n");
}

/**
 * Servers with the same story share a column.
 *
 * @param neighbours whether only those that stand side by side do
 */
export function mergeEqualColumns(board: Board, join: HeaderJoiner, neighbours: boolean): Board {
  const groups: { readonly story: string; readonly columns: number[] }[] = [];
  const known = new Map<string, number[]>();
  board.columns.forEach((_, column) => {
    const story = storyOf(board, column);
    const last = groups.at(-1);
    const group = neighbours ? (last?.story === story ? last.columns : undefined) : known.get(story);
    if (group) group.push(column);
    else {
      const columns = [column];
      groups.push({ story, columns });
      known.set(story, columns);
    }
  });
  if (groups.length === board.columns.length) return board;
  const placeOf = (column: number) => groups.findIndex(({ columns }) => columns.includes(column));
  return {
    ...board,
    columns: groups.map(({ columns }) => join(columns.map((column) => board.columns[column] ?? ""))),
    rows: board.rows.map((row) => ({
      ...moved(row, placeOf),
      cells: row.cells.length === 0 ? [] : groups.flatMap(shared(row)),
    })),
  };
}

/** The row's arrows between other columns. */
function moved(row: BoardRow, placeOf: (column: number) => number): BoardRow {
  const { taken, elected } = row;
  const once = (columns: readonly number[]) => [...new Set(columns.map(placeOf))];
  const arrows = new Map(
    taken?.map((vote) => [placeOf(vote.to), { ...vote, from: placeOf(vote.from), to: placeOf(vote.to) }]),
  );
  return {
    ...row,
    ...(taken && { taken: [...arrows.values()].filter(({ from, to }) => from !== to) }),
    ...(elected && { elected: { ...elected, leader: placeOf(elected.leader), voters: once(elected.voters) } }),
  };
}

function shared({ cells }: BoardRow) {
  return ({ columns }: { readonly columns: readonly number[] }): BoardCell[] => {
    const cell = cells[columns[0] ?? 0];
    if (!cell) return [];
    if (columns.length === 1 || cell.shared === undefined) return [cell];
    const { tight: _, short: __, ...rest } = cell;
    return [{ ...rest, text: cell.shared }];
  };
}

/** Without the rows that are there only for short cells. */
export function dropShortOnlyRows(board: Board): Board {
  return { ...board, rows: board.rows.filter(({ onlyShort }) => !onlyShort) };
}

const cellForms: Readonly<Record<CellForm, (cell: BoardCell) => string | undefined>> = {
  tight: ({ tight }) => tight,
  narrow: ({ tight, short }) => tight ?? short,
  short: ({ short }) => short,
  shortest: ({ shortest, short }) => shortest ?? short,
};

/** Returns the board with each cell in a shorter form, if it has one, and with the short form of each count. */
export function shortenCells(board: Board, form: CellForm): Board {
  const rows = board.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => ({ ...cell, text: cellForms[form](cell) ?? cell.text })),
    ...(row.shortCount !== undefined && { count: row.shortCount }),
  }));
  return { ...board, rows };
}

/** The columns from one up to another, which is left out. */
export function sliceColumns(board: Board, from: number, to: number): Board {
  return {
    ...board,
    columns: board.columns.slice(from, to),
    rows: board.rows.map((row) => ({ ...row, cells: row.cells.slice(from, to) })),
  };
}
