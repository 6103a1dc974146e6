/**
 * A finished table puts rows of zxids and epochs wherever a later vote needs them. In `simulate --play`, a typed step
 * would thus rewrite what the class has seen.
 */
import { type ElectionTable, type ElectionTableRow, showsData } from "../../core/render/election-table/table.ts";
import type { PlayedStep } from "./table-screens.ts";

interface PlayedTable {
  readonly table: ElectionTable;
  readonly steps: readonly PlayedStep[];
}

/** A row, and the rows of zxids and epochs below it. */
interface RowGroup {
  readonly row: ElectionTableRow;
  readonly data: ElectionTableRow[];
}

/** Returns the table of `next`, in which the first `keptSteps` steps have the zxids and epochs that `seen` showed. */
export function keepSeenRows(seen: PlayedTable, next: PlayedTable, keptSteps: number): ElectionTable {
  const current = seen.table.current?.[keptSteps];
  const seenRows = splitAfterStep(seen, keptSteps).earlier;
  const seenGroups = groupRows(seenRows);
  const { earlier, later } = splitAfterStep(next, keptSteps);
  const groups = groupRows(earlier);
  // After each step, the table of a large cluster may omit other rows than before.
  if (!current || groups.length !== seenGroups.length) return next.table;

  // The current values stay if they have replaced such a row, or if the class can check an election with them.
  const replaced = seenGroups.at(-1)?.data.map(({ label }) => label) ?? [];
  const comparesVotes = later.some(({ elected, cells }) => elected || cells.some(({ changed }) => changed));
  const staying = current.rows
    .filter((row) => replaced.includes(row.pastLabel) || (comparesVotes && hasDifferentValues(row)))
    .map(({ pastLabel, afterStep: _, ...row }) => ({ ...row, label: pastLabel }));

  const firstData = seenGroups[0] ? seenRows.slice(0, seenRows.indexOf(seenGroups[0].row)) : [];
  const earlierData = seenGroups.slice(0, -1).map(({ data }) => data);
  const kept = groups.flatMap(({ row }, at) => [row, ...(earlierData[at] ?? [])]);
  return { ...next.table, rows: [...firstData, ...kept, ...staying, ...later] };
}

function splitAfterStep({ table: { rows }, steps }: PlayedTable, step: number) {
  const nextStepLine = steps[step]?.line ?? Number.POSITIVE_INFINITY;
  const firstLater = rows.findIndex(({ line = 0, isInitialState }) => line >= nextStepLine && !isInitialState);
  const end = firstLater < 0 ? rows.length : firstLater;
  return { earlier: rows.slice(0, end), later: rows.slice(end) };
}

function groupRows(rows: readonly ElectionTableRow[]): RowGroup[] {
  const groups: RowGroup[] = [];
  for (const row of rows) {
    if (showsData(row)) groups.at(-1)?.data.push(row);
    else groups.push({ row, data: [] });
  }
  return groups;
}

function hasDifferentValues({ cells }: ElectionTableRow): boolean {
  return new Set(cells.map(({ text }) => text)).size > 1;
}
