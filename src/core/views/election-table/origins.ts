/**
 * Finds where the table needs a row `zxid` or `epoch`, so that every number in a vote is given by the scenario, or stands
 * earlier in its candidate's column. If S4 votes with 1:0 in step 6 and got that zxid in step 4, step 4 ends with a row
 * that has 1:0 in the column of S4.
 */

import { sidsOf } from "../../lists.ts";
import { votersOf } from "../../timeline/history.ts";
import { timelineOf } from "../../timeline/timeline.ts";
import { parseStep } from "../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { findPassedOverServer } from "./passed-over.ts";
import {
  type DataField,
  type DataRow,
  findData,
  findLastStates,
  isLabelOnly,
  type Row,
  type StepRows,
  separateVotes,
  votesIn,
  withData,
} from "./row.ts";
import { readDataRow, shownValueAt } from "./shown-values.ts";

/** Where the rows of one field stand: below or above another row. */
type Places = Record<"below" | "above", Map<Row, Place>>;

/** A row shows the values of `sids` at the event index `moment`. */
interface Place {
  readonly moment: number;
  readonly sids: ReadonlySet<number>;
}

/** A value that the reader needs for a later vote, and where it belongs. */
interface MissingCell {
  readonly sid: number;
  readonly moment: number;
  readonly side: keyof Places;
  readonly row: Row;
}

/** The rows for the events from `from` up to `to`: a step, several hidden steps, or all that precedes "at first". */
interface Period {
  readonly from: number;
  readonly to: number;
  readonly rows: readonly Row[];
  readonly ownVotes: readonly OwnVote[];
}

/** A server's vote for itself, at the event index `moment`. Every other vote is a copy of such a vote. */
interface OwnVote {
  readonly sid: number;
  readonly moment: number;
  /** The first row in which the server then votes. Undefined if the period does not show it cast. */
  readonly row: Row | undefined;
}

export function addOriginRows(steps: readonly StepRows[], field: DataField, view: ZooKeeperView): StepRows[] {
  const periods = steps.flatMap((step) => toPeriods(step, view));
  const rows = periods.flatMap((period) => period.rows);
  const allSids = sidsOf(view.trace.header.cluster.servers);
  const places = findExistingPlaces(rows, field, allSids);
  if (field === "peerEpoch") placeGivenEpochs(rows, places, view);
  const wholeRows = new Set(steps.flatMap((step) => step.rows.filter((row) => needsWholeRow(field, row, step))));

  // A new whole row can show a value that changes again before its server votes, so the table is read once more.
  let count: number;
  do {
    count = countCells(places);
    const missing = allSids.flatMap((sid) => new ColumnReader(sid, places, field, view).findMissingCells(periods));
    for (const { sid, moment, side, row } of missing) {
      const filled = places[side].get(row)?.sids ?? [];
      places[side].set(row, { moment, sids: new Set(wholeRows.has(row) ? allSids : [...filled, sid]) });
    }
  } while (countCells(places) > count);

  return steps.map((step) => ({ ...step, rows: insertRows(step.rows, places, field, view) }));
}

export function removeOriginRows(step: StepRows): StepRows {
  const rows = step.rows.map((row) => {
    if (!row.data) return row;
    const { data, ...plain } = row;
    return data.filter(({ isOrigin }) => !isOrigin).reduce(withData, plain);
  });
  return { ...step, rows };
}

/** No vote shows its epoch, so the reader compares epochs in their row. Steps that are not shown may contain writes. */
function needsWholeRow(field: DataField, { cause }: Row, { segment }: StepRows): boolean {
  if (parseStep(segment.step?.action).kind === "write") return true;
  return field === "peerEpoch" || cause.kind === "left-out" || cause.kind === "first";
}

function toPeriods(step: StepRows, view: ZooKeeperView): Period[] {
  const { from, to } = step.segment;
  const [first, ...others] = step.rows;
  if (first?.cause.kind === "left-out") return [{ from, to: first.moment, rows: step.rows, ownVotes: [] }];
  const ownVotes = findOwnVotes(step, view);
  if (first?.cause.kind !== "first") return [{ from, to, rows: step.rows, ownVotes }];
  return [
    { from: 0, to: from, rows: [first], ownVotes: [] },
    { from, to, rows: others, ownVotes },
  ];
}

function findOwnVotes({ segment, rows }: StepRows, view: ZooKeeperView): OwnVote[] {
  const votes: OwnVote[] = [];
  const voters = votersOf(view.clusterAt(segment.from));
  // A server that is still LOOKING may have cast its vote in a hidden step.
  for (const [sid, { state }] of view.servers.at(segment.from)) {
    if (state === "LOOKING" && voters.has(sid)) votes.push({ sid, moment: segment.from, row: undefined });
  }
  const withCells = rows.filter((row) => row.cause.kind !== "first" && !isLabelOnly(row));
  for (const { event, index } of view.ofType("vote", segment)) {
    if (event.by !== "initial" || event.vote.leader === null) continue;
    const row = withCells.find(
      ({ moment, cellStates }) => moment > index && cellStates.get(event.sid)?.kind === "vote",
    );
    if (!row && joinsUnseen(event.sid, rows, view)) continue;
    votes.push({ sid: event.sid, moment: index, row });
  }
  return votes;
}

/** "S2 is back and joins" shows no vote. Its numbers then matter only to the note "Why not S2, whose zxid is higher?". */
function joinsUnseen(sid: number, rows: readonly Row[], view: ZooKeeperView): boolean {
  const joins = rows.some(({ cause }) => "joins" in cause && cause.wins === undefined && cause.joins.includes(sid));
  if (!joins) return false;
  const passedOver = findPassedOverServer(timelineOf(view));
  return passedOver?.sid !== sid || passedOver.by === undefined;
}

function findExistingPlaces(rows: readonly Row[], field: DataField, allSids: readonly number[]): Places {
  const below = new Map<Row, Place>();
  const sids = new Set(allSids);
  for (const row of rows) {
    const data = findData(row, field);
    if (data) below.set(row, { moment: data.moment, sids });
  }
  return { below, above: new Map() };
}

/** No vote shows its epoch, so given epochs that differ need a row above the first vote. */
function placeGivenEpochs(rows: readonly Row[], { above }: Places, view: ZooKeeperView): void {
  if (new Set(readDataRow(view, "peerEpoch", 0).values).size === 1) return;
  const first = rows.find((row) => !isLabelOnly(row) && votesIn(row).length > 0);
  if (first) above.set(first, { moment: first.moment, sids: new Set(first.cellStates.keys()) });
}

function countCells({ below, above }: Places): number {
  return [...below.values(), ...above.values()].reduce((sum, { sids }) => sum + sids.size, 0);
}

/** Reads one server's column from the top, as a person does, and notes each vote whose value comes as a surprise. */
class ColumnReader {
  readonly #sid: number;
  readonly #places: Places;
  readonly #valueAt: (moment: number) => bigint;
  readonly #missing: MissingCell[] = [];
  /** The periods above the one that is being read. */
  readonly #earlier: Period[] = [];
  /** The moment of the column's last value, which the reader remembers. At 0, it is that of the scenario. */
  #known = 0;

  constructor(sid: number, places: Places, field: DataField, view: ZooKeeperView) {
    this.#sid = sid;
    this.#places = places;
    this.#valueAt = (moment) => shownValueAt(view, field, sid, moment);
  }

  findMissingCells(periods: readonly Period[]): MissingCell[] {
    for (const period of periods) {
      this.#readPeriod(period);
      this.#earlier.push(period);
    }
    return this.#missing;
  }

  #readPeriod(period: Period): void {
    const votes = period.ownVotes.filter(({ sid }) => sid === this.#sid);
    for (const { moment, row } of votes) if (!row) this.#showEarlierChange(moment, period);
    for (const row of period.rows) {
      this.#readDataRow(this.#places.above.get(row));
      for (const vote of votes) if (vote.row === row) this.#readVote(vote.moment, row, period);
      this.#readDataRow(this.#places.below.get(row));
    }
  }

  #readDataRow(place: Place | undefined): void {
    if (place?.sids.has(this.#sid)) this.#known = place.moment;
  }

  #readVote(moment: number, row: Row, period: Period): void {
    this.#showEarlierChange(moment, period);
    // A value that is still new has changed in the vote's own period.
    if (this.#valueAt(moment) !== this.#valueAt(this.#known)) this.#show("above", row, row.moment);
  }

  /** If the value at `moment` is new to the reader and comes from an earlier period, that period ends with it. */
  #showEarlierChange(moment: number, current: Period): void {
    const value = this.#valueAt(moment);
    if (value === this.#valueAt(this.#known)) return;
    const isOrigin = ({ from }: Period) => from <= this.#known || this.#valueAt(from) !== value;
    if (isOrigin(current)) return;
    const origin = this.#earlier.findLast(isOrigin) ?? this.#earlier[0];
    const last = origin && findLastStates(origin.rows);
    if (last) this.#show("below", last, origin.to);
  }

  #show(side: keyof Places, row: Row, moment: number): void {
    this.#missing.push({ sid: this.#sid, moment, side, row });
    this.#known = moment;
  }
}

function readOriginRow({ moment, sids }: Place, field: DataField, view: ZooKeeperView): DataRow {
  const { servers } = view.trace.header.cluster;
  const values = servers.map(({ sid }) => (sids.has(sid) ? shownValueAt(view, field, sid, moment) : undefined));
  return { field, moment, values, isOrigin: true };
}

/** A row holds only the data below it. So data above a row goes to the previous row, or between its states and votes. */
function insertRows(rows: readonly Row[], places: Places, field: DataField, view: ZooKeeperView): Row[] {
  const attach = (row: Row, place: Place | undefined) =>
    place && !findData(row, field) ? withData(row, readOriginRow(place, field, view)) : row;
  const result: Row[] = [];
  for (const plain of rows) {
    const row = attach(plain, places.below.get(plain));
    const above = places.above.get(plain);
    const previous = result.at(-1);
    if (above === undefined) result.push(row);
    else if (previous && previous.cause.kind !== "first" && !row.isFirstRound) {
      result.splice(-1, 1, attach(previous, above), row);
    } else {
      const [states, votes] = separateVotes(row);
      result.push(attach(states, above), votes);
    }
  }
  return result;
}
