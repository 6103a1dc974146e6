import type { CellForm, ElectionTable, ElectionTableCell, ElectionTableRow } from "./table-types.ts";

/** Builds the heading of a merged column from the headings of its original columns. */
export type HeaderJoiner = (heads: readonly string[]) => string;

/** Joins all cells of one column into a string. Columns with the same string are equal and can be merged. */
function columnKeyOf({ rows }: ElectionTable, column: number): string {
  return rows
    .map(({ cells }) => {
      const cell = cells[column];
      return cell ? `${cell.changed ? "*" : ""}${cell.shared ?? cell.text}` : "";
    })
    .join("\n");
}

/** Finds the columns that have identical cells, and returns their indexes in groups. */
export function findEqualColumns(electionTable: ElectionTable, adjacentOnly: boolean): number[][] {
  const groups: number[][] = [];
  const known = new Map<string, number[]>();
  electionTable.columns.forEach((_, column) => {
    const key = columnKeyOf(electionTable, column);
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

/** Merges columns that have identical cells. With `adjacentOnly`, only neighbouring columns are merged. */
export function mergeEqualColumns(
  electionTable: ElectionTable,
  join: HeaderJoiner,
  adjacentOnly: boolean,
): ElectionTable {
  const groups = findEqualColumns(electionTable, adjacentOnly);
  if (groups.length === electionTable.columns.length) return electionTable;
  const mergedIndexOf = (column: number) => groups.findIndex((columns) => columns.includes(column));
  return {
    ...electionTable,
    columns: groups.map((columns) => join(columns.map((column) => electionTable.columns[column] ?? ""))),
    rows: electionTable.rows.map((row) => ({
      ...remapArrows(row, mergedIndexOf),
      cells: row.cells.length === 0 ? [] : groups.flatMap(mergedCellOf(row)),
    })),
  };
}

/**
 * Updates the column indexes of a table row's vote arrows, after identical columns were merged.
 *
 * Also removes the row's `network` field. A network partition cannot be drawn any more, because one column may now hold
 * servers from both sides.
 */
function remapArrows(
  { network: _, ...row }: ElectionTableRow,
  mergedIndexOf: (column: number) => number,
): ElectionTableRow {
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

function mergedCellOf({ cells }: ElectionTableRow) {
  return (columns: readonly number[]): ElectionTableCell[] => {
    const cell = cells[columns[0] ?? 0];
    if (!cell) return [];
    if (columns.length === 1 || cell.shared === undefined) return [cell];
    const { tight: _, short: __, ...rest } = cell;
    return [{ ...rest, text: cell.shared }];
  };
}

/**
 * Removes the helper rows from an election table whose votes are printed in full. For example, a separate row of zxids
 * is needed only when a vote `(1, 8)` is shortened to `S1`.
 */
export function dropShortOnlyRows(electionTable: ElectionTable): ElectionTable {
  return { ...electionTable, rows: electionTable.rows.filter(({ onlyShort }) => !onlyShort) };
}

const cellForms: Readonly<Record<CellForm, (cell: ElectionTableCell) => string | undefined>> = {
  tight: ({ tight }) => tight,
  narrow: ({ tight, short }) => tight ?? short,
  short: ({ short }) => short,
  shortest: ({ shortest, short }) => shortest ?? short,
};

/** Abbreviates the cells and vote counts of an election table, where possible. */
export function shortenCells(electionTable: ElectionTable, form: CellForm): ElectionTable {
  const rows = electionTable.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => ({ ...cell, text: cellForms[form](cell) ?? cell.text })),
    ...(row.shortCount !== undefined && { count: row.shortCount }),
  }));
  return { ...electionTable, rows };
}

/** Returns the election table with only the server columns `from` (inclusive) to `to` (exclusive). */
export function sliceColumns(electionTable: ElectionTable, from: number, to: number): ElectionTable {
  return {
    ...electionTable,
    columns: electionTable.columns.slice(from, to),
    rows: electionTable.rows.map((row) => ({ ...row, cells: row.cells.slice(from, to) })),
  };
}
