import type { Round, Row } from "./voting-round-types.ts";

/** All rounds after the last vote change are merged into one. */
export function groupIntoRounds(rows: Row[]): Round[] {
  const lastCast = Math.max(0, ...rows.filter((row) => row.cast).map((row) => row.round));
  const rounds = new Map<number, Row[]>();
  for (const row of rows.sort((a, b) => a.round - b.round || a.sid - b.sid)) {
    const round = Math.min(row.round, lastCast + 1);
    const list = rounds.get(round) ?? [];
    add(list, row);
    rounds.set(round, list);
  }
  return [...rounds]
    .sort(([a], [b]) => a - b)
    .map(([round, list]) => ({
      round,
      rows: list.sort((a, b) => a.sid - b.sid),
      casts: list.some((row) => row.cast !== undefined),
    }));
}

/** Merges the table rows of several rounds into one new row per server. The rows must be in time order. */
export function mergeRows(rows: readonly Row[]): Row[] {
  const merged: Row[] = [];
  for (const { castBefore, heard, reached, ...row } of rows) {
    add(merged, { ...row, castBefore: [...castBefore], heard: [...heard], reached: [...reached] });
  }
  return merged.sort((a, b) => a.sid - b.sid);
}

function add(rows: Row[], row: Row): void {
  const known = rows.find((other) => other.sid === row.sid);
  if (known) merge(known, row);
  else rows.push(row);
}

function merge(row: Row, later: Row): void {
  row.holds = later.holds;
  row.castBefore.push(...later.castBefore);
  if (later.cast) {
    if (row.cast) row.castBefore.push(row.cast);
    row.cast = later.cast;
  }
  row.heard.push(...later.heard);
  row.heardCount += later.heardCount;
  row.tally = later.tally ?? row.tally;
  row.reached.push(...later.reached);
}
