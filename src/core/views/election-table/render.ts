/** Assembles the output of `simulate`: the headline and legend, the election table, and the notes below it. */
import type { Block } from "../../render/document.ts";
import { maxScreenRows } from "../../render/election-table/collapse-rows.ts";
import { buildFailedExpectationBlocks } from "../../render/headings.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { fitRows } from "./collapse-rows.ts";
import { addDataRows, findFirstZxids } from "./data-rows.ts";
import { renderFooter } from "./footer.ts";
import {
  describeEqualEpochs,
  describeRule,
  describeSpecialCells,
  describeWait,
  renderHeading,
  renderLegend,
} from "./header.ts";
import { buildElectionTable, createHeaderJoiner } from "./render-rows.ts";
import { type ElectionTableOptions, findSteps, isShortened, selectPart, selectStep } from "./select-steps.ts";
import { chooseTableNotation } from "./table-notation.ts";

export function renderElectionTable(trace: ZooKeeperView, options: ElectionTableOptions): Block[] {
  const { messages, signs } = options;

  // 1. Find the rows of each step.
  const part = selectPart(trace, options);
  const { view } = part;
  const everyStep = addDataRows(findSteps(view, options), view);
  const steps = selectStep(options.step, everyStep);

  // 2. Shorten the table until it fits on a screen.
  const maxRows = isShortened(options)
    ? maxScreenRows(view.trace.header.cluster.servers.length)
    : Number.POSITIVE_INFINITY;
  const { shownSteps, rows } = fitRows(steps, maxRows, view);

  // 3. Word the rows. The notation says whether zxids need their epoch: `(2, 8)` or `(2, 1:8)`.
  const own = chooseTableNotation(view, rows);
  const wording = { messages, notation: { ...own, split: own.split || options.notation?.split === true } };
  const showsElections = options.full === true;
  const electionTable = buildElectionTable(rows, {
    ...wording,
    signs,
    showsElections,
    firstZxids: findFirstZxids(view),
  });

  // 4. Add the text above and below the table.
  const legend = [
    renderLegend(view, rows, wording),
    describeRule(view, wording),
    describeEqualEpochs(view, wording),
    describeWait(view, rows, options),
    describeSpecialCells(view, rows, messages),
  ];
  return [
    ...renderHeading(part, steps, legend, options),
    { kind: "election-table", electionTable, join: createHeaderJoiner(messages) },
    ...renderFooter(view, shownSteps, wording, part.before),
    ...buildFailedExpectationBlocks(trace.trace, messages.expected),
  ];
}
