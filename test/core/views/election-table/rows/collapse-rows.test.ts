/** Tests which steps a short table keeps if writes are lost. */
import { expect, test } from "vitest";
import { findRowsOfAllSteps } from "../../../../../src/core/views/election-table/rows/build-rows.ts";
import { fitRows } from "../../../../../src/core/views/election-table/rows/collapse-rows.ts";
import { simulateScenario, viewOfLines } from "../../../referee/runs.ts";

const waits = Array.from({ length: 6 }, () => ({ wait: 1 }));
const wipesAll = [{ wipe: [1] }, ...waits, { wipe: [2] }, { wipe: [3] }, ...waits, { restart: [1, 2, 3] }];

test.each<[string, object[], object[]]>([
  ["a write is lost", [{ write: 1 }, { fail: [1, 2, 3] }, ...waits, ...wipesAll], [{ wipe: [2] }, { wipe: [3] }]],
  ["a write is only open", [{ fail: [1] }, ...waits, { wipe: [1] }, ...waits, { write: { n: 1, reach: [] } }], []],
])("a short table keeps the last two wipes only if a write is lost: %s", async (_, steps, wipes) => {
  const view = viewOfLines(await simulateScenario({ servers: 3, leader: 3, steps }));
  const { rows } = fitRows(findRowsOfAllSteps(view), 6, view);
  const actions = rows.flatMap(({ cause }) => (cause.kind === "step" ? [cause.action] : []));
  expect(actions.filter((action) => "wipe" in action)).toEqual(wipes);
});

test("a short table keeps only the last of the steps whose writes are lost", async () => {
  const unsent = { write: { n: 1, reach: [] } };
  const losesWrite = (leader: number) => [...waits, unsent, { fail: [leader] }, { restart: [leader] }];
  const steps = [...losesWrite(3), ...losesWrite(2), ...waits, { write: 1 }, ...waits];
  const view = viewOfLines(await simulateScenario({ servers: 3, leader: 3, steps }));
  const { rows } = fitRows(findRowsOfAllSteps(view), 6, view);
  const writes = rows.flatMap(({ cause }) => (cause.kind === "step" && "write" in cause.action ? [cause.number] : []));
  expect(writes).toEqual([16]);
});
