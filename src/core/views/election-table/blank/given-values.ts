/**
 * The rows `epoch` and `zxid` of a blank table. A student needs the values that each server votes with. The key's rows
 * also show what a synchronization did, and so tell who won. Here a value appears only just before its server votes.
 */
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import type { ElectionTableNotation } from "../../notation.ts";
import { type DataField, type Row, withData } from "../rows/row.ts";
import { readDataRow } from "../rows/shown-values.ts";
import { takeSnapshot } from "../rows/snapshot.ts";

/** The first row of the result shows the start, even if all servers are off then. */
export function addGivenValues(
  keyRows: readonly Row[],
  view: ZooKeeperView,
  { hasEpochRows }: ElectionTableNotation,
): [start: Row, ...later: Row[]] {
  let rows = keyRows.map(({ data: _, ...row }): Row => row);
  if (rows[0]?.cause.kind !== "first") rows = [takeSnapshot({ kind: "first" }, 0, view), ...rows];
  if (hasEpochRows) rows = addValuesOf("peerEpoch", rows, view);
  return addValuesOf("zxid", rows, view) as [Row, ...Row[]];
}

function addValuesOf(field: DataField, rows: readonly Row[], view: ZooKeeperView): Row[] {
  const sids = view.trace.header.cluster.servers.map(({ sid }) => sid);
  let shown: readonly (bigint | undefined)[] = [];
  return rows.map((row, at) => {
    const { moment } = row;
    const voted = findNextVotes(field, moment, rows[at + 1]?.moment ?? moment, view);
    const atStart = at === 0 ? readDataRow(view, field, moment).values : [];
    const values = sids.map((sid, column) => voted.get(sid) ?? atStart[column]);
    if (values.every((value, column) => value === undefined || value === shown[column])) return row;
    shown = values.map((value, column) => value ?? shown[column]);
    return withData(row, { field, moment, values });
  });
}

/** By sid, the value in each server's first vote for itself between two moments. */
function findNextVotes(field: DataField, from: number, to: number, view: ZooKeeperView): Map<number, bigint> {
  const values = new Map<number, bigint>();
  for (const { event } of view.ofType("vote", { from, to })) {
    const isOwnVote = event.by === "initial" && event.vote.leader !== null;
    if (isOwnVote && !values.has(event.sid)) values.set(event.sid, BigInt(event.vote[field]));
  }
  return values;
}
