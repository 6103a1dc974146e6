/** The election table for a picture. It has fewer rows than in `render.ts`, shows the network, and has no notes. */
import type { Block } from "../../render/document.ts";
import { maxSlideRows } from "../../render/election-table/collapse-rows.ts";
import { addNetwork, trackNetwork } from "../../render/election-table/network-faults.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { chooseElectionTableNotation, type ElectionTableNotation } from "../notation.ts";
import { findRowsOfAllSteps } from "./build-rows.ts";
import { countAllRows, fitRows } from "./collapse-rows.ts";
import { describeSlideResult } from "./footer.ts";
import { describeSpecialCells, renderHeading, renderLegend } from "./header.ts";
import { addLastWrites } from "./outcomes.ts";
import { buildElectionTable, createHeaderJoiner } from "./render-rows.ts";
import { type StepRows, votesIn } from "./row.ts";
import { type ElectionTableOptions, findSteps, isShortened, selectPart, selectStep } from "./select-steps.ts";

export function renderSlide(trace: ZooKeeperView, options: ElectionTableOptions): Block[] {
  const { messages, signs } = options;
  const part = selectPart(trace, options);
  const { whole, view } = part;
  const steps = selectStep(options.step, findSlideSteps(view, options));
  const maxRows = isShortened(options) ? findMaxRows(steps) : Number.POSITIVE_INFINITY;
  const { rows } = fitRows(steps, maxRows, view);

  const wording = { messages, notation: options.notation ?? chooseSlideNotation(whole, view) };
  const table = buildElectionTable(rows, { ...wording, signs, isSlide: true, showsElections: options.full === true });
  const legend = messages.sentences([renderLegend(view, rows, wording), describeSpecialCells(view, rows, messages)]);
  return [
    ...renderHeading(part, steps, [legend.trim(), ...describeSlideResult(view, steps, messages)], options),
    {
      kind: "election-table",
      electionTable: addNetwork(table, trackNetwork(whole)),
      join: createHeaderJoiner(messages),
    },
  ];
}

/** A slide gives up the rows of zxids before it gives up a step. The new zxids still appear in later votes. */
function findSlideSteps(view: ZooKeeperView, options: ElectionTableOptions): readonly StepRows[] {
  const steps = findSteps(view, options);
  const withZxids = addLastWrites(steps, view);
  return isShortened(options) && countAllRows(withZxids) > maxSlideRows ? steps : withZxids;
}

/** The arrows of an election take the height of a row. With only one, a table that is one row too long stays whole. */
function findMaxRows(steps: readonly StepRows[]): number {
  const rows = steps.flatMap((step) => step.rows);
  const elected = rows.filter(({ cause }) => cause.kind === "elected");
  return elected.length <= 1 && rows.length === maxSlideRows + 1 ? rows.length : maxSlideRows;
}

/** Considers the votes of all steps. `shown` is the trace up to the last step that is shown. */
export function chooseSlideNotation(whole: ZooKeeperView, shown: ZooKeeperView): ElectionTableNotation {
  const rows = findRowsOfAllSteps(whole).flatMap((step) => step.rows);
  return chooseElectionTableNotation(shown, rows.map(votesIn));
}
