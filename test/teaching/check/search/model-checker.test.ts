import { expect, test, vi } from "vitest";
import { createSeededRandom } from "../../../../src/core/simulation/seeded-random.ts";
import { searchBreadthFirst } from "../../../../src/teaching/check/search/breadth-first.ts";
import { IdOverflowError, IdTable, type Model } from "../../../../src/teaching/check/search/model.ts";
import { walkRandomly } from "../../../../src/teaching/check/search/random-walks.ts";
import { slowTest } from "../../../support/tiers.ts";

/** A square grid. Action 0 moves right and action 1 moves up. Label 1 is at (2, 1), and label 2 is in the far corner. */
function grid(size: number): Model {
  return {
    initial: new Uint16Array(2),
    actionCount: 2,
    apply(state, action, next) {
      next.set(state);
      next[action] = (state[action] ?? 0) + 1;
      return next.every((value) => value < size);
    },
    labelsOf: ([x, y]) => (x === 2 && y === 1 ? 1 : x === size - 1 && y === size - 1 ? 2 : 0),
  };
}

/** Returns a grid that runs out of ids after the given number of actions. */
function overflowingGrid(actions: number): Model {
  const model = grid(10);
  let left = actions;
  return {
    ...model,
    apply(state, action, next) {
      if (left-- === 0) throw new IdOverflowError();
      return model.apply(state, action, next);
    },
  };
}

slowTest("the search finds every state and edge of a grid that outgrows the first hash table", () => {
  const { paths, ...counts } = searchBreadthFirst(grid(300), { maxStates: 1_000_000 });
  expect(counts).toEqual({ states: 90_000, edges: 2 * 300 * 299, depth: 598, complete: true });
  expect(paths.get(1)).toEqual([0, 0, 1]);
  expect(paths.get(2)).toHaveLength(598);
});

test("the search is complete with exactly enough room, and incomplete with one state less", () => {
  expect(searchBreadthFirst(grid(10), { maxStates: 100 })).toMatchObject({ states: 100, complete: true });
  expect(searchBreadthFirst(grid(10), { maxStates: 99 })).toMatchObject({ states: 99, complete: false });
  expect(searchBreadthFirst(grid(10), { maxStates: 1 })).toMatchObject({ states: 1, complete: false });
});

test("conditions that become true in the same state each get the path to it", () => {
  const model: Model = { ...grid(3), labelsOf: ([x]) => (x === 2 ? 0b1101 : 0) };
  const { paths } = searchBreadthFirst(model, { maxStates: 100 });
  expect(Object.fromEntries(paths)).toEqual({ 1: [0, 0], 4: [0, 0], 8: [0, 0] });
});

test("the search can stop at a label, and is then incomplete", () => {
  expect(searchBreadthFirst(grid(10), { maxStates: 100, stopAt: 1 })).toMatchObject({ depth: 3, complete: false });
});

test("a search whose model runs out of ids is incomplete, and keeps what it found", () => {
  const { complete, paths } = searchBreadthFirst(overflowingGrid(50), { maxStates: 100 });
  expect({ complete, paths: [...paths] }).toEqual({ complete: false, paths: [[1, [0, 0, 1]]] });
});

slowTest("an id table refuses an id that does not fit in 16 bits", () => {
  const table = new IdTable<number>();
  for (let value = 0; value <= 0xffff; value++) table.idOf(String(value), value);
  expect(table.idOf("65535", 0)).toBe(0xffff);
  expect(() => table.idOf("one more", 0)).toThrow(IdOverflowError);
});

test("random walks are never complete, and continue with a new model when the ids run out", () => {
  const createModel = vi.fn(() => overflowingGrid(100));
  const { paths, ...counts } = walkRandomly(createModel, 20, createSeededRandom(1));
  // The walks take 360 actions, and a model lasts for 100.
  expect(createModel.mock.calls.length).toBeGreaterThan(3);
  expect(counts).toEqual({ edges: 20 * 18, depth: 18, complete: false });
  expect(paths.get(1)?.toSorted()).toEqual([0, 0, 1]);
});
