/** The election table for a picture. It has fewer rows than in `render.ts`, shows the network, and has no footer. */

import { findDecidingValuesOfSteps } from "../../../explain/short/deciding-values.ts";
import type { Block } from "../../../render/document.ts";
import { maxSlideRows } from "../../../render/election-table/collapse-rows.ts";
import { addNetwork, trackNetwork } from "../../../render/election-table/network-faults.ts";
import { timelineOf } from "../../../timeline/timeline.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import type { Wording } from "../../notation.ts";
import { renderHeading } from "../notes/headline.ts";
import { describeSpecialCells, describeWait, renderLegend } from "../notes/legend.ts";
import { describeSlideResult } from "../notes/slide-notes.ts";
import { ZxidKey } from "../notes/zxid-key.ts";
import { fitRows } from "../rows/collapse-rows.ts";
import { addDataRows, findFirstZxids } from "../rows/data-rows.ts";
import { type Row, type StepRows, zxidsIn } from "../rows/row.ts";
import { type ElectionTableOptions, findSteps, isShortened, selectPart, selectStep } from "../rows/select-steps.ts";
import { buildElectionTable, createHeaderJoiner } from "../wording/render-rows.ts";
import { chooseTableNotation } from "../wording/table-notation.ts";

export function renderSlide(trace: ZooKeeperView, options: ElectionTableOptions): Block[] {
  const { messages, signs } = options;
  const part = selectPart(trace, options);
  const { whole, view } = part;
  const steps = selectStep(options.step, addDataRows(findSteps(view, options, maxSlideRows), view));
  const rows = isShortened(options) ? fitSlide(steps, view) : fitRows(steps, Number.POSITIVE_INFINITY, view).rows;

  // The slides of one run share its notation. Real logs have only one slide.
  const wording = { messages, notation: chooseTableNotation(whole, rows) };
  const labels = { isSlide: true, showsElections: options.full === true, showsResult: rows.length < maxSlideRows };
  const table = buildElectionTable(rows, { ...wording, ...labels, signs, firstZxids: findFirstZxids(view) });
  const electionTable = addNetwork(table, trackNetwork(whole));

  const legend = [
    ...describeNotation(view, steps, rows, wording),
    describeWait(view, rows, options),
    describeSpecialCells(view, rows, messages),
  ].filter((text) => text !== "");
  const result = describeSlideResult(steps, rows, { ...wording, view });
  return [
    ...renderHeading(part, steps, [messages.sentences(legend), messages.sentences(result)], options),
    { kind: "election-table", electionTable, join: createHeaderJoiner(messages) },
  ];
}

/** Without a footer, the legend also defines new zxids, and says where the last winner got its epoch or zxid. */
function describeNotation(view: ZooKeeperView, steps: readonly StepRows[], rows: readonly Row[], wording: Wording) {
  const lastWon = steps.findLast((step) => step.rows.some(({ cause }) => cause.kind === "elected"));
  const decidingValues = (lastWon && findDecidingValuesOfSteps(timelineOf(view)).get(lastWon.segment.number)) ?? [];
  const key = new ZxidKey(view, wording);
  for (const { field } of decidingValues) key.skipDefinitionOf(field);
  return [
    renderLegend(view, rows, wording, key),
    ...(view.trace.header.source === "log" ? [] : key.describeNew(rows.flatMap(zxidsIn))),
    // `isRemovedByWrite` would add a sentence, and a longer legend gets a smaller font.
    ...decidingValues.map((value) => wording.messages.decidingValue({ ...value, isRemovedByWrite: false })),
  ];
}

const maxExtraRows = 3;

/**
 * A slide has two limits: `maxRows` main rows, and `maxExtraRows` more if the thin rows `epoch` and `zxid` are counted.
 * `fitRows` has one limit for both kinds, so it may spend the extra room on main rows. It is then given less room.
 */
function fitSlide(steps: readonly StepRows[], view: ZooKeeperView): Row[] {
  const maxRows = findMaxRows(steps);
  for (let extraRows = maxExtraRows; extraRows > 0; extraRows--) {
    const { rows } = fitRows(steps, maxRows + extraRows, view);
    const dataRows = rows.flatMap(({ data = [] }) => data);
    const fitsOnSlide = rows.length <= maxRows && rows.length + dataRows.length <= maxRows + maxExtraRows;
    if (fitsOnSlide) return rows;
  }
  return fitRows(steps, maxRows, view).rows;
}

/** Each election's arrows take a row's height. With at most one election, a table that is one row too long stays whole. */
function findMaxRows(steps: readonly StepRows[]): number {
  const rows = steps.flatMap((step) => step.rows);
  const elected = rows.filter(({ cause }) => cause.kind === "elected");
  return elected.length <= 1 && rows.length === maxSlideRows + 1 ? rows.length : maxSlideRows;
}
