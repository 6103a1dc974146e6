/** Tests that each row of the election table has a reason to be there, and that the table gives the reason. */
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sample } from "../../support/tiers.ts";
import { readPrintedTable } from "../referee/printed-table.ts";
import { seeds } from "../referee/runs.ts";
import { randomPlainScenario } from "../referee/scenarios.ts";

async function print(flags: string, stdin = ""): Promise<string> {
  const { code, out, err } = await run(["simulate", ...flags.split(" "), "--no-color"], { stdin, columns: 80 });
  expect(code, err).toBe(0);
  return out;
}

const someSeeds = sample(seeds.slice(0, 100), 15);
const printRandom = (seed: number, flags: string) => print(`- ${flags}`, JSON.stringify(randomPlainScenario(seed)));

test("in a row of zxids with empty cells, each value is in the next vote of its server", async () => {
  let checked = 0;
  for (const seed of someSeeds) {
    const { rows } = readPrintedTable(await printRandom(seed, "--full -f markdown"), 1);
    const servers = Math.max(...rows.map(({ cells }) => cells.length));
    for (const [index, { label, cells }] of rows.entries()) {
      if (label !== "zxid" || cells.length === servers) continue;
      const below = rows.slice(index + 1).flatMap((row) => row.cells);
      for (const { sid, text } of cells) {
        const nextVote = below.find((cell) => cell.sid === sid && /^\(\d/.test(cell.text));
        expect(nextVote?.text, `seed ${seed}`).toBe(`(${sid}, ${text})`);
        checked++;
      }
    }
  }
  expect(checked).toBeGreaterThan(0);
});

test("a zxid that only a hidden step votes with gets no row", async () => {
  const text = await print(`--servers 3 --start 1,2,3${" --stop leader --start leader".repeat(9)}`);
  expect(text).toMatch(/steps \d+ to \d+ are hidden/);
  expect(text).not.toMatch(/zxid .*\n steps/);
});
