/**
 * The rule for all that a table says of its servers, besides their fields. Each cell is read, is harmless, or is refused:
 *
 *   notes: (empty), newest, crashed    a state is read, and a remark on data is harmless
 *   uptime: 3d, 4d, 1h                 harmless, because only the numbers differ
 *   rack: a, a, b                      harmless by its heading
 *   pod: Running, Running, Evicted     not harmless by its heading, because it holds states
 *   power: on, on, off                 refused, unless another cell says that the third server is down
 */

import type { NoteColumn } from "../../errors/error-catalog.ts";
import type { ErrorCode } from "../../errors/error-codes.ts";
import { quote } from "../../errors/quote-value.ts";
import { groupBy } from "../../lists.ts";
import type { UnreadText } from "../../scenario/model/import-notice.ts";
import { sidFromName } from "../../scenario/model/server-names.ts";
import {
  isUsualStatus,
  mergeStatus,
  namesFormerLeader,
  type ReportedStatus,
  statusesAgree,
  statusWords,
} from "../../scenario/model/server-states.ts";
import { readAnswers } from "../../scenario/parse-values/answers.ts";
import { isUnknown } from "../../scenario/parse-values/cell-values.ts";
import { splitRemark } from "../../scenario/parse-values/labels.ts";
import {
  holdsLabels,
  holdsStates,
  isInventoryName,
  isNoteName,
  isOwnerName,
  isPortName,
} from "../../scenario/parse-values/other-headings.ts";
import { listGivenNames, type Reading, readLabels, readRemark } from "../../scenario/parse-values/remarks.ts";
import { isStatusColumn, type ParsedServer } from "../../scenario/parse-values/server-fields.ts";
import { isWholeName, matchColumnName, mayBePast } from "../../scenario/parse-values/table-column-names.ts";
import { parseVoteTuple } from "../../scenario/parse-values/vote-tuples.ts";
import { differOnlyInNumbers, isAboutData, isAboutVoting, isPlainText, saysUp } from "./harmless-cells.ts";
import { isStartOrderName } from "./start-column.ts";

export interface OtherColumn {
  /** Its place in the table. */
  readonly index: number;
  readonly heading: string;
  /** One for each server. */
  readonly cells: readonly string[];
  /** "remarks" are cells such as `9 (newest)`. Their `values` are read elsewhere. */
  readonly kind: "answers" | "states" | "sids" | "names" | "notes" | "remarks" | "inventory" | "unknown";
  readonly values?: readonly string[];
  /** Validation reports the unknown words in the main column of states. */
  readonly isField?: true;
  /** A refusal may offer `--ignore-column`, because the column holds no field such as the zxid. */
  readonly canBeIgnored: boolean;
}

export function classifyColumn(heading: string, cells: readonly string[]): OtherColumn["kind"] {
  // Next to other states, the initial ones may be the past.
  if (holdsStates(heading)) return mayBePast(heading) ? "unknown" : "states";
  if (isStatusColumn(matchColumnName(heading)?.column) && isWholeName(heading)) return "answers";
  if (isNoteName(heading)) return "notes";
  // If some cells say that their servers are up, the others may well say the opposite. But a team may be called "Online".
  if (!isOwnerName(heading) && cells.some(saysUp) && !cells.every(saysUp)) return "unknown";
  const areNames = heading === "" ? new Set(cells).size === cells.length : holdsLabels(heading);
  if (areNames) return "names";
  return isInventoryName(heading) ? "inventory" : "unknown";
}

interface ReadColumn extends OtherColumn {
  readonly readings: readonly Reading[];
}

export function readOtherCells(written: readonly ParsedServer[], columns: readonly OtherColumn[]) {
  const read = columns.map((column) => ({ ...column, readings: readColumn(column, written) }));
  const servers = written.map(({ server, status }, row) => {
    const merged = read.reduce((all, { readings }) => mergeStatus(all, readings[row]?.status ?? {}), status);
    // A state that is not understood is among the words about a server that is down.
    const { role: _, ...withoutState } = server;
    return { server: merged.isDown ? withoutState : server, status: merged };
  });
  const refusals = [
    ...servers.flatMap((_, row) => findContradiction(row, read) ?? findWinner(row, read) ?? []),
    ...read.flatMap((column) => findHarm(column, servers) ?? []),
  ];
  const unread = read.flatMap((column) => listUnread(column, servers));
  const names = columns.filter(({ kind, heading }) => kind === "names" && heading !== "");
  const leaderNote = findLeaderNote(read);
  return { servers, refusals, unread, leaderNote, names: names.flatMap(({ cells }) => listGivenNames(cells, servers)) };
}

function readColumn(column: OtherColumn, servers: readonly ParsedServer[]): Reading[] {
  const { heading, cells, kind, values = [] } = column;
  switch (kind) {
    case "answers":
      return readYesAndNo(heading, cells);
    case "states":
      return readStates(column);
    case "sids":
    case "names":
      return readLabels(cells, servers);
    case "notes":
      return cells.map(readRemark);
    case "remarks":
      return cells.map((text, row) => readBesideValue(text, values[row] ?? ""));
    case "inventory":
    case "unknown":
      return cells.map((unread) => ({ unread }));
  }
}

/** Stands for an empty cell that says something. */
const gap = " ";

function readYesAndNo(heading: string, cells: readonly string[]): Reading[] {
  const column = matchColumnName(heading)?.column;
  const answers = isStatusColumn(column) ? readAnswers(column, cells) : [];
  // Next to 4, a 1 under "crashes" is a count.
  if (answers.includes(undefined) && differOnlyInNumbers(cells)) return cells.map((unread) => ({ unread }));
  return answers.map((status, row) => (status ? { status, unread: "" } : { unread: cells[row] || gap }));
}

/** If a column says "up" or "follower" of some servers, a dash may well mean the opposite. */
function readStates({ cells, isField }: OtherColumn): Reading[] {
  const readings = cells.map((text) => readRemark(isUnknown(text) ? "" : text));
  const saysUsual = readings.some(({ status }) => isUsualStatus(status));
  return readings.map((reading, row) => {
    const text = cells[row] ?? "";
    if (saysUsual && isUnknown(text)) return { unread: text || gap };
    return isField ? { ...reading, unread: "" } : reading;
  });
}

function readBesideValue(text: string, value: string): Reading {
  // `✅ up` is one state.
  const whole = readRemark(text);
  if (whole.status) return whole;
  // A vote has given its numbers to several columns.
  const vote = splitRemark(text);
  if (vote && parseVoteTuple(vote.value)) return readRemark(vote.remark);
  return readRemark(text.normalize("NFKC").replace(value.normalize("NFKC"), "").trim());
}

interface Refusal {
  readonly column: OtherColumn;
  readonly row: number;
  readonly fault: ErrorCode;
}

function findContradiction(row: number, columns: readonly ReadColumn[]): Refusal | undefined {
  const statusIn = ({ readings }: ReadColumn) => readings[row]?.status ?? {};
  let merged: ReportedStatus = {};
  for (const column of columns) {
    const status = statusIn(column);
    const other = !statusesAgree(merged, status) && columns.find((one) => !statusesAgree(statusIn(one), status));
    if (other) {
      const ignorable = [column, other].find(({ canBeIgnored }) => canBeIgnored);
      return { column, row, fault: ["againstOtherCell", quote(other.heading), ignorable?.heading] };
    }
    merged = mergeStatus(merged, status);
  }
  return undefined;
}

/** A note "leader" may name the expected winner, unless it adds that the server is down, or another cell agrees. */
function findWinner(row: number, columns: readonly ReadColumn[]): Refusal | undefined {
  const claims = columns.filter(({ readings }) => readings[row]?.status?.role === "leader");
  const [column] = claims;
  const areBare = claims.every(({ kind, readings }) => kind === "notes" && !readings[row]?.status?.isDown);
  return column && areBare ? { column, row, fault: ["maybeWinner", describeNoteColumn(column, row)] } : undefined;
}

/** A note such as "leader crashed". Unlike "old leader, crashed", it says who leads when the run begins. */
function findLeaderNote(columns: readonly ReadColumn[]) {
  for (const column of columns.filter(({ kind }) => kind === "notes")) {
    const row = column.readings.findIndex(({ status }) => status?.role === "leader" && status.isDown);
    if (row !== -1 && !namesFormerLeader(column.cells[row] ?? ""))
      return { column, row, noteColumn: describeNoteColumn(column, row) };
  }
  return undefined;
}

/** Blames the rarest text that is neither read nor harmless: of `123, 456, -`, the last. */
function findHarm(column: ReadColumn, servers: readonly ParsedServer[]): Refusal | undefined {
  const cells = column.readings.map((reading, row) => ({ ...reading, row, server: servers[row]?.status ?? {} }));
  // Servers that another column marks as down are not compared, so `1/1, 1/1, 0/1` may be alike.
  const compared = cells.filter(({ status, server }) => status?.isDown || !server.isDown).map(({ unread }) => unread);
  if (areAlike(column, compared, servers)) return undefined;

  const harmful = cells.filter(({ unread, server }) => !isHarmless(unread, column, server));
  const [rarest] = groupBy(harmful.toReversed(), ({ unread }) => unread).sort((a, b) => a.length - b.length);
  return rarest && { column, row: rarest[0].row, fault: describeHarm(column, rarest[0].unread, rarest[0].row) };
}

function areAlike({ heading, kind }: OtherColumn, texts: readonly string[], servers: readonly ParsedServer[]): boolean {
  const areEqual = new Set(texts).size < 2;
  // Under "status", 503 is not a measurement.
  if (kind === "states") return areEqual;
  if (kind !== "answers" || !areEqual) return differOnlyInNumbers(texts);

  // `failed: S3, S3, S3` is the same for all servers, and yet sets S3 apart. Under "voting", it is their vote.
  const [text = ""] = texts;
  const column = matchColumnName(heading)?.column;
  if (text === "0" || isUnknown(text) || column === "isVoter") return true;
  if (column === "isLeader") return servers.some(({ status }) => status.role === "leader");
  return sidFromName(text) === undefined;
}

function isHarmless(text: string, { heading, kind }: OtherColumn, server: ReportedStatus): boolean {
  if (text === "" || server.isDown || isAboutData(text)) return true;
  const isUp = server.isDown === false;
  const mayBeAnyNote = isUp && (server.role === "leader" || !isAboutVoting(text));
  if (kind === "notes") return mayBeAnyNote;
  if (kind === "states") return isUp && isUnknown(text.trim());
  if (kind === "inventory") return isPlainText(text) || mayBeAnyNote;
  // `disk: ok, ok, failed` says only that a disk has failed, if its server is up.
  return kind === "unknown" && isInventoryName(heading) && mayBeAnyNote;
}

/** A cell of notes or of an unknown column is never quoted, because it may be a password. */
function describeHarm(column: ReadColumn, text: string, row: number): ErrorCode {
  const { heading, kind } = column;
  if (isStartOrderName(heading)) return ["unclearAnswer", quote(text), ["1", "2", "3"], heading];
  if (kind === "answers") return ["unclearAnswer", quote(text.trim()), ["yes", "no"], heading];
  if (kind === "states") return ["unclearAnswer", quote(text.trim()), statusWords, heading];
  if (kind === "unknown" || kind === "inventory") return ["unclearColumn", heading];
  return ["unclearNote", describeNoteColumn(column, row)];
}

function describeNoteColumn({ heading, readings, canBeIgnored }: ReadColumn, row: number): NoteColumn | undefined {
  const hasStates = readings.some(({ status }, other) => other !== row && status && !isUsualStatus(status));
  return canBeIgnored ? { heading, hasStates } : undefined;
}

function listUnread({ heading, cells, kind, readings }: ReadColumn, servers: readonly ParsedServer[]): UnreadText[] {
  return readings.flatMap(({ unread }, row): UnreadText[] => {
    if (isUnknown(unread.trim()) || (isPortName(heading) && !/\p{L}/u.test(unread))) return [];
    if (kind === "unknown" || kind === "inventory") return [{ name: heading }];
    // Only a cell that is partly read, as a name or a value, is quoted.
    const isPartlyRead = kind === "sids" || kind === "names" || (kind === "remarks" && matchColumnName(heading));
    if (isPartlyRead) return [{ text: cells[row] ?? "", kind: "label" }];
    return [{ name: heading, sid: Number(servers[row]?.server["sid"]) }];
  });
}
