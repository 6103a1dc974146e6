import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { ZxidRange } from "../../../src/core/trace/format/events.ts";
import { rangeOf, ZxidSet } from "../../../src/core/writes/zxid-set.ts";
import { property, runs } from "../../support/property-runs.ts";

const small = fc.bigInt({ min: 1n, max: 20n });
const range = fc.tuple(small, small).map(([a, b]): ZxidRange => (a < b ? [a, b] : [b, a]));
const change = fc.tuple(fc.constantFrom("add", "remove", "upTo"), range);

test("a ZxidSet behaves like a plain set, and uses the fewest ranges possible", property, async () => {
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 12 }), range, (changes, asked) => {
      let set = new ZxidSet();
      const plain = new Set<bigint>();
      for (const [kind, [first, last]] of changes) {
        if (kind === "upTo") set = set.upTo(last);
        else if (kind === "add") set.add([first, last]);
        else set.remove([first, last]);
        for (let zxid = 1n; zxid <= 20n; zxid++) {
          const inRange = zxid >= first && zxid <= last;
          if (kind === "add" && inRange) plain.add(zxid);
          if ((kind === "remove" && inRange) || (kind === "upTo" && zxid > last)) plain.delete(zxid);
        }
      }
      const begins = [...plain].filter((zxid) => !plain.has(zxid - 1n));
      expect(set.ranges.map(([first]) => first)).toEqual(begins.sort((a, b) => (a < b ? -1 : 1)));
      const wanted: bigint[] = [];
      for (let zxid = asked[0]; zxid <= asked[1]; zxid++) wanted.push(zxid);
      expect(set.has(asked)).toBe(wanted.every((zxid) => plain.has(zxid)));
    }),
    runs(500),
  );
});

test("rangeOf never starts before the epoch of the last zxid", () => {
  expect(rangeOf((1n << 32n) | 10n, 3)).toEqual([(1n << 32n) | 8n, (1n << 32n) | 10n]);
  expect(rangeOf((1n << 32n) | 2n, 3)).toEqual([(1n << 32n) | 1n, (1n << 32n) | 2n]);
});
