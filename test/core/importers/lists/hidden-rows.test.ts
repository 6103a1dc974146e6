import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readScenario } from "../../../../src/index.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleRuns } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";
import { simulate } from "./simulate-table.ts";

type Rows = readonly (readonly string[])[];

const joinWith = (separator: string) => (rows: Rows) => rows.map((cells) => cells.join(separator)).join("\n");
const layouts: readonly ((rows: Rows) => string)[] = [
  ...[",", "，", ";", "\t", " ", "  ", " | "].map(joinWith),
  (rows) => rows.map((cells) => `| ${cells.join(" | ")} |`).join("\n"),
  (rows) => rows.map((cells) => `${cells.join(",")},`).join("\n"),
  (rows) => rows.map((cells) => cells.map((cell) => cell.padEnd(20)).join("")).join("\n"),
  (rows) => `<table>\n${rows.map((cells) => `<tr><td>${cells.join("</td><td>")}</td></tr>`).join("\n")}\n</table>`,
];

const readColumns = [
  ["zxid", "9", "0x8", "7"],
  ["epoch", "1", "1", "1"],
  ["state", "follower", "follower", "leader"],
  ["alive", "yes", "yes", "yes"],
  ["host", "alpha", "beta", "gamma"],
];

/** Each word has "qz", which no message has. */
const passwords = [
  "qzhorse",
  "qzmy qzsecret",
  "qzmy  qzold qzsecret",
  "qzmy,qzsecret",
  "qz!p@qz (qzold)",
  "7qz S2 qzdies.",
];

const columnOrders = fc
  .tuple(
    fc.subarray(readColumns, { minLength: 1 }),
    fc.constantFrom("password", "DB_TOKEN", "password-prod", "api-key", "密码"),
    fc.constantFrom(...passwords),
  )
  .map(([read, heading, password]) => [["sid", "1", "2", "3"], ...read, [heading, password, password, password]])
  .chain((columns) => fc.shuffledSubarray(columns, { minLength: columns.length }));

const damages = fc.record({
  row: fc.integer({ min: 1, max: 3 }),
  lost: fc.subarray([0, 1, 2, 3, 4, 5, 6], { maxLength: 3 }),
  extraAt: fc.option(fc.nat(6), { freq: 2 }),
  prefix: fc.constantFrom("", "", "", "#", "# "),
});

test("no output has a word of a password, whichever cells the rows lack or have in excess", async () => {
  const changes = fc.array(damages, { minLength: 1, maxLength: 2 });
  const law = fc.asyncProperty(columnOrders, fc.constantFrom(...layouts), changes, async (columns, layout, damaged) => {
    const rows = [0, 1, 2, 3].map((row) => columns.map((column) => column[row] ?? ""));
    for (const { row, lost, extraAt, prefix } of damaged) {
      const cells = rows[row]?.filter((_, index) => !lost.includes(index)) ?? [];
      if (extraAt !== null) cells.splice(extraAt, 0, "4");
      rows[row] = [prefix + (cells[0] ?? ""), ...cells.slice(1)];
    }
    const stdin = layout(rows);
    const { code, out, err } = await run(["explain", "-"], { stdin });
    expect(out + err, stdin).not.toContain("qz");
    expect([0, 1, 2], stdin).toContain(code);
  });
  await fc.assert(law, sampleRuns(1000));
});

test("an error about a cell gives its place and what was expected", async () => {
  expect(await problemsOf("sid zxid password\n1 9 secret\n2 my secret\n", "f")).toEqual([
    'f:3:3: zxid: expected a zxid (an integer, "0x…" or "epoch:counter"), found another value (not shown, because it may be a password from another column)',
  ]);
});

test.each(["password-prod", "db-password-prod", "api-key"])("a cell is not quoted below %s", async (heading) => {
  expect(await problemsOf(`sid,zxid,${heading}\n1,9,\n2,hunter,\n`, "f")).toEqual([
    expect.stringContaining("found another value (not shown"),
  ]);
});

test.each([
  "sid 1 2 3\nzxid 9 8 7\npassword my secret my secret my secret\n",
  "sid 1 2 3\npassword my secret\n",
  "server rack password\nS1 a my secret\nS2 b my secret\n",
])("a row of %j that is read as text is not quoted", async (text) => {
  const { note } = await simulate(text);
  expect(note).toContain("***");
  expect(note).not.toContain("secret");
});

test("a second leader is quoted, also next to a column that is not read", async () => {
  expect(await problemsOf("sid,state,password\n1,leader,\n2,leader,\n", "f")).toEqual([
    expect.stringContaining('found "leader"'),
  ]);
});

test.each(["host", "rack", "notes", "uptime", "user_name", "机房"])(
  "a typo is quoted next to the column %s",
  async (heading) => {
    expect(await problemsOf(`sid zxid ${heading}\n1 9 alpha\n2 0xg beta\n`, "f")).toContainEqual(
      expect.stringContaining('found "0xg"'),
    );
  },
);

test.each(["sid,zxid,notes\n1,8,password=abc\n2,0xg,\n", "Passwords\nsid,zxid\n1,8\n2,0xg\n"])(
  "a setting or a single word is no heading, so the typo in %j is quoted",
  async (text) => {
    expect(await problemsOf(text, "f")).toContainEqual(expect.stringContaining('found "0xg"'));
  },
);

test("an error quotes the headings of a table with passwords", async () => {
  expect(await problemsOf("sid,zxid,zxd,password\n1,8,7,a\n2,9,8,a\n", "f")).toEqual([
    expect.stringContaining('unknown field "zxd"'),
  ]);
});

test("a typo is quoted next to the numbers of the rows", async () => {
  expect(await problemsOf("|#|sid|zxid|\n|1|1|8|\n|2|2|0xg|\n", "f")).toEqual([expect.stringContaining('found "0xg"')]);
});

test("a skipped line below the header is named by its number, and one above it is quoted", async () => {
  const { leader, note } = await simulate(
    "# exported by Ann\n# by hand\nsid,zxid,state,password\n1,8,up,a\n2,9,up,a\nfollower,hunter\n",
  );
  expect(leader).toBe(2);
  expect(note).toContain('"# by hand"');
  expect(note).toContain('"-:6: ***"');
});

test("a password under host is not called the name of a server", async () => {
  const { leader, note } = await simulate("sid,zxid,host,password\n1,8,zk-0,\n2,9,hunter7\n3,7,zk-2,\n");
  expect(leader).toBe(2);
  expect(note).toContain("zk-0");
  expect(note).not.toContain("hunter");
});

test("a row that lacks only its note keeps the name of its server", async () => {
  const { note } = await simulate("sid,zxid,host,notes\n1,8,zk-0,\n2,9,zk-1\n3,7,zk-2,\n");
  expect(note).toContain("zk-0, zk-1 and zk-2");
});

test.each([
  ["Node crash\nThree servers. S1 wobbles a bit.", "S1 wobbles"],
  ["Node failure test\nS1 is the leader\nS2 crashes\nS3 wobbles a bit", "S3 wobbles"],
  ["Node failure test\nS1 crashes\nS3 wobbles a bit", "S3 wobbles"],
  ["# has no password\nservers: [{ sid: 1, zxid: 0xg }]", '"0xg"'],
  ["Server restart\n\nThere are 3 servers\nS1 is the leader\nS3 wobbles a bit", "S3 wobbles"],
  ["ZooKeeper node, example\nS1: zxid=8\nS2: zxid=0xg", '"0xg"'],
  ["Votes as sid and zxid\n(1,8) (2,9)† (3,7)", "Votes as"],
])("the title of %j is no header, so the error quotes the text", async (text, quoted) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining(quoted)]);
});

test("a short first row does not make its header a title", async () => {
  const { note } = await simulate("server state password\nS1 down\nS2 hunter\nS3 leader hunter\n");
  expect(note).toContain("-:3:");
  expect(note).not.toContain("hunter");
});

test("a typo is quoted in a row that fits below the row of sids", async () => {
  expect(await problemsOf("sid 1 2 3\nzxid 8 0xg 7\n", "f")).toEqual([expect.stringContaining('found "0xg"')]);
});

test("a remark next to a value is named by its line", async () => {
  const { note } = await simulate("sid,zxid,password\n1,8,a\n2,9 (newest),a\n3,7,a\n");
  expect(note).toContain('the remark in "-:3: ***"');
  expect(note).not.toContain("newest");
});

test("a text below an HTML table is hidden, though its line is unknown", async () => {
  const rows = ["sid</td><td>zxid</td><td>password", "1</td><td>8</td><td>a", "2</td><td>9</td><td>a"];
  const table = rows.map((cells) => `<tr><td>${cells}</td></tr>`).join("");
  const { note } = await simulate(`<table>${table}</table><p>the password is hunter</p>`);
  expect(note).toContain('the comment "***"');
});

test("the library reads a table with a hidden comment, also without a file name", async () => {
  // @ts-expect-error JavaScript does not require the name.
  const { servers } = await readScenario("sid,zxid,password\n1,8,a\n2,9,a\n# by Ann\n");
  expect(servers).toHaveLength(2);
});
