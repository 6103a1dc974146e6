import type { CellForm, ElectionTable, ElectionTableCell, ElectionTableRow } from "./table.ts";

/** Builds one heading for a group of equal columns. */
export type HeaderJoiner = (group: Pick<ElectionTable, "columns" | "parties">) => string;

function columnKeyOf({ rows }: ElectionTable, column: number): string {
  return rows
    .map(({ cells }) => {
      const cell = cells[column];
      return cell ? `${cell.changed ? "*" : ""}${cell.shared ?? cell.text}` : "";
    })
    .join("\n");
}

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

export function mergeEqualColumns(
  electionTable: ElectionTable,
  join: HeaderJoiner,
  adjacentOnly: boolean,
): ElectionTable {
  const groups = findEqualColumns(electionTable, adjacentOnly);
  if (groups.length === electionTable.columns.length) return electionTable;
  const mergedIndexOf = (column: number) => groups.findIndex((columns) => columns.includes(column));
  const merged = groups.map((group) => ({
    columns: group.map((column) => electionTable.columns[column] ?? ""),
    parties: group.map((column) => electionTable.parties[column]),
  }));
  return {
    ...electionTable,
    columns: merged.map(join),
    parties: merged.map(({ parties }) => (parties.length === 1 ? parties[0] : undefined)),
    rows: electionTable.rows.map((row) => ({
      ...remapArrows(row, mergedIndexOf),
      cells: row.cells.length === 0 ? [] : groups.flatMap(mergedCellOf(row)),
    })),
  };
}

/** Drops `network`, because a merged column may hold servers from both sides of a partition. */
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

/** For a table whose votes are printed in full. */
export function dropShortOnlyRows(electionTable: ElectionTable): ElectionTable {
  return { ...electionTable, rows: electionTable.rows.filter(({ onlyShort }) => !onlyShort) };
}

const cellForms: Readonly<Record<CellForm, (cell: ElectionTableCell) => string | undefined>> = {
  tight: ({ tight }) => tight,
  narrow: ({ tight, short }) => tight ?? short,
  short: ({ short }) => short,
  shortest: ({ shortest, short }) => shortest ?? short,
};

export function shortenCells(electionTable: ElectionTable, form: CellForm): ElectionTable {
  const rows = electionTable.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => ({ ...cell, text: cellForms[form](cell) ?? cell.text })),
  }));
  return { ...electionTable, rows };
}

export function sliceColumns(electionTable: ElectionTable, from: number, to: number): ElectionTable {
  return {
    ...electionTable,
    columns: electionTable.columns.slice(from, to),
    parties: electionTable.parties.slice(from, to),
    rows: electionTable.rows.map((row) => ({ ...row, cells: row.cells.slice(from, to) })),
  };
}
