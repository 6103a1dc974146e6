import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { loadProgress, saveProgress } from "../../../src/teaching/page/progress.ts";

const key = "zk-elect:progress:1";

function useStorage(items: Record<string, string>): void {
  vi.stubGlobal("localStorage", {
    getItem: (name: string) => items[name] ?? null,
    setItem: (name: string, value: string) => Object.assign(items, { [name]: value }),
  });
}

afterEach(() => vi.unstubAllGlobals());

test("the page reads the progress that a browser has stored, and adds to it in the same format", () => {
  const items = JSON.parse(readFileSync(join(import.meta.dirname, "frozen/page-progress.json"), "utf8"));
  const stored = { majority: { right: 2, of: 3 }, vote: { right: 2, of: 2 } };
  useStorage(items);
  expect(loadProgress().done).toEqual(stored);
  saveProgress({ done: { rounds: { right: 0, of: 3 } } });
  expect(JSON.parse(items[key])).toMatchObject({ done: { ...stored, rounds: { right: 0, of: 3 } } });
});

test("new answers and steps join the unfinished answers of 2.0.0, and empty ones delete an entry", () => {
  useStorage({ [key]: '{"done":{},"answers":{"vote":[1],"rounds":[0,2]}}' });
  saveProgress({ steps: { noMajority: "fail-1@0", observers: "fail-4@0" } });
  saveProgress({ answers: { rounds: [] }, steps: { observers: "" } });
  expect(loadProgress()).toEqual({
    done: {},
    answers: { vote: [1] },
    steps: { noMajority: "fail-1@0" },
    solutions: {},
  });
});

test("a solution stays through later moves, and through the solutions of other exercises", () => {
  useStorage({});
  saveProgress({ steps: { noMajority: "fail-1@0" }, solutions: { noMajority: "fail-1@0" } });
  saveProgress({ steps: { noMajority: "" }, solutions: {} });
  saveProgress({ solutions: { observers: "fail-4@0" } });
  expect(loadProgress()).toMatchObject({ steps: {}, solutions: { noMajority: "fail-1@0", observers: "fail-4@0" } });
});

test.each([
  "",
  "{",
  "null",
  "[]",
  '{"done":"text"}',
  '{"done":{"vote":null}}',
  '{"done":{"vote":{"right":-1,"of":2}}}',
  '{"done":{"vote":{"right":"2","of":2}}}',
  '{"steps":{"noMajority":["fail-1@0"]}}',
  '{"solutions":{"noMajority":7}}',
  '{"steps":{"noMajority":"\\ud800"}}',
])("the page replaces the damaged progress %j", (text) => {
  useStorage({ [key]: text });
  const done = { rounds: { right: 1, of: 3 } };
  saveProgress({ done });
  expect(loadProgress()).toEqual({ done, answers: {}, steps: {}, solutions: {} });
});
