/**
 * Tests the election table on the worked examples from articles about ZooKeeper's election: votes, counts and states,
 * round by round.
 */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { readPageData } from "../../../teaching/page/page-data.ts";

interface Example {
  /** The name of the built-in scenario that reproduces the example. */
  readonly name: string;
  readonly flags: string;
  /** The rows as `label | cell | … | count`. F, L, ? and O stand for FOLLOWING, LEADING, LOOKING and OBSERVING. */
  readonly rows: string;
}

const firstPair = (zxid: number) => `
  1. S1 starts  | ?               | off           | off           |
  round 1       | (1, ${zxid})    | off           | off           | S1: 1
  2. S2 starts  | ?               | ?             | off           |
  round 1       | (1, ${zxid})    | (2, ${zxid})  | off           | 1 each
  round 2       | *(2, ${zxid})   | (2, ${zxid})  | off           | S2: 2 ✔
  S2 is elected | F               | L             | off           |
  3. S3 starts  | F               | L             | (3, ${zxid})  | S2: 2, S3: 1
  S3 joins S2   | F               | L             | F             |`;

const examples: readonly Example[] = [
  {
    name: "five-server-cold-start",
    flags: "--servers 5 --start 1,2,3,4,5",
    rows: `
      1. S1 starts  | ?       | off     | off    | off    | off    |
      round 1       | (1, 0)  | off     | off    | off    | off    | S1: 1
      2. S2 starts  | ?       | ?       | off    | off    | off    |
      round 1       | (1, 0)  | (2, 0)  | off    | off    | off    | 1 each
      round 2       | *(2, 0) | (2, 0)  | off    | off    | off    | S2: 2
      3. S3 starts  | ?       | ?       | ?      | off    | off    |
      round 1       | (2, 0)  | (2, 0)  | (3, 0) | off    | off    | S2: 2, S3: 1
      round 2       | *(3, 0) | *(3, 0) | (3, 0) | off    | off    | S3: 3 ✔
      S3 is elected | F       | F       | L      | off    | off    |
      4. S4 starts  | F       | F       | L      | (4, 0) | off    | S3: 3, S4: 1
      S4 joins S3   | F       | F       | L      | F      | off    |
      5. S5 starts  | F       | F       | L      | F      | (5, 0) | S3: 4, S5: 1
      S5 joins S3   | F       | F       | L      | F      | F      |`,
  },
  {
    name: "five-server-restart",
    flags: "--servers 5 --zxid 8,8,8,7,7 --leader 3 --fail 3,5",
    rows: `
      at first       | F       | F      | L    | F       | F    |
      S3 and S5 fail | ?       | ?      | down | ?       | down |
      round 1        | (1, 8)  | (2, 8) | down | (4, 7)  | down | 1 each
      round 2        | *(2, 8) | (2, 8) | down | *(2, 8) | down | S2: 3 ✔
      S2 is elected  | F       | L      | down | F       | down |`,
  },
  {
    name: "five-server-zxid-wins",
    flags: "--servers 5 --zxid 9,9,9,8,8 --leader 2 --down 1,2",
    rows: `
      at first       | F    | L    | F      | F       | F       |
      S1 and S2 fail | down | down | ?      | ?       | ?       |
      round 1        | down | down | (3, 9) | (4, 8)  | (5, 8)  | 1 each
      round 2        | down | down | (3, 9) | *(3, 9) | *(3, 9) | S3: 3 ✔
      S3 is elected  | down | down | L      | F       | F       |`,
  },
  { name: "three-server-first-pair", flags: "--servers 3 --start 1,2,3", rows: firstPair(0) },
  { name: "three-server-same-zxid", flags: "--servers 3 --zxid 123 --start 1,2,3", rows: firstPair(123) },
  {
    name: "three-server-leader-fails",
    flags: "--zxid 123,123,122 --leader 2 --fail 2",
    rows: `
      at first      | F        | L    | F         |
      S2 fails      | ?        | down | ?         |
      round 1       | (1, 123) | down | (3, 122)  | 1 each
      round 2       | (1, 123) | down | *(1, 123) | S1: 2 ✔
      S1 is elected | L        | down | F         |`,
  },
  {
    name: "epoch-beats-zxid",
    flags: "--zxid 1:900,2:1,1:950 --epoch 2,2,1 --start 2+3",
    rows: `
      S2 and S3 start | off | ?        | ?          |
      epoch           | 2   | 2        | 1          |
      round 1         | off | (2, 2:1) | (3, 1:950) | 1 each
      round 2         | off | (2, 2:1) | *(2, 2:1)  | S2: 2 ✔
      S2 is elected   | off | L        | F          |`,
  },
  {
    name: "late-joiner",
    flags: "--zxid 8,8,8,8,9 --start 1+2+3+4,5",
    rows: `
      1. S1-S4 start | ?       | ?       | ?       | ?      | off    |
      round 1       | (1, 8)  | (2, 8)  | (3, 8)  | (4, 8) | off    | 1 each
      round 2       | *(4, 8) | *(4, 8) | *(4, 8) | (4, 8) | off    | S4: 4 ✔
      S4 is elected | F       | F       | F       | L      | off    |
      2. S5 starts  | F       | F       | F       | L      | (5, 9) | S4: 4, S5: 1
      S5 joins S4   | F       | F       | F       | L      | F      |`,
  },
  {
    name: "no-quorum",
    flags: "--servers 5 --down 3,4,5",
    rows: `
      S1 and S2 start   | ?       | ?      | off | off | off |
      round 1           | (1, 0)  | (2, 0) | off | off | off | 1 each
      round 2           | *(2, 0) | (2, 0) | off | off | off | S2: 2
      result            | ?       | ?      | off | off | off |
      no leader: too few voters are running (2 of 5)`,
  },
  {
    name: "observer",
    flags: "--zxid 8,8,7,8 --observers 4",
    rows: `
      S1-S4 start   | ?       | ?      | ?       | ? |
      round 1       | (1, 8)  | (2, 8) | (3, 7)  | ? | 1 each
      round 2       | *(2, 8) | (2, 8) | *(2, 8) | ? | S2: 3 ✔
      S2 is elected | F       | L      | F       | O |`,
  },
];

const states: Readonly<Record<string, string>> = { F: "FOLLOWING", L: "LEADING", "?": "LOOKING", O: "OBSERVING" };

/** Returns each row as its words, with single spaces between them. */
function expectedRows({ rows }: Example): string[] {
  const cellsOf = (row: string) => row.split("|").map((cell) => states[cell.trim()] ?? cell.trim());
  return rows
    .trim()
    .split("\n")
    .map((row) => cellsOf(row).join(" ").trim());
}

async function printedRows(args: readonly string[], files: Record<string, string> = {}): Promise<string[]> {
  const { out } = await run(["simulate", ...args], { files });
  const [, electionTable = ""] = out.split("\n\n");
  return electionTable
    .split("\n")
    .slice(1)
    .map((line) => line.trim().replace(/ +/g, " "));
}

describe.each(examples)("$name", (example) => {
  test("the election table from flags has the article's votes, counts and states", async () => {
    expect(await printedRows(example.flags.split(" "))).toEqual(expectedRows(example));
  });

  test("the election table from a file has the article's votes, counts and states", async () => {
    const { out } = await run(["scenarios", example.name]);
    expect(await printedRows(["example.yaml"], { "example.yaml": out })).toEqual(expectedRows(example));
  });

  test.each(["en", "zh-CN", "zh-TW"])(
    "the output in %s fits 24 lines and has ZooKeeper's state names",
    async (lang) => {
      const { out } = await run(["simulate", example.name, "--lang", lang]);
      expect(out.trimEnd().split("\n").length).toBeLessThanOrEqual(24);
      expect(out).toContain("LOOKING");
    },
  );
});

test("an article's table is printed even if too few of its servers have the newest epoch", async () => {
  const flags = "--zxid 1:900,2:1,1:950";
  const rows = `
      S1, S2 and S3 start | ?              | ?            | ?              |
      epoch               | 1              | 2            | 1              |
      round 1             | (1, 1:900)     | (2, 2:1)     | (3, 1:950)     | 1 each
      round 2             | *(2, 2:1)      | (2, 2:1)     | *(2, 2:1)      | S2: 3 ✔
      S2 is elected       | F              | L            | F              |`;
  expect(await printedRows(flags.split(" "))).toEqual(expectedRows({ name: "", flags, rows }));
});

test.each(["markdown", "svg", "mermaid", "html"])(
  "the format %s has round 1, the vote counts and the state names",
  async (format) => {
    const { out } = await run(["simulate", "five-server-restart", "-f", format]);
    const shown = format === "html" ? JSON.stringify(readPageData(out)) : out;
    for (const text of ["round 1", "S2: 3", "LOOKING", "FOLLOWING", "LEADING"]) expect(shown).toContain(text);
  },
);

test.each([
  ["five-server-cold-start --then --stop leader", "S4 and S5"],
  ["--servers 5 --start 1,2,3,4,5 --then --stop all --start all", "S4 and S5"],
  ["--servers 5 --start 1,2,5,3,4 --then --stop 1,2,3 --start 1+2+3", "S3 and S4"],
])("the note on late votes stays above a later election: %s", async (flags, late) => {
  const { out } = await run(["simulate", "--no-color", ...flags.split(" ")], { columns: 200 });
  const [above = "", below = ""] = out.split(/^ +Step 6 /m);
  expect(above).toMatch(new RegExp(`Step 5 +The votes of ${late} changed nothing, because S. was already the leader`));
  expect(below).not.toContain("nothing");
});

test("the election table says why a late server's own vote changes nothing", async () => {
  const { out } = await run(["simulate", "five-server-cold-start"]);
  expect(out).toContain("The votes of S4 and S5 change nothing, because S3 is already the leader.");
});

test.each([
  ["five-server-restart", "--servers 5 --zxid 8,8,8,7,7 --epoch 1 --fail 3,5"],
  ["five-server-zxid-wins", "--servers 5 --zxid 9,9,9,8,8 --epoch 1 --fail 1,2"],
])("%s needs no leader to give the article's table, also from its trace", async (name, flags) => {
  const [, ...fromFailure] = examples.filter((example) => example.name === name).flatMap(expectedRows);
  const args = flags.split(" ");
  expect(await printedRows(args)).toEqual(fromFailure);
  const { out: stdin } = await run(["simulate", ...args, "--json"]);
  expect((await run(["table"], { stdin })).out).toBe((await run(["simulate", ...args])).out);
});
