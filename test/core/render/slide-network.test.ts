import { expect, test } from "vitest";
import { colours } from "../../../src/core/render/picture/colours.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

async function slideOf(scenario: string | object, ...flags: string[]): Promise<string> {
  const name = typeof scenario === "string" ? scenario : "s.json";
  return (await run(["simulate", name, ...flags, "-f", "svg"], { files: { "s.json": JSON.stringify(scenario) } })).out;
}

/** Returns the x coordinate at which each red path begins. */
const faultsIn = (svg: string) =>
  [...svg.matchAll(/<path d="M([\d.]+) [^>]*>/g)].flatMap(([path, x]) =>
    path.includes(colours.fault.light) ? [Number(x)] : [],
  );
const laneOf = (svg: string, name: string) => Number(new RegExp(`<text x="([\\d.]+)"[^>]*>${name}<`).exec(svg)?.[1]);

sampleEach([
  ["partition", [], "S2", "S3"],
  ["partition", ["--step", "2"], "S2", "S3"],
  ["raft-stale-leader", [], "S3", "S4"],
])("the slide of %s %j draws the split between %s and %s", async (name, flags, left, right) => {
  const svg = await slideOf(name, ...flags);
  expect(faultsIn(svg).length).toBeGreaterThan(2);
  expect(faultsIn(svg).filter((x) => !(x > laneOf(svg, left) && x < laneOf(svg, right)))).toEqual([]);
});

test("a slide draws a link where it is cut, and again at the end unless it is healed", async () => {
  const steps = [{ cut: [{ between: [1, 2] }] }, { fail: [4] }];
  const linesFromS1 = async (all: readonly object[]) => {
    const svg = await slideOf({ servers: 5, leader: 5, steps: all });
    return faultsIn(svg).filter((x) => Math.abs(x - laneOf(svg, "S1")) < 1).length;
  };
  expect([
    await linesFromS1(steps),
    await linesFromS1([...steps, { heal: true }]),
    await linesFromS1(steps.slice(1)),
  ]).toEqual([2, 1, 0]);
});

test("if a server with a higher zxid loses, the slide gives the reason and omits the rule that the higher zxid wins", async () => {
  const svg = await slideOf("partition");
  expect(svg).toContain("Why not S2, whose zxid was higher? It was cut off");
  expect(svg).not.toContain("then the higher zxid");
  expect(svg).toContain("Solid blue: the leader at the end. Solid orange: the closest comparison that a vote won.");
});

test("the slide does not explain the last leader's colour if it shows no earlier leader", async () => {
  const svg = await slideOf({ servers: 3 });
  expect(svg).toContain("LEADING");
  expect(svg).not.toContain("Solid blue");
});

test("each side of a split has its own closest comparison", async () => {
  const svg = await slideOf({ servers: 5, leader: 5 }, "--partition", "1,2,3/4,5");
  const solid = [...svg.matchAll(/class="f-onChanged">(sid \d) &#62; (\d)</g)].map(
    ([, won, lost]) => `${won} > ${lost}`,
  );
  expect(svg).toContain("sid 3 &#62; 1");
  expect(solid).toEqual(["sid 3 > 2", "sid 5 > 4"]);
});
