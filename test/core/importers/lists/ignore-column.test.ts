import * as fc from "fast-check";
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleRuns } from "../../../support/tiers.ts";
import { simulate } from "./simulate-table.ts";

type Rows = readonly (readonly string[])[];

const turn = (rows: Rows) => (rows[0] ?? []).map((_, at) => rows.map((row) => row[at] ?? ""));
const joinWith = (separator: string) => (rows: Rows) => rows.map((row) => row.join(separator)).join("\n");
const layouts: readonly ((columns: Rows) => string)[] = [
  ...[",", "\t", " | ", "   "].map((separator) => (columns: Rows) => joinWith(separator)(turn(columns))),
  ...[",", " | "].map(joinWith),
  (columns) =>
    `<table>${turn(columns)
      .map((row) => `<tr><td>${row.join("<td>")}`)
      .join("\n")}</table>`,
];

test("a table with ignored columns runs as the table without them", async () => {
  const kept = [
    ["sid", "2", "4", "6"],
    ["zxid", "8", "7", "9"],
  ];
  const extras = fc.shuffledSubarray(
    [
      ["说明", "新机器", "旧机器", "旧机器"],
      ["power", "on", "on", "off"],
      ["state", "up", "up", "down"],
      ["epoch", "3", "2", "1"],
      ["start order", "1", "2", "3"],
      ["host", "zk1", "zk2", "zk3 (unplugged)"],
    ],
    { minLength: 1, maxLength: 3 },
  );
  const law = fc.asyncProperty(fc.constantFrom(...layouts), extras, fc.nat(1), async (layout, ignored, place) => {
    const text = layout(kept.toSpliced(1 + place, 0, ...ignored));
    const flags = ignored.flatMap(([heading = ""]) => ["--ignore-column", heading]);
    expect(await simulate(text, ...flags), text).toEqual({ leader: 6, note: "" });
  });
  await fc.assert(law, sampleRuns(100));
});

const table = (heading: string, cells: string) =>
  `sid,zxid,${heading}\n${cells
    .split("|")
    .map((cell, at) => `${at + 1},${[8, 7, 9][at]},${cell}\n`)
    .join("")}`;

test.each([
  [table("power", "on|on|off"), "power"],
  [table("说明", "新机器|旧机器|旧机器"), "说明"],
  [table("rack power", "on|on|off"), '"rack power"'],
  [table("cost in $", "low|low|high"), "'cost in $'"],
  [table("host", "zk1|zk2|zk3 (new)"), "host"],
  [table("alive", "ja|ja|nein"), "alive"],
  [table("notes", "||leader"), "notes"],
  [table("state,notes", "up,|up,|up,crashed"), "notes"],
  [table("order", "2|1|3"), "order"],
  [table("epochs", "3|2|1"), "epochs"],
  ["sid,data\n1,8\n2,7\n3,6\n", "data"],
  ["sid,1,2,3\nzxid,8,7,9\npower,on,on,off\n", "power"],
])("the refusal of %j offers to ignore %s, and that works", async (text, typed) => {
  for (const language of ["en", "zh-CN"]) {
    const { leader, note } = await simulate(text, "--lang", language);
    expect(leader).toBe("refused");
    expect(note).toContain(` --ignore-column ${typed}`);
    expect(note).not.toMatch(/remove|删去/);
  }
  expect((await simulate(text, "--ignore-column", typed.replace(/["']/g, ""))).leader).toBe(3);
});

test.each(["sid,zxid\n1,8\n2,7\n3,9 (unplugged)\n", "sid,zxid\n1,8\n2,7\n3 (unplugged),9\n"])(
  "the refusal of %j does not offer to ignore what the run needs",
  async (text) => {
    expect((await simulate(text)).note).toMatch(/Otherwise, remove the remark\n$/);
  },
);

test("the refusal of a note warns that ignoring its column drops a state", async () => {
  const { note } = await simulate(table("notes", "old machine||crashed"));
  expect(note).toContain("remove the remark; --ignore-column notes would also drop the states in other rows");
});

test.each([
  [table("notes", "||"), "Notes", '--ignore-column: unknown column "Notes"; did you mean notes?'],
  [table("notes", "a|b|c"), "power", '--ignore-column: unknown column "power"; known: sid, zxid, notes'],
  [table("notes", "||"), "sid", '-:1:1: the column "sid" gives the ids of the servers'],
  ["servers: [{ sid: 1, notes: a }]", "notes", "--ignore-column: this option applies only to a table"],
  ["(1, 8) (2, 9)", "zxid", "--ignore-column: this option applies only to a table"],
])("%j cannot be read without %s", async (text, name, problem) => {
  expect(await simulate(text, "--ignore-column", name)).toEqual({
    leader: "refused",
    note: expect.stringContaining(problem),
  });
});

test("another column of sids takes the place of an ignored one", async () => {
  const text = "id,server,zxid\n1,zk2,8\n2,zk4,7\n3,zk6,9\n";
  expect((await simulate(text, "--ignore-column", "id")).leader).toBe(6);
});

test("the option works on a piped table, and with --then", async () => {
  const argv = ["explain", "--brief", "--ignore-column", "power", "--then", "--fail", "3"];
  const { out } = await run(argv, { stdin: table("power", "on|on|off") });
  expect(out).toMatch(/^S2 leads/);
});
