import { expect, test } from "vitest";
import { sample, sampleEach, slowTest } from "../../support/tiers.ts";
import { seeds } from "../referee/runs.ts";
import { print, printRandom } from "../views/election-table/print-table.ts";

const someSeeds = sample(seeds.slice(0, 100), 15);

test("seven servers leave room for the label of an election", async () => {
  expect(await print("--servers 7 --fail 7 --write 2 --fail 6")).toMatch(/^ {3}S6 is elected +→S6/m);
});

function expectCountsInColumn(text: string): void {
  const votesColumn = text.match(/^ +S1.* (?=\w+$)/m)?.[0].length;
  for (const indent of text.match(/^ +(?=S\d: \d)/gm) ?? []) expect(indent.length, text).toBe(votesColumn);
}

sampleEach([
  "--start 1+5,2+3,4",
  "--leader 5 --partition 1,2/3,4/5 --heal",
  "--leader 5 --fail 3,4,5 --restart 4 --restart 3,5",
])("a long count continues on one more line, within its column: %s", async (steps) => {
  const text = await print(`--servers 5 ${steps}`);
  expect(text).toMatch(/,\n +S\d: \d, S\d: \d\n/);
  expectCountsInColumn(text);
  expect(text).not.toMatch(/^ +S\d: \d.*,$/m);
});

slowTest("at 80 columns, no short label is broken, and no count leaves its column", async () => {
  for (const seed of someSeeds) {
    const text = await printRandom(seed, "-f table");
    expect(text).not.toMatch(/^ {3}(elected|later|joins? S\d|S\d)( {2}|$)/m);
    expectCountsInColumn(text);
    expect(text).not.toMatch(/^.{81}/m);
  }
});
