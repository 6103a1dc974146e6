import { electionTableMessagesOf, protocolElectionTableMessagesOf } from "../../messages/translations.ts";
import type { Block } from "../../render/document.ts";
import { maxSlideRows } from "../../render/election-table/collapse-rows.ts";
import { addNetwork, trackNetwork } from "../../render/election-table/network-faults.ts";
import type { ElectionTableRow } from "../../render/election-table/table-types.ts";
import { buildElectionTableHeading } from "../../render/election-table-heading.ts";
import { titleOf } from "../../render/headings.ts";
import { buildFailedExpectationBlocks } from "../../render/report-leader-mismatch.ts";
import { sanitize } from "../../text/strip-control-characters.ts";
import { sidsOf } from "../../trace/cluster/sort-server-ids.ts";
import type { OwnEvent, ProtocolEvent, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import { viewOf } from "../../trace/trace-view.ts";
import type { ElectionTableOptions } from "../api/protocol-output-interface.ts";
import { collapseStepRows, maxScreenRows } from "./collapse-rows.ts";
import {
  describeLeaderlessTime,
  describeLeaderOverlaps,
  describeOutcome,
  describeStepForHeadline,
} from "./describe-outcome.ts";
import type { ElectionTableExtension } from "./protocol-specific-rows-interface.ts";
import { buildStepRows, cellsAt, type ElectionTableContext, type StepRows } from "./scenario-step-rows.ts";

/** The election table of every protocol except ZooKeeper's own. If `step` is given, the trace must have that step. */
export function renderProtocolElectionTable<E extends OwnEvent>(
  trace: ProtocolTrace<E>,
  { language, full, step, isSlide = false }: Omit<ElectionTableOptions, "signs">,
  extension: ElectionTableExtension<E>,
): Block[] {
  const view = viewOf<ProtocolEvent<E>>(trace);
  const words = electionTableMessagesOf(language);
  const context: ElectionTableContext<E> = {
    view,
    extension,
    words,
    protocolWords: protocolElectionTableMessagesOf(language),
  };
  const allSteps = view.segments.map((segment) => buildStepRows(segment, context));
  const requestedSteps = step === undefined ? allSteps : allSteps.filter(({ segment }) => segment.number === step);
  const shown =
    full || step !== undefined
      ? requestedSteps
      : collapseStepRows(requestedSteps, words, isSlide ? maxSlideRows : maxScreenRows);
  const outcome = describeOutcome(requestedSteps, context);
  // The title describes the whole run, so omit it when only one of several steps is shown.
  const title = step === undefined || view.steps.length === 1 ? titleOf(trace.header, language) : undefined;
  const subject = title ?? describeStepForHeadline(requestedSteps, context);
  const rows = [...firstRow(shown, context), ...shown.flatMap((chapter) => chapter.rows)];
  const counts = rows.some(({ count }) => count !== undefined) ? extension.counts : undefined;
  const electionTable = {
    columns: [
      ...sidsOf(view.trace.header.cluster.servers).map(words.server),
      ...(extension.extraColumn ? [extension.extraColumn.head] : []),
    ],
    ...(counts !== undefined && { counts }),
    rows: dimUnchangedCells(rows),
  };
  return [
    ...buildElectionTableHeading({ subject, outcome, legend: extension.above }, trace.header, words),
    {
      kind: "election-table",
      electionTable: isSlide
        ? addNetwork(electionTable, trackNetwork(view, extension.extraColumn !== undefined))
        : electionTable,
      join: (heads) => joinHeadings(heads, words.columns),
    },
    ...extension.below(requestedSteps.map(({ segment }) => segment)).map(sanitizeBlock),
    ...[
      ...describeLeaderOverlaps(requestedSteps, context),
      // The headline of a long table scrolls out of view, so repeat the result.
      ...(rows.length > maxRowsWithoutRepeat ? [words.ends(outcome)] : []),
      describeLeaderlessTime(requestedSteps, context),
    ].flatMap((text): Block[] => (text === undefined ? [] : [{ kind: "line", text }])),
    ...buildFailedExpectationBlocks(trace, words.expected),
  ];
}

const maxRowsWithoutRepeat = 12;

function firstRow<E extends OwnEvent>(
  [first]: readonly StepRows<E>[],
  context: ElectionTableContext<E>,
): ElectionTableRow[] {
  const { view, words } = context;
  const index = first?.segment.from ?? 0;
  const isUp = [...view.servers.at(index).values()].some(({ presence }) => presence !== "off");
  return isUp ? [{ label: words.first, cells: cellsAt(index, context), line: view.lineBefore(index) }] : [];
}

/** Also sanitizes the text of all cells. */
function dimUnchangedCells(rows: readonly ElectionTableRow[]): ElectionTableRow[] {
  return rows.map((row, at) => ({
    ...row,
    cells: row.cells.map((cell, column) => {
      const isSame = cell.tone === undefined && rows[at - 1]?.cells[column]?.text === cell.text;
      return { ...cell, text: sanitize(cell.text), ...(isSame && { tone: "same" as const }) };
    }),
  }));
}

function joinHeadings(heads: readonly string[], columns: (sids: readonly number[]) => string): string {
  const sids = heads.flatMap((head) => (/^S\d+$/.test(head) ? [Number(head.slice(1))] : []));
  return [columns(sids), ...heads.filter((head) => !/^S\d+$/.test(head))].filter((text) => text !== "").join(" ");
}

function sanitizeBlock(block: Block): Block {
  return "text" in block ? { ...block, text: sanitize(block.text) } : block;
}
