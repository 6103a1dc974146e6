/**
 * The board of any protocol but ZooKeeper's own: an election on one screen, a column a server, time running down.
 *
 * What is the same for all is made here, from the view of a trace: the headline, the row `at first`, a row for each step
 * with what every server then is, a row where somebody comes to lead or steps down, two leaders at once, the folding of
 * long stories, `--step` and `--full`, and the closing line. A protocol gives its `BoardPart`, and uses it so:
 *
 *     board: (trace, options) => protocolBoard(trace, options, partOf(trace, options.language)),
 *
 * The least that it needs is `office`, `above` (the rule in a line or two) and `below` (why it came so). `cell` says what
 * a running server is in the protocol's own words, `rows` adds terms or attempts, `beside` a column for a service.
 * Without `cell` a server leads, follows, observes or waits.
 */

import { boardMessagesOf, protocolBoardMessagesOf } from "../../locales/index.ts";
import type { Block } from "../../render/blocks.ts";
import type { BoardRow } from "../../render/board/board.ts";
import { maxSlideRows } from "../../render/board/fold.ts";
import { buildBoardHeading, maxRowsWithoutRepeat } from "../../render/board-heading.ts";
import { buildFailedExpectationBlocks } from "../../render/failed-expectation.ts";
import { titleOf } from "../../render/headings.ts";
import { sanitize } from "../../text/sanitize.ts";
import { sidsOf } from "../../trace/cluster/sids.ts";
import type { OwnEvent, ProtocolEvent, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import { viewOf } from "../../trace/view/trace-view.ts";
import type { BoardOptions } from "../api/presenter.ts";
import type { BoardExtension } from "./board-extension.ts";
import { type BoardContext, buildChapter, type Chapter, cellsAt } from "./chapters.ts";
import { collapseChapters, maxScreenRows } from "./collapse.ts";
import { describeLeaderlessTime, describeLeaderOverlaps, describeOutcome, describeSubject } from "./outcome.ts";

/** @param options `step` must be one of the trace's */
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
  // A title is about the whole story.
  const title = step === undefined || view.steps.length === 1 ? titleOf(trace.header, language) : undefined;
  const subject = title ?? describeSubject(asked, context);
  const rows = [...firstRow(shown, context), ...shown.flatMap((chapter) => chapter.rows)];
  const counts = rows.some(({ count }) => count !== undefined) ? part.counts : undefined;
  return [
    ...buildBoardHeading({ subject, outcome, legend: part.above }, trace.header, words),
    {
      kind: "board",
      board: {
        columns: [
          ...sidsOf(view.trace.header.cluster.servers).map(words.server),
          ...(part.beside ? [part.beside.head] : []),
        ],
        ...(counts !== undefined && { counts }),
        rows: quiet(rows),
      },
      join: (heads) => joined(heads, words.columns),
    },
    ...part.below(asked.map(({ segment }) => segment)).map(cleaned),
    ...[
      ...describeLeaderOverlaps(asked, context),
      // Of a long board the terminal shows only the end: there the result stands once more.
      ...(rows.length > maxRowsWithoutRepeat ? [words.ends(outcome)] : []),
      describeLeaderlessTime(asked, context),
    ].flatMap((text): Block[] => (text === undefined ? [] : [{ kind: "line", text }])),
    ...buildFailedExpectationBlocks(trace, words.expected),
  ];
}

/** What all were before the first step that is shown; nothing where nobody had started. */
function firstRow<E extends OwnEvent>([first]: readonly Chapter<E>[], context: BoardContext<E>): BoardRow[] {
  const { view, words } = context;
  const index = first?.segment.from ?? 0;
  const isUp = [...view.servers.at(index).values()].some(({ presence }) => presence !== "off");
  return isUp ? [{ label: words.first, cells: cellsAt(index, context) }] : [];
}

/** What has not changed since the row above is told quietly. */
function quiet(rows: readonly BoardRow[]): BoardRow[] {
  return rows.map((row, at) => ({
    ...row,
    cells: row.cells.map((cell, column) => {
      const isSame = cell.tone === undefined && rows[at - 1]?.cells[column]?.text === cell.text;
      return { ...cell, text: sanitize(cell.text), ...(isSame && { tone: "same" as const }) };
    }),
  }));
}

/** Servers that share a column, and beside them what is none. */
function joined(heads: readonly string[], columns: (sids: readonly number[]) => string): string {
  const sids = heads.flatMap((head) => (/^S\d+$/.test(head) ? [Number(head.slice(1))] : []));
  return [columns(sids), ...heads.filter((head) => !/^S\d+$/.test(head))].filter((text) => text !== "").join(" ");
}

function cleaned(block: Block): Block {
  return "text" in block ? { ...block, text: sanitize(block.text) } : block;
}
