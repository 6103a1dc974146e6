/** The election table for a picture. It has fewer rows than in `render.ts`, shows the network, and has no notes. */
import type { Block } from "../../render/document.ts";
import { maxSlideRows } from "../../render/election-table/collapse-rows.ts";
import { addNetwork, trackNetwork } from "../../render/election-table/network-faults.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { fitRows } from "./collapse-rows.ts";
import { addDataRows, findFirstZxids } from "./data-rows.ts";
import { describeSlideResult } from "./footer.ts";
import { describeSpecialCells, renderHeading, renderLegend } from "./header.ts";
import { buildElectionTable, createHeaderJoiner } from "./render-rows.ts";
import type { StepRows } from "./row.ts";
import { type ElectionTableOptions, findSteps, isShortened, selectPart, selectStep } from "./select-steps.ts";
import { chooseTableNotation } from "./table-notation.ts";

export function renderSlide(trace: ZooKeeperView, options: ElectionTableOptions): Block[] {
  const { messages, signs } = options;
  const part = selectPart(trace, options);
  const { whole, view } = part;
  const steps = selectStep(options.step, addDataRows(findSteps(view, options), view));
  const maxRows = isShortened(options) ? findMaxRows(steps) : Number.POSITIVE_INFINITY;
  const { rows } = fitRows(steps, maxRows, view);

  // The slides of one run share its notation. Real logs have only one slide.
  const wording = {
    messages,
    notation: chooseTableNotation(whole, view.trace.header.source === "log" ? undefined : rows),
  };
  const labels = { isSlide: true, showsElections: options.full === true };
  const table = buildElectionTable(rows, { ...wording, ...labels, signs, firstZxids: findFirstZxids(view) });
  const legend = messages.sentences([renderLegend(view, rows, wording), describeSpecialCells(view, rows, messages)]);
  return [
    ...renderHeading(part, steps, [legend.trim(), ...describeSlideResult(view, steps, wording)], options),
    {
      kind: "election-table",
      electionTable: addNetwork(table, trackNetwork(whole)),
      join: createHeaderJoiner(messages),
    },
  ];
}

/** The arrows of an election take the height of a row. With only one, a table that is one row too long stays whole. */
function findMaxRows(steps: readonly StepRows[]): number {
  const rows = steps.flatMap((step) => step.rows);
  const elected = rows.filter(({ cause }) => cause.kind === "elected");
  return elected.length <= 1 && rows.length === maxSlideRows + 1 ? rows.length : maxSlideRows;
}
