/** In the sequence diagram, every arrow is a message from the trace, and the rows of the election table are notes. */

import { groupBy } from "../lists.ts";
import type { ElectionTableMessages } from "../messages/election-table.en.ts";
import type { Party } from "../trace/format/protocol-events.ts";
import type { Block } from "./document.ts";
import { dropShortOnlyRows, findEqualColumns, mergeEqualColumns } from "./election-table/columns.ts";
import {
  type ElectionTable,
  type ElectionTableCell,
  type ElectionTableRow,
  labelWithCount,
  showsStates,
} from "./election-table/table.ts";
import { widthOf, wrap } from "./text-width.ts";

/** A `reply` is dashed, and a `lost` message ends in a cross. */
export interface ArrowLabel {
  readonly text: string;
  readonly kind?: "reply" | "lost";
}

export interface DiagramMessage extends ArrowLabel {
  /** In the trace. */
  readonly line: number;
  readonly from: Party;
  readonly to: Party;
}

interface DiagramOptions {
  readonly messages: ElectionTableMessages;
  /** Lifts the limit of `maxArrows`. */
  readonly full: boolean;
}

/** `from` and `to` are column indexes. */
interface Arrow extends ArrowLabel {
  readonly from: number;
  readonly to: number;
}

/** With more servers, identical columns are merged. */
const maxColumns = 9;
/** Per row of the election table. */
const maxArrows = 16;

/** Text before the election table goes to the top of the diagram. `messages` are in chronological order. */
export function blocksToMermaid(
  blocks: readonly Block[],
  sent: readonly DiagramMessage[],
  { messages, full }: DiagramOptions,
): string {
  const found = blocks.find((block) => block.kind === "election-table");
  if (!found) throw new Error("a sequence diagram needs an election table");
  const whole = dropShortOnlyRows(found.electionTable);
  const isMerged = whole.columns.length > maxColumns;
  const electionTable = isMerged ? mergeEqualColumns(whole, found.join, false) : whole;
  const lanes = isMerged ? findEqualColumns(whole, false) : whole.columns.map((_, column) => [column]);
  const { parties } = whole;
  const laneOf = new Map(lanes.flatMap((columns, lane) => columns.map((column) => [parties[column], lane] as const)));
  const names = electionTable.columns.map((head, lane) => (laneOf.get("zookeeper") === lane ? "ZooKeeper" : head));
  const heading = blocks.slice(0, blocks.indexOf(found)).flatMap((block) => ("text" in block ? [block.text] : []));

  const rows = electionTable.rows.flatMap((row, at) => {
    const all = row.isInitialState ? [] : toArrows(messagesOfRow(electionTable, row, sent), laneOf);
    const arrows = full || all.length <= maxArrows ? all : selectArrows(all, findNextLeader(electionTable, at));
    const omitted = arrows.length < all.length ? [messages.someMessages(arrows.length, all.length)] : [];
    return renderRow(electionTable, at, arrows, omitted);
  });
  const lines = [
    "sequenceDiagram",
    ...names.map((name, lane) => `participant s${lane} as ${escapeMermaid(name)}`),
    ...noteOverAll(heading, electionTable),
    ...rows,
  ];
  return `${lines.join("\n  ")}\n`;
}

/** The messages sent since the previous row. */
function messagesOfRow(
  { rows }: ElectionTable,
  row: ElectionTableRow,
  sent: readonly DiagramMessage[],
): DiagramMessage[] {
  const { line = 0, cells } = row;
  const sameLine = rows.filter((other) => other.line === line);
  const owner = sameLine.find(({ count }) => count !== undefined) ?? sameLine[0];
  // A row without cells may stand for scenario steps that were left out.
  if (row !== owner || cells.length === 0) return [];
  const after = rows.findLast((other) => other.line !== undefined && other.line < line)?.line ?? 0;
  return sent.filter((message) => message.line > after && message.line <= line);
}

/** Skips duplicates, and messages between servers that share a column. */
function toArrows(sent: readonly DiagramMessage[], laneOf: ReadonlyMap<Party | undefined, number>): Arrow[] {
  const arrows = sent.flatMap(({ line: _, ...message }): Arrow[] => {
    const from = laneOf.get(message.from);
    const to = laneOf.get(message.to);
    return from === undefined || to === undefined || from === to ? [] : [{ ...message, from, to }];
  });
  return groupBy(arrows, renderArrow).map(([first]) => first);
}

function findNextLeader({ rows }: ElectionTable, from: number): number | undefined {
  const leads = (cell: ElectionTableCell | undefined) => cell?.shape === "leads" || cell?.shape === "elected";
  for (let at = from; at < rows.length; at++) {
    const lane = rows[at]?.cells.findIndex((cell, column) => leads(cell) && !leads(cellsAbove(rows, at)[column]));
    if (lane !== undefined && lane >= 0) return lane;
  }
  return undefined;
}

/** Keeps only the arrows of one server, preferably the leader. */
function selectArrows(all: readonly Arrow[], leader: number | undefined): Arrow[] {
  const lane = all.some(({ from, to }) => from === leader || to === leader) ? leader : all[0]?.from;
  const sent = all.filter(({ from }) => from === lane).slice(0, maxArrows / 2);
  const received = all.filter(({ to }) => to === lane).slice(0, maxArrows / 2);
  return all.filter((arrow) => sent.includes(arrow) || received.includes(arrow));
}

/** A row has three parts: a note on what happened (such as a crash), the arrows, and a note on the result. */
function renderRow(
  electionTable: ElectionTable,
  at: number,
  arrows: readonly Arrow[],
  omitted: readonly string[],
): string[] {
  const row = electionTable.rows[at];
  if (!row) return [];
  const above = cellsAbove(electionTable.rows, at);
  const changes = row.cells.flatMap((cell, lane) => {
    if (isSameState(cell, above[lane]) || (at === 0 && cell.shape === "off")) return [];
    const why = row.taken?.find(({ to }) => to === lane)?.why;
    const isResult = arrows.length > 0 && !causeShapes.includes(cell.shape);
    return [{ name: electionTable.columns[lane] ?? "", text: why ? `${cell.text} [${why}]` : cell.text, isResult }];
  });
  const describe = (isResult: boolean) =>
    groupBy(
      changes.filter((change) => change.isResult === isResult),
      ({ text }) => text,
    ).map((same) => `${same.map(({ name }) => name).join(", ")}: ${same[0].text}`);
  const { elected } = row;
  const width = noteWidth(electionTable);
  return [
    // Counting votes sends no message, so it is a note and not an arrow.
    ...(elected ? [note(`s${elected.leader}`, [elected.count, ...elected.wait])] : []),
    ...noteOverAll([labelWithCount(row), ...packItems(describe(false), width)], electionTable),
    ...arrows.map(renderArrow),
    ...noteOverAll([...omitted, ...packItems(describe(true), width)], electionTable),
  ];
}

/** "FOLLOWING" below "FOLLOWING S5" counts as the same state. */
function isSameState({ text }: ElectionTableCell, above: ElectionTableCell | undefined): boolean {
  return text === above?.text || text === above?.withoutLeader;
}

/** These states cause messages, so they are noted above the arrows. Other states appear below. */
const causeShapes: readonly ElectionTableCell["shape"][] = ["down", "off", "vote"];

function cellsAbove(rows: readonly ElectionTableRow[], at: number): readonly ElectionTableCell[] {
  return rows.findLast((row, index) => index < at && showsStates(row))?.cells ?? [];
}

function packItems(items: readonly string[], width: number): string[] {
  const lines: string[] = [];
  for (const item of items) {
    const joined = `${lines.at(-1)} | ${item}`;
    if (lines.length > 0 && widthOf(joined) <= width) lines[lines.length - 1] = joined;
    else lines.push(item);
  }
  return lines;
}

function renderArrow({ from, to, text, kind }: Arrow): string {
  const intact = kind === "reply" ? "-->>" : "->>";
  const arrow = kind === "lost" ? "-x" : intact;
  return `s${from}${arrow}s${to}: ${escapeMermaid(text)}`;
}

/** In characters. Mermaid does not wrap notes by itself. */
function noteWidth({ columns }: ElectionTable): number {
  if (columns.length < 3) return 30;
  return columns.length === 3 ? 52 : 64;
}

function noteOverAll(paragraphs: readonly string[], electionTable: ElectionTable): string[] {
  const last = electionTable.columns.length - 1;
  const lines = paragraphs.flatMap((text) => wrap(text, noteWidth(electionTable)));
  return lines.length === 0 ? [] : [note(last === 0 ? "s0" : `s0,s${last}`, lines)];
}

function note(over: string, lines: readonly string[]): string {
  return `Note over ${over}: ${lines.map(escapeMermaid).join("<br/>")}`;
}

function escapeMermaid(text: string): string {
  return text.replace(/[\p{Cc}\s]+/gu, " ").replace(/[#;<%]/g, (sign) => `#${sign.charCodeAt(0)};`);
}
