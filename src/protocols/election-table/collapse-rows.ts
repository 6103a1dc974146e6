import type { ElectionTableMessages } from "../../messages/election-table.en.ts";
import { collapseSteps } from "../../render/election-table/collapse-rows.ts";
import type { ElectionTableRow } from "../../render/election-table/table-types.ts";
import type { OwnEvent } from "../../trace/format/protocol-events.ts";
import { lineOf } from "../../trace/trace-view.ts";
import type { StepRows } from "./scenario-step-rows.ts";

/** Leaves room for the text around the table. */
export const maxScreenRows = 20;
/** The steps that stay at the start when the middle of a long run is omitted. */
const leadingStepCount = 3;

/**
 * Steps shrink to one row each, except for the last election. If that is not enough, steps in the middle are hidden.
 */
export function collapseStepRows<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  words: ElectionTableMessages,
  maxRows: number,
): readonly StepRows<E>[] {
  return collapseSteps(chapters, maxRows, {
    countRows: ({ rows }) => rows.length,
    electsLeader: ({ elected }) => elected.length > 0,
    toOneRow: (chapter) => collapseToOneRow(chapter, words),
    omitSteps: (folded) => omitMiddleSteps(folded, words, maxRows),
  });
}

function countRows<E extends OwnEvent>(chapters: readonly StepRows<E>[]): number {
  return chapters.reduce((sum, { rows }) => sum + rows.length, 0);
}

function collapseToOneRow<E extends OwnEvent>(chapter: StepRows<E>, words: ElectionTableMessages): StepRows<E> {
  const { rows, elected, label, segment } = chapter;
  const end = rows.at(-1);
  if (!end || !segment.step || rows.length < 2) return chapter;
  const [leader] = elected;
  const row = { label: leader === undefined ? label : words.wins(label, leader), cells: end.cells };
  return { ...chapter, rows: [{ ...row, line: lineOf(segment.to - 1) }] };
}

function omitMiddleSteps<E extends OwnEvent>(
  chapters: readonly StepRows<E>[],
  words: ElectionTableMessages,
  maxRows: number,
): StepRows<E>[] {
  const head = chapters.slice(0, leadingStepCount);
  let from = chapters.length - 1;
  while (from > leadingStepCount + 1 && countRows([...head, ...chapters.slice(from - 1)]) < maxRows) from--;
  const [next, end] = [chapters[leadingStepCount], chapters[from - 1]];
  if (!next || !end) return [...chapters];
  const label = words.moreSteps(next.segment.number, end.segment.number);
  const leftOut: ElectionTableRow = { label, cells: [], line: lineOf(end.segment.to - 1) };
  return [...head, { ...next, rows: [leftOut], elected: [] }, ...chapters.slice(from)];
}
