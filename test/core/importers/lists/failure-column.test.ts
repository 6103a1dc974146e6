import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sample, sampleEach, slowTest } from "../../../support/tiers.ts";
import { formatSteps, load, problemsOf, read } from "../../scenario/helpers.ts";

type Layout = (name: string, cells: readonly string[]) => string;

const rowsOf = (name: string, cells: readonly string[]) => [
  ["sid", "zxid", name],
  ...cells.map((cell, index) => [String(index + 1), "8", cell]),
];
const joinedBy =
  (separator: string, start = "", end = ""): Layout =>
  (name, cells) =>
    rowsOf(name, cells)
      .map((row) => `${start}${row.join(separator)}${end}\n`)
      .join("");
const csv = joinedBy(",");

const tables: Record<string, Layout> = {
  csv,
  quoted: joinedBy('","', '"', '"'),
  semicolons: joinedBy(";"),
  tabs: joinedBy("\t"),
  spaces: joinedBy("   "),
  markdown: joinedBy(" | ", "| ", " |"),
  html: joinedBy("</td><td>", "<tr><td>", "</td></tr>"),
  transposed: (name, cells) => `sid,1,2,3\nzxid,8,8,8\n${name},${cells}\n`,
};
const json: Layout = (name, cells) =>
  JSON.stringify({ servers: cells.map((cell, index) => ({ sid: index + 1, zxid: 8, [name]: cell || undefined })) });
const yaml: Layout = (name, cells) =>
  `servers:\n${cells.map((cell, index) => `- sid: ${index + 1}\n  zxid: 8\n  ${name}: ${cell && `"${cell}"`}\n`).join("")}`;

/** The steps, and the servers that a note is about. */
async function summarize(text: string): Promise<string[]> {
  const { cluster, description } = await load(text);
  const notes = (description.notices ?? []).flatMap((notice) =>
    notice.kind === "unclear-cells" ? notice.cells.map(({ sid, doubt }) => `S${sid} ${doubt}`) : notice.kind,
  );
  return [formatSteps(cluster), ...notes];
}

describe.each(sample(Object.entries({ ...tables, json, yaml }), 1))("in %s", (_, layout) => {
  slowTest("one kind of mark among blanks means yes", async () => {
    for (const mark of ["x", "X", "ｘ", "*", "×", "❌", "✖️", "✔️", "●", "💀"]) {
      expect(await summarize(layout("failed", ["", "", mark])), mark).toEqual(["start 1,2"]);
      expect(await summarize(layout("宕机", [mark, "-", "否"])), mark).toEqual(["start 2,3"]);
    }
  });

  test("an answer with a remark is read, with a note", async () => {
    expect(await summarize(layout("failed", ["no", "no", "yes (disk)"]))).toEqual(["start 1,2", "S3 readAsDown"]);
    expect(await summarize(layout("存活", ["是", "是", "否（断电）"]))).toEqual(["start 1,2", "S3 readAsDown"]);
  });
});

test.each(sample(Object.entries(tables), 1))(
  "in %s, a cell without a value does not discard the others",
  async (_, layout) => {
    for (const odd of ["n/a", "?"]) {
      expect(await summarize(layout("failed", ["no", odd, "yes"])), odd).toEqual(["start 1,2", "S2 unknown"]);
      expect(await summarize(layout("failed", ["", odd, "x"])), odd).toEqual(["start 1,2", "S2 unknown"]);
      expect(await summarize(layout("alive", ["yes", odd, "no"])), odd).toEqual(["start 1,2", "S2 unknown"]);
    }
  },
);

sampleEach([
  ["failed", "no,no,yes (disk)", "1,2", '"yes (disk)" under "failed" is taken to mean that S3 is down'],
  ["failed", "no (fixed),,yes", "1,2", '"no (fixed)" under "failed" is taken to mean that S1 is up'],
  ["failed", "n/a,n/a,yes", "1,2", '"n/a" under "failed" is not understood, so that column does not mark S1 and S2'],
  ["failed", "×,×,×", "1,2,3", '"×" under "failed" is not understood'],
  ["online", "yes,no,", "1,3", 'an empty cell under "online" is unclear because other cells say no'],
])("%s: %s starts %s, and one note says why", async (name, cells, started, note) => {
  const stdin = csv(name, cells.split(","));
  expect(formatSteps(await read(stdin))).toBe(`start ${started}`);
  const { err } = await run(["simulate", "-"], { stdin });
  expect(err.trimEnd().split("\n")).toEqual([expect.stringContaining(note)]);
  const chinese = await run(["simulate", "-", "--lang", "zh-CN"], { stdin });
  expect(chinese.err.match(/".*?"|S\d/g)?.sort()).toEqual(err.match(/".*?"|S\d/g)?.sort());
});

sampleEach([
  ["crashes", "0,1,4"],
  ["crashes", "1,n/a,2 times"],
  ["up", "3d,4d,0"],
  ["up", "1,40,0"],
  ["Kafka (running)", "yes,n/a,no"],
])("the column %s: %s is ignored with a note", async (name, cells) => {
  expect(await summarize(csv(name, cells.split(",")))).toEqual(["start 1,2,3", "unread-fields"]);
});

test("a mark does not overrule the state up, but it crashes a leader", async () => {
  expect(await summarize(csv("state,failed", ["up,", "up,", "up,x"]))).toEqual(["start 1,2,3", "unread-fields"]);
  expect(await summarize(csv("state,failed", ["up,", "up,", "leader,x"]))).toEqual(["fail 3"]);
});

test.each(["no,no,ture", "no,no,4", "✓,✓,✗"])("YAML and JSON refuse the last value of failed: %s", async (cells) => {
  for (const layout of [json, yaml]) {
    const problems = await problemsOf(layout("failed", cells.split(",")), "f");
    expect(problems).toEqual([expect.stringContaining("servers[2].failed: expected true or false")]);
  }
});

test.each([
  "sid,zxid,state\n1,8,*\n2,8,\n3,8,,*\n***\n",
  "* sid zxid\n* 1 8\n* 2 8\n* 3 8 *\n",
  "sid 1 2 3\nzxid 8 8 8 *\n",
])("a star elsewhere says nothing: %j", async (text) => {
  expect(await read(text)).toEqual(await read("sid,zxid\n1,8\n2,8\n3,8\n"));
});

const article = (no: string, yes: string) =>
  `sid,zxid,epoch,failed\n1,8,1,${no}\n2,8,1,${no}\n3,8,1,${yes}\n4,7,1,${no}\n5,7,1,${yes}\n`;

sampleEach([
  [article("", "x"), ""],
  [article("", "*"), ""],
  [article("n/a", "yes"), ""],
  [csv("failed", ["no", "no", "yes (disk)"]), ""],
  [article("", "x"), "--fail 3,5"],
  [article("", "x"), "--down 3,5"],
  [article("", "x"), "--leader 3 --fail 3,5"],
  [article("", "x"), "--start 1+2+4"],
  [`${article("", "x")}\nS3 and S5 are down.`, ""],
  [`${article("", "x")}\nS3 and S5 crash.`, ""],
  [`${article("", "x")}\nS3 is the leader. S3 and S5 crash.`, ""],
  [`${article("", "x")}\nS3 is the leader and crashes. Then S5 crashes.`, ""],
])("S2 wins in %j %s", async (stdin, flags) => {
  const { out, err } = await run(["explain", "-", "--json", ...(flags.match(/\S+/g) ?? [])], { stdin });
  expect(out, err).not.toBe("");
  expect(JSON.parse(out).answer.leader).toBe(2);
});

sampleEach([
  ["", "--leader 3 --fail leader,5"],
  ["", "--leader 3 --stop leader --stop 5"],
  ["", "--leader 3 --fail 5 --fail 3"],
  ["", "--start 1,2,3,4,5 --fail 3,5"],
  ["The servers start in order. S3 and S5 crash.", ""],
  ["S3 is the leader. S5 crashes. Then the leader crashes.", ""],
  ["S3 is the leader. It crashes. Then S5 crashes. S3 restarts.", ""],
])("marks change nothing if %j %s tells the same crashes", async (sentences, flags) => {
  const marked = await load(`${article("", "x")}\n${sentences}`, flags);
  const plain = await load(`${article("", "")}\n${sentences}`, flags);
  expect(marked.cluster).toEqual(plain.cluster);
});

test.each([
  ["S3 is the leader and crashes.", "", "fail 5; fail 3"],
  ["", "--leader 3 --fail leader", "fail 5; fail 3"],
  ["", "--start 3 --stop 3", "start 1,2,4; start 3; fail 3"],
])("the marks that %j %s does not repeat still count", async (sentences, flags, steps) => {
  expect(formatSteps((await load(`${article("", "x")}\n${sentences}`, flags)).cluster)).toBe(steps);
});

test.each([
  ["sid  zxid  failed  ssd\n1    8\n2    8\n3    8             x\n", ["start 1,2,3", "unread-fields"]],
  ["sid  zxid  failed  ssd\n1    8\n2    8\n3    8     x\n", ["start 1,2", "unread-fields"]],
  [csv("alive", ["yes", "yes", "*"]), ["start 1,2"]],
  [csv("alive", ["✅", "✅", ""]), ["start 1,2"]],
  ["sid,1,2,3\nzxid,8,8,8\nfailed,n/a,n/a,yes (disk)\n", ["start 1,2", "S1 unknown", "S2 unknown", "S3 readAsDown"]],
])("%j gives %j", async (text, summary) => {
  expect(await summarize(text)).toEqual(summary);
});

test("the note on an odd cell does not deny that another column marks its server as down", async () => {
  const stdin = csv("state,failed", ["up,no", "up,no", "down,maybe"]);
  expect(formatSteps(await read(stdin))).toBe("start 1,2");
  expect((await run(["simulate", "-"], { stdin })).err).toContain("that column does not mark S3 as down");
});
