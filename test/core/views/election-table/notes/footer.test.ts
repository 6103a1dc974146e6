import { expect, test } from "vitest";
import { renderFooter } from "../../../../../src/core/views/election-table/notes/footer.ts";
import { ZxidKey } from "../../../../../src/core/views/election-table/notes/zxid-key.ts";
import { findRowsOfAllSteps } from "../../../../../src/core/views/election-table/rows/build-rows.ts";
import type { StepRows } from "../../../../../src/core/views/election-table/rows/row.ts";
import { allVote, traceOf } from "../../scripted-trace.ts";
import { allDecide, elects, givesUp, led, rival, wait, wording } from "../note-scripts.ts";

function footerOf(view: ReturnType<typeof traceOf>, steps: readonly StepRows[]) {
  return renderFooter({ kind: "run", whole: view, view }, steps, { ...wording, view }, new ZxidKey(view, wording));
}

test.each([
  ["one step", `${wait}; ${allVote}; ${allDecide}`],
  ["several steps", `${elects}; ${wait}`],
])("only the reasons for changed votes are marked below a table of %s", (_, script) => {
  const view = traceOf(`${script}; S1 starts left; S1 joins 3`);
  const blocks = footerOf(view, findRowsOfAllSteps(view));
  expect(blocks.map((block) => "isMarked" in block && block.isMarked)).toEqual([true, false]);
});

test("a note of a hidden step is dropped if it needs the rows, and otherwise loses its step", () => {
  const view = traceOf(
    `${rival(0)}; ${givesUp}; ${wait}; S1 starts left; S1 joins 3; settled 3 {"repeats":500}; ${wait}`,
    led,
  );
  const steps = findRowsOfAllSteps(view);
  const cause = { kind: "left-out", from: 1, to: 2 } as const;
  const hidden = steps.map((step) => ({ ...step, rows: step.rows.map((row) => ({ ...row, cause })) }));
  const kindsOf = (shown: readonly StepRows[], words: RegExp) =>
    footerOf(view, shown).flatMap((block) => (words.test(JSON.stringify(block)) ? block.kind : []));
  expect([kindsOf(steps, /500 ms/), kindsOf(hidden, /500 ms/)]).toEqual([["entry"], []]);
  expect([kindsOf(steps, /LEADING/), kindsOf(hidden, /LEADING/)]).toEqual([["entry"], ["line"]]);
});
