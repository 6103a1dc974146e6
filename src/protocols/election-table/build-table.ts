/**
 * Builds the election table for every protocol except ZooKeeper's own. The table shows an election on one screen, with
 * one column per server and time running downwards.
 *
 * This file builds the shared parts: the headline, the initial row, one row per step, rows for leader changes, notes on
 * overlapping leaders, and the closing line. It also collapses long runs and handles `--step` and `--full`.
 *
 * A protocol supplies the rest in a `BoardExtension`. Only `leaderTitle`, `above` and `below` are required. Without
 * `cell`, a running server is shown as leading, following, observing or waiting.
 */

import { boardMessagesOf, protocolBoardMessagesOf } from "../../locales/index.ts";
import { maxSlideRows } from "../../render/election-table/collapse-rows.ts";
import { addNetwork, trackNetwork } from "../../render/election-table/network-faults.ts";
import type { BoardRow } from "../../render/election-table/table-types.ts";
import { buildBoardHeading } from "../../render/election-table-heading.ts";
import { titleOf } from "../../render/headings.ts";
import type { Block } from "../../render/output-block-types.ts";
import { buildFailedExpectationBlocks } from "../../render/unexpected-leader-message.ts";
import { sanitize } from "../../text/sanitize.ts";
import { sidsOf } from "../../trace/cluster/sids.ts";
import type { OwnEvent, ProtocolEvent, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import { viewOf } from "../../trace/view/indexed-trace.ts";
import type { BoardOptions } from "../api/presenter-interface.ts";
import { collapseChapters, maxScreenRows } from "./collapse-rows.ts";
import {
  describeLeaderlessTime,
  describeLeaderOverlaps,
  describeOutcome,
  describeSubject,
} from "./describe-outcome.ts";
import type { BoardExtension } from "./protocol-specific-content.ts";
import { type BoardContext, buildChapter, type Chapter, cellsAt } from "./scenario-step-rows.ts";

/**
 * Renders a trace as an election table, with the headline above it and the notes below it. The caller must have checked
 * that the scenario step `step` exists.
 */
export function renderProtocolBoard<E extends OwnEvent>(
  trace: ProtocolTrace<E>,
  { language, full, step, isSlide = false }: Omit<BoardOptions, "signs">,
  part: BoardExtension<E>,
): Block[] {
  const view = viewOf<ProtocolEvent<E>>(trace);
  const words = boardMessagesOf(language);
  const context: BoardContext<E> = { view, part, words, own: protocolBoardMessagesOf(language) };
  const whole = view.segments.map((segment) => buildChapter(segment, context));
  const asked = step === undefined ? whole : whole.filter(({ segment }) => segment.number === step);
  const shown =
    full || step !== undefined ? asked : collapseChapters(asked, words, isSlide ? maxSlideRows : maxScreenRows);
  const outcome = describeOutcome(asked, context);
  // The scenario's title describes the whole run, so omit it when only one of several steps is shown.
  const title = step === undefined || view.steps.length === 1 ? titleOf(trace.header, language) : undefined;
  const subject = title ?? describeSubject(asked, context);
  const rows = [...firstRow(shown, context), ...shown.flatMap((chapter) => chapter.rows)];
  const counts = rows.some(({ count }) => count !== undefined) ? part.counts : undefined;
  const board = {
    columns: [
      ...sidsOf(view.trace.header.cluster.servers).map(words.server),
      ...(part.extraColumn ? [part.extraColumn.head] : []),
    ],
    ...(counts !== undefined && { counts }),
    rows: dimUnchangedCells(rows),
  };
  return [
    ...buildBoardHeading({ subject, outcome, legend: part.above }, trace.header, words),
    {
      kind: "board",
      board: isSlide ? addNetwork(board, trackNetwork(view, part.extraColumn !== undefined)) : board,
      join: (heads) => joinHeadings(heads, words.columns),
    },
    ...part.below(asked.map(({ segment }) => segment)).map(sanitizeBlock),
    ...[
      ...describeLeaderOverlaps(asked, context),
      // The headline above a long election table scrolls out of view, so repeat the result below the table.
      ...(rows.length > maxRowsWithoutRepeat ? [words.ends(outcome)] : []),
      describeLeaderlessTime(asked, context),
    ].flatMap((text): Block[] => (text === undefined ? [] : [{ kind: "line", text }])),
    ...buildFailedExpectationBlocks(trace, words.expected),
  ];
}

/**
 * An election table with more rows than this repeats the result below it, because the headline may have scrolled out of
 * view.
 */
const maxRowsWithoutRepeat = 12;

/**
 * Returns the election table's first row, which shows the servers' states before the first scenario step shown. Returns
 * no row if no server had started by then.
 */
function firstRow<E extends OwnEvent>([first]: readonly Chapter<E>[], context: BoardContext<E>): BoardRow[] {
  const { view, words } = context;
  const index = first?.segment.from ?? 0;
  const isUp = [...view.servers.at(index).values()].some(({ presence }) => presence !== "off");
  return isUp ? [{ label: words.first, cells: cellsAt(index, context), line: view.lineBefore(index) }] : [];
}

/** Marks cells that are unchanged from the row above, so that they are dimmed. Also sanitizes all cell text. */
function dimUnchangedCells(rows: readonly BoardRow[]): BoardRow[] {
  return rows.map((row, at) => ({
    ...row,
    cells: row.cells.map((cell, column) => {
      const isSame = cell.tone === undefined && rows[at - 1]?.cells[column]?.text === cell.text;
      return { ...cell, text: sanitize(cell.text), ...(isSame && { tone: "same" as const }) };
    }),
  }));
}

/**
 * Builds the heading of a merged table column. Server headings such as "S1" and "S2" are combined into one list, and
 * any other headings follow it.
 */
function joinHeadings(heads: readonly string[], columns: (sids: readonly number[]) => string): string {
  const sids = heads.flatMap((head) => (/^S\d+$/.test(head) ? [Number(head.slice(1))] : []));
  return [columns(sids), ...heads.filter((head) => !/^S\d+$/.test(head))].filter((text) => text !== "").join(" ");
}

function sanitizeBlock(block: Block): Block {
  return "text" in block ? { ...block, text: sanitize(block.text) } : block;
}
