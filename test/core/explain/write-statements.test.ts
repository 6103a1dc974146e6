/** Tests what is told about the fate of writes. */
import { expect, test } from "vitest";
import { findWriteStatements, toFateClaim } from "../../../src/core/explain/short/writes.ts";
import type { Fate } from "../../../src/core/explain/write-facts.ts";
import { timelineOf } from "../../../src/core/timeline/timeline.ts";
import { simulateScenario, viewOfLines } from "../referee/runs.ts";
import { type Ensemble, traceOf } from "../views/scripted-trace.ts";

const fate = { range: [1n, 2n], leader: 3, sids: [1], left: [] };
const claimOf = (fields: object, ensemble: Ensemble = {}) =>
  toFateClaim({ ...fate, ...fields } as unknown as Fate, traceOf("", ensemble).trace.header.cluster);

test.each([
  [{ kind: "undone" }, { kind: "undone", byEpoch: false }],
  [{ kind: "undone", byEpoch: true }, { byEpoch: true }],
  [{ kind: "survived" }, { kind: "survived", leader: 3 }],
  [{ kind: "open" }, { kind: "open" }],
  [{ kind: "committed-lost" }, { kind: "committed-lost" }],
  [{ kind: "lost", mayBeConfirmed: "wiped" }, { doubt: { isOddStart: true } }],
  [
    { kind: "lost", mayBeConfirmed: "wiped", had: [1, 2] },
    { sids: [1, 2], doubt: { isOddStart: false } },
  ],
])("the fate %j is told as %j", (fields, claim) => {
  expect(claimOf(fields)).toMatchObject(claim);
});

test("only an intact voter without data counts as empty in the doubt about a lost write", () => {
  const fields = { 1: { zxid: 2n }, 2: { damaged: true }, 3: { role: "observer" } } as const;
  const claim = claimOf({ kind: "lost", mayBeConfirmed: "wiped" }, { servers: 4, fields });
  expect(claim).toMatchObject({ doubt: { empty: [4] } });
});

test.each<[string, object[], object[]]>([
  ["both return in one step", [{ restart: [4, 5] }], [{ kind: "deleted", sids: [4, 5] }]],
  [
    "they return in two steps",
    [{ restart: [4] }, { restart: [5] }],
    [{ kind: "lost" }, { kind: "copy-deleted", sids: [4] }, { kind: "copy-deleted", sids: [5] }],
  ],
  [
    "one returns",
    [{ restart: [4] }],
    [
      { kind: "lost", left: [5] },
      { kind: "copy-deleted", sids: [4], keptBy: [] },
    ],
  ],
  [
    "one is wiped, and the other returns",
    [{ wipe: [5] }, { restart: [4] }],
    [
      { kind: "lost", left: [] },
      { kind: "copy-deleted", sids: [4] },
    ],
  ],
])("two servers with a lost write share one sentence only if they delete it together: %s", async (_, returns, told) => {
  const steps = [{ write: { n: 1, reach: [4] } }, { fail: [4, 5] }, ...returns];
  const lines = await simulateScenario({ servers: 5, leader: 5, steps });
  expect(findWriteStatements(timelineOf(viewOfLines(lines)))).toMatchObject(told);
});

const zxids = (...each: string[]) => each.map((zxid, index) => ({ sid: index + 1, zxid }));
const unsent = { write: { n: 1, reach: [] } };

test.each<[string, object, string[]]>([
  ["an unsent write's server stays down", { steps: [unsent, { fail: [3] }] }, ["lost"]],
  ["that server returns", { steps: [unsent, { fail: [3] }, { restart: [3] }] }, ["deleted"]],
  ["a quorum has every write", { steps: [{ write: 1 }, { fail: [3] }] }, ["kept"]],
  ["a quorum has only the first write", { steps: [{ write: 1 }, unsent, { fail: [3] }] }, ["lost"]],
  ["the scenario has no write", { servers: zxids("1:1", "1:1", "1:1"), steps: [{ fail: [3] }] }, []],
  ["the leader stays", { steps: [unsent, { fail: [1] }, { restart: [1] }] }, []],
])("the fate of writes is told once if %s", async (_, scenario, kinds) => {
  const lines = await simulateScenario({ servers: 3, leader: 3, ...scenario });
  const told = findWriteStatements(timelineOf(viewOfLines(lines))).map(({ kind }) => kind);
  expect(told.filter((kind) => kind !== "caught-up")).toEqual(kinds);
});
