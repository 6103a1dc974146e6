import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";

async function notesOn(stdin: string, ...options: string[]): Promise<string[]> {
  const { code, err } = await run(["simulate", "-", ...options], { stdin });
  expect(code, err).toBe(0);
  return err.split("\n").filter((line) => /ignoring|已忽略/.test(line));
}

const led = "Five servers. S3 is the leader.";

sampleEach([
  ["S3 pauses for 100 ms and resumes.", '"100 ms"'],
  ["S3 is cut off for 2 seconds. The network heals.", '"2 seconds"'],
  ["S3 crashes. 10 ms later S5 crashes. Who leads after 1 s?", '"10 ms later" and "after 1 s"'],
  ["S3 pauses. After 1 minute it resumes.", '"After 1 minute"'],
  ["3号暂停１００毫秒后恢复运行。", '"１００毫秒后"'],
])("a note names each duration, because no step has it: %s", async (sentence, quoted) => {
  expect(await notesOn(`${led} ${sentence}`)).toEqual([expect.stringContaining(`ignoring ${quoted}, which`)]);
});

test("a version is no duration", async () => {
  expect(await notesOn("Five servers run ZooKeeper 3.8. S3 is the leader. S3 pauses.")).toEqual([]);
});

sampleEach(["en", "zh-CN"])("the steps that the note shows keep the leader through a short pause: %s", async (lang) => {
  const [note = ""] = await notesOn(`${led} S3 pauses for 100 ms and resumes.`, "--lang", lang);
  const stdin = `servers: 5\nleader: 3\nsteps: ${/\[.*\]/.exec(note)}`;
  expect((await run(["simulate", "-"], { stdin })).out).toContain("S3 stays the leader");
});

const markdown = "| sid | zxid |\n|--|--|\n| 1 | 0x1e |\n| 2 | 31 |\n| 3 | 29 |\n";
const tables = [
  markdown,
  "sid,zxid\n1,30\n2,31\n3,29\n",
  "| sid | 1 | 2 | 3 |\n| zxid | 30 | 31 | 29 |\n",
  "<table><tr><th>sid<th>zxid<tr><td>1<td>30<tr><td>2<td>31<tr><td>3<td>29</table>\n",
];

sampleEach([
  ["Suppose the zxid of server 3 is 33.", "--zxid"],
  ["Who wins if S3 has epoch 2?", "--epoch"],
  ["假设3号的zxid是33呢？", "--zxid"],
  ["epoch分别是1、1、2。", "--epoch"],
])("a note names a value that the table beside it lacks: %s", async (sentence, flag) => {
  for (const text of [...tables.map((table) => table + sentence), `${sentence}\n\n${markdown}`]) {
    expect(await notesOn(text), text).toEqual([
      `zk-elect: note: ignoring the values in "${sentence}"; only those in the table or list count. Write them there, or use ${flag}`,
    ]);
  }
});

test("the flag that the note names replaces the table's values", async () => {
  const { out } = await run(["simulate", "-", "--zxid", "30,31,33"], { stdin: `${markdown}Server 3 has zxid 33.` });
  expect(out).toContain("S3 becomes the leader");
});

sampleEach([
  "Server 1 has zxid 30.",
  "zxid分别是30、31、29。",
  // The epoch is a part of the zxid.
  "Server 1 has epoch 0.",
])("a value that repeats the table gets no note: %s", async (sentence) => {
  for (const table of tables) expect(await notesOn(table + sentence), table).toEqual([]);
});

test("a sentence with one number is not taken for the row of another server", async () => {
  const { code, err } = await run(["simulate", "-"], { stdin: `${markdown}All zxids are 8.` });
  expect(err).toContain('"All zxids are 8." is not understood');
  expect(code).toBe(2);
  expect(await notesOn("Server A: zxid 8\nServer B: zxid 9\nServer C: zxid 8")).toEqual([]);
});
