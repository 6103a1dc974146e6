/** Tests that each row of zxids has a reason to be there. */
import { expect, test } from "vitest";
import { sample, slowTest } from "../../../../support/tiers.ts";
import { readPrintedTable } from "../../../referee/printed-table.ts";
import { seeds } from "../../../referee/runs.ts";
import { print, printRandom } from "../print-table.ts";

const someSeeds = sample(seeds.slice(0, 100), 15);

slowTest("in a row of zxids with empty cells, each value is in the next vote of its server", async () => {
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

slowTest("a zxid that only a hidden step votes with gets no row", async () => {
  const text = await print(`--servers 3 --start 1,2,3${" --stop leader --start leader".repeat(9)}`);
  expect(text).toMatch(/steps \d+ to \d+ are hidden/);
  expect(text).not.toMatch(/zxid .*\n steps/);
});

test("a write has a whole row of zxids, even if an election follows in the same step", async () => {
  const text = await print("-", "{ servers: 3, leader: 3, steps: [{ partition: [[3]], for: 9000 }, { write: 1 }] }");
  expect(text).toMatch(/zxid +0 +0 +1\n/);
});
