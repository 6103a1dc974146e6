import { expect, test } from "vitest";
import { parseStep, serversOf } from "../../../src/core/trace/parse-step.ts";

test("both forms of a write step give a count", () => {
  expect(parseStep({ write: 3 }).write).toEqual({ count: 3 });
  expect(parseStep({ write: { n: 2, reach: [], via: 1 } }).write).toEqual({ count: 2, reach: [], via: 1 });
});

test("invalid items of a stored step are left out", () => {
  expect(parseStep({ fail: [1, "2", null] }).fail).toEqual([1]);
  expect(parseStep({ pause: "all" }).pause).toEqual([]);
  expect(parseStep({ partition: [[1], 2] }).partition).toEqual([[1], []]);
  expect(parseStep({ cut: [{ from: 1 }, {}, 3] }).cut).toEqual([{ from: 1 }]);
});

test("an object in place of a number does not throw", () => {
  expect(parseStep({ wait: { toString: 1 } }).waitMs).toBeNaN();
});

test.each([
  [{ start: [1], failed: [2], members: [1] }, { kind: "start", start: [1], failed: [2], members: [1] }, [1]],
  [{ fail: [1], at: "acknowledged" }, { kind: "fail", fail: [1], at: "acknowledged" }, [1]],
  [{ fail: [1], at: 2 }, { kind: "fail", fail: [1] }, [1]],
  [{ restart: [1], heal: false }, { kind: "restart", restart: [1] }, [1]],
  [{ wipe: [1] }, { kind: "wipe", wipe: [1] }, [1]],
  [{ pause: [1] }, { kind: "pause", pause: [1] }, [1]],
  [{ resume: [1] }, { kind: "resume", resume: [1] }, [1]],
  [
    { cut: [null, { from: "1", to: 2 }, { from: 1, to: "2" }] },
    { kind: "cut", cut: [{ to: 2 }, { from: 1 }] },
    undefined,
  ],
  [{ heal: true }, { kind: "heal", heal: true }, undefined],
  [{ write: { n: 2, via: "1" } }, { kind: "write", write: { count: 2 } }, undefined],
  [{ wait: 0 }, { kind: "wait", waitMs: 0 }, undefined],
  [{ command: { stop: [1] } }, { kind: "command", command: { name: "stop", argument: [1] } }, undefined],
  [{ command: "stop" }, { kind: "unknown" }, undefined],
  [{ partition: 1 }, { kind: "unknown" }, undefined],
  [{ flood: [1] }, { kind: "unknown" }, undefined],
])("the step %j is parsed as %j", (action, parsed, sids) => {
  expect(parseStep(action)).toEqual(parsed);
  expect(serversOf(parseStep(action))).toEqual(sids);
});

test("a step is parsed once", () => {
  const action = { fail: [1] };
  expect(parseStep(action)).toBe(parseStep(action));
});
