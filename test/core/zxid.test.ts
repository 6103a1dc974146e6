import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  compareZxids,
  counterOf,
  epochOf,
  firstOfEpoch,
  hexZxid,
  higherZxid,
  lowerZxid,
  makeZxid,
  maxEpoch,
  maxZxid,
  pairZxid,
  parseZxid,
  readZxid,
  shortZxid,
} from "../../src/core/zxid.ts";

const half = fc.oneof(fc.integer({ min: 0, max: maxEpoch }), fc.constantFrom(0, 1, 2 ** 31, maxEpoch));

test("a zxid is an epoch and a counter, of 32 bits each", () => {
  expect([epochOf(0x3_0000_0007n), counterOf(0x3_0000_0007n)]).toEqual([3, 7]);
  expect([epochOf(maxZxid), counterOf(maxZxid)]).toEqual([0xffff_ffff, 0xffff_ffff]);
  expect(makeZxid(3)).toBe(0x3_0000_0000n);
  expect([firstOfEpoch(0x3_0000_0007n), firstOfEpoch(0x3_0000_0000n)]).toEqual([0x3_0000_0001n, 0x3_0000_0001n]);
});

test("a formatted zxid parses to the same value, and higher epochs sort later", async () => {
  await fc.assert(
    fc.property(half, half, half, (epoch, counter, other) => {
      const zxid = makeZxid(epoch, counter);
      expect([epochOf(zxid), counterOf(zxid)]).toEqual([epoch, counter]);
      expect([parseZxid(hexZxid(zxid)), parseZxid(pairZxid(zxid))]).toEqual([zxid, zxid]);
      expect(Math.sign(compareZxids(zxid, makeZxid(other, counter)))).toBe(Math.sign(epoch - other));
      expect(Math.sign(compareZxids(zxid, makeZxid(epoch, other)))).toBe(Math.sign(counter - other));
    }),
  );
});

test("shortZxid omits epoch 0", () => {
  expect([shortZxid(8n), shortZxid(makeZxid(1, 8)), pairZxid(8n)]).toEqual(["8", "1:8", "0:8"]);
  expect(hexZxid(makeZxid(1, 0xab))).toBe("0x1000000ab");
});

describe("parsing zxids", () => {
  test.each<[unknown, bigint | string]>([
    [8, 8n],
    [8n, 8n],
    ["0x0000000000000000008", 8n],
    ["0XfF", 255n],
    ["01:008", makeZxid(1, 8)],
    [2 ** 53, "inexact"],
    [1e30, "tooLarge"],
    [maxZxid + 1n, "tooLarge"],
    ["0x10000000000000000", "tooLarge"],
    ["4294967296:0", "largeHalf"],
    ["0:4294967296", "largeHalf"],
    [-1, "notZxid"],
    [-1n, "notZxid"],
    [1.5, "notZxid"],
    ["8", "notZxid"],
    ["1:", "notZxid"],
    [null, "notZxid"],
  ])("%s is parsed as %s", (value, expected) => {
    expect(parseZxid(value)).toBe(expected);
  });

  test("readZxid returns 0 for an invalid value", () => {
    expect([readZxid("1:8"), readZxid("eight")]).toEqual([makeZxid(1, 8), 0n]);
  });
});

test("the higher and the lower of two zxids do not depend on their order", () => {
  const [early, late] = [makeZxid(1, 9), makeZxid(2, 1)];
  expect([higherZxid(early, late), higherZxid(late, early)]).toEqual([late, late]);
  expect([lowerZxid(early, late), lowerZxid(late, early)]).toEqual([early, early]);
});
