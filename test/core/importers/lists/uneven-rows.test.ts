import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sampleRuns } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";
import { simulate } from "./simulate-table.ts";

const columns = [
  ["zxid", "9", "8", "7"],
  ["epoch", "1", "1", "1"],
  ["state", "follower", "follower", "leader"],
  ["alive", "yes", "yes", "yes"],
  ["login", "batterystaple", "batterystaple", "batterystaple"],
];
const layouts: readonly ((cells: readonly string[]) => string)[] = [
  ...[",", ";", "\t", " "].map((separator) => (cells: readonly string[]) => cells.join(separator)),
  (cells) => `| ${cells.join(" | ")} |`,
  (cells) => `${cells.join(",")},`,
  (cells) => `<tr><td>${cells.join("</td><td>")}</td></tr>`,
];

test("no error quotes a password, whichever cell a row lacks or has in excess", async () => {
  const orders = fc.shuffledSubarray(columns, { minLength: columns.length });
  const change = fc.record({
    row: fc.integer({ min: 1, max: 3 }),
    cell: fc.integer({ min: 1, max: 5 }),
    isLong: fc.boolean(),
  });
  const law = fc.asyncProperty(
    orders,
    fc.constantFrom(...layouts),
    change,
    async (order, layout, { row, cell, isLong }) => {
      const rows = ["sid", "1", "2", "3"].map((sid, at) => [sid, ...order.map((column) => column[at] ?? "")]);
      if (isLong) rows[row]?.splice(cell, 0, "4");
      else rows[row]?.splice(cell, 1);
      const text = rows.map(layout).join("\n");
      expect((await problemsOf(text, "f")).join("\n"), text).not.toContain("batterystaple");
    },
  );
  await fc.assert(law, sampleRuns(300));
});

const withRow = (row: string) => `sid,zxid,state,password\n1,9,follower,hunter\n${row}\n3,9,leader,hunter\n`;
const asMarkdown = (csv: string) => csv.replace(/^.+$/gm, (row) => `| ${row.replaceAll(",", " | ")} |`);

test.each([
  ["2,follower,hunter", 3],
  ["2,9,x,follower,hunter", 5],
])("the row %s gets one error, which counts its cells", async (row, count) => {
  for (const text of [withRow(row), asMarkdown(withRow(row))]) {
    expect(await problemsOf(text, "f")).toEqual([
      `f:3:1: this row has ${count} cells, but the header row has 4; write one cell under each heading, with a dash for an empty one`,
    ]);
    const { note } = await simulate(text, "--ignore-column", "password");
    expect(note).toMatch(/^zk-elect: -:3:1: this row has .*\n$/);
  }
});

test("a full row, or a table whose columns are all read, keeps the error about its cell", async () => {
  const typo = [expect.stringContaining('found "folower"')];
  expect(await problemsOf(withRow("2,9,folower,hunter"), "f")).toEqual([expect.stringContaining(": state: expected")]);
  expect(await problemsOf("| sid | state | notes |\n| 1 | up | |\n| 2 | folower | |", "f")).toEqual(typo);
  expect(await problemsOf("sid,state,epoch\n1,up,1\n2,folower\n", "f")).toEqual(typo);
});

test("a short row runs if its cells fit, or if a flag replaces the one that does not", async () => {
  expect((await simulate("sid,zxid,notes\n1,8\n2,9,newest\n3,7\n")).leader).toBe(2);
  expect((await simulate("sid,zxid,notes\n1,stale\n2,9,\n3,7,\n", "--zxid", "9,8,7")).leader).toBe(1);
});

test("a note with an unquoted comma can still be ignored", async () => {
  const text = "sid,zxid,notes\n1,8,old, slow machine\n2,9,\n3,7,\n";
  expect((await simulate(text)).note).toContain("--ignore-column notes");
  expect((await simulate(text, "--ignore-column", "notes")).leader).toBe(2);
});

test("a row that may be a comment is quoted without its password", async () => {
  const problems = await problemsOf(withRow("#2,9,follower,hunter"), "f");
  expect(problems).toEqual([expect.stringContaining('f:3:1: the row "***" could be a server or a comment')]);
});

test.each([0, 2])("a row without its sid is not taken for a comment, after %i other rows", async (at) => {
  const rows = ["1,0x8,leader,hunter1", "2,0x8,follower,hunter2"].toSpliced(at, 0, "0x9,follower,hunter3");
  const problems = await problemsOf(`sid,zxid,state,password\n${rows.join("\n")}\n`, "f");
  expect(problems).toEqual([expect.stringContaining(`f:${at + 2}:1: this row has 3 cells`)]);
});
