import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createSeededRandom } from "../../../src/core/simulation/seeded-random.ts";
import { interleave } from "../../../src/other-systems/protocol-runner/network.ts";

/**
 * A simple reference implementation of the random interleaving of queues, in quadratic time. Seeded traces depend on
 * exactly this order.
 */
function interleaveSlowly(queues: readonly (readonly number[])[], random: () => number): unknown[] {
  const left = queues.map((queue) => [...queue]);
  const merged: unknown[] = [];
  while (left.length > 0) {
    const at = Math.floor(random() * left.length);
    merged.push(left[at]?.shift());
    if (left[at]?.length === 0) left.splice(at, 1);
  }
  return merged;
}

test("interleave takes the next item of a randomly chosen unfinished queue", async () => {
  const queues = fc.array(fc.array(fc.nat(), { minLength: 1, maxLength: 4 }), { maxLength: 70, size: "max" });
  await fc.assert(
    fc.property(queues, fc.nat(), (lists, seed) => {
      expect(interleave(lists, createSeededRandom(seed))).toEqual(interleaveSlowly(lists, createSeededRandom(seed)));
    }),
  );
});
