import { expect, test } from "vitest";
import { isRandomNetwork, Links } from "../../../src/core/simulation/network-links.ts";
import { read } from "../scenario/helpers.ts";

async function linksOf(network: string, steps = "[{ start: [1, 2, 3] }]"): Promise<Links | null> {
  return Links.of(await read(`servers: 3\nnetwork: ${network}\nsteps: ${steps}`));
}

test("Links.of returns null if the scenario names no link", async () => {
  expect(await linksOf("{ latency: [1, 9], loss: 0.5 }")).toBeNull();
  expect(await linksOf("{}", "[{ start: [1] }, { cut: [{ from: 1 }] }]")).not.toBeNull();
});

test("if several entries match a link, the last one wins, field by field", async () => {
  const slow = "[{ latency: 400, from: 1 }, { from: 1, to: 2, loss: 0.5 }, { from: 1, to: 2, latency: [5, 7] }]";
  const links = await linksOf(`{ latency: 3, loss: 0.1, slow: ${slow} }`);
  expect(links?.conditions(1, 2)).toEqual({ latency: { min: 5, max: 7 }, loss: 0.5 });
  expect(links?.conditions(1, 3)).toEqual({ latency: { min: 400, max: 400 }, loss: 0.1 });
  expect(links?.conditions(2, 1)).toEqual({ latency: { min: 3, max: 3 }, loss: 0.1 });
  expect(links?.isLossy).toBe(true);
});

test.each([
  ["{ from: 1, loss: 0 }", false],
  ["{ from: 1, loss: 1 }", false],
  ["{ from: 1, latency: 9 }", false],
  ["{ from: 1, latency: 9 }, { from: 2, loss: 0.5 }", true],
])("links are lossy only if one loses some packets, but not all: %s", async (slow, isLossy) => {
  expect((await linksOf(`{ slow: [${slow}] }`))?.isLossy).toBe(isLossy);
});

test("a second cut keeps the links of the first one closed", async () => {
  const links = await linksOf("{}", "[{ start: [1] }, { cut: [{ from: 1 }] }]");
  const later = links?.cut([{ from: 1 }]).cut([{ from: 2 }]);
  expect([1, 2].map((from) => later?.carries(from, 3))).toEqual([false, false]);
  expect(later?.carries(3, 1)).toBe(true);
});

test("healing restores only the links that steps have cut", async () => {
  const first = await linksOf("{ cut: [{ from: 1, to: 2 }], slow: [{ to: 3, loss: 1 }] }");
  const later = first?.cut([{ from: 2 }]);
  const open = (links: Links | undefined | null) =>
    [1, 2, 3].flatMap((from) =>
      [1, 2, 3].filter((to) => to !== from && links?.carries(from, to)).map((to) => [from, to]),
    );
  expect(open(first)).toEqual([
    [2, 1],
    [3, 1],
    [3, 2],
  ]);
  expect(open(later)).toEqual([
    [3, 1],
    [3, 2],
  ]);
  expect(open(later?.healed())).toEqual(open(first));
});

test.each([
  ["{ latency: 5, slow: [{ from: 1, latency: 400 }] }", false],
  ["{ latency: [1, 9] }", true],
  ["{ loss: 0.1 }", true],
  ["{ slow: [{ from: 1, loss: 0.1 }] }", true],
])("a network is random only with a latency range or a loss rate: %s", async (network, isRandom) => {
  expect(isRandomNetwork((await read(`servers: 3\nnetwork: ${network}`)).network)).toBe(isRandom);
});
