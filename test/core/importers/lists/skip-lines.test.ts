import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../support/tiers.ts";
import { formatSteps, problemsOf, read } from "../../scenario/helpers.ts";
import { csv, notesOf } from "./plain-table.ts";

const spaced = csv.replaceAll(",", " ");
const markdown = "| sid | zxid |\n|---|---|\n| 1 | 8 |\n| 2 | 9 |\n| 3 | 7 |\n";

describe("text around the table", () => {
  test("an unclear title or comment is quoted without its indentation", async () => {
    expect(await notesOf(`  # S3 caught fire \n${csv}`)).toContain('the title "# S3 caught fire"');
    expect(await notesOf(`${csv}  # checked by Ann \n`)).toContain('the comment "# checked by Ann"');
  });

  test("an unclear line between the rows is no title", async () => {
    const problems = await problemsOf("sid,zxid\n1,8\nThe leader crashes\n2,9\n3,7\n", "f");
    expect(problems).toEqual([expect.stringMatching(/^f:3:1: /)]);
  });

  test("a comment is obeyed in a text of 100000 characters, and quoted in a longer one", async () => {
    const write = (length: number) => `${csv}# S2 crashes\n# `.padEnd(length, "z");
    expect(formatSteps(await read(write(100_000)))).toBe("start 1,3");
    expect(await notesOf(write(100_001))).toMatch(/ignoring the comments? "# S2 crashes"/);
  });

  test("an unclear comment is not blamed along with a bad row", async () => {
    const problems = await problemsOf(`${csv}n/a,8\n# S3 crashes. apples, pears\n`, "f");
    expect(problems).toEqual([expect.stringMatching(/^f:5:1: expected a server id/)]);
  });

  test("a question in a comment needs no note", async () => {
    expect(await notesOf(`${csv}# Who wins?\n`)).not.toContain("ignoring");
  });

  sampleEach([
    "what,who\nbackup,server B\n",
    "when,what\nnoon,reboot\n",
    "| when | what |\n| noon | The leader crashes. |\n",
    "| when | what |\n| noon | ２ disks |\n",
    "setting value\ntickTime 2000\n",
    ",S1,S2,S3\nport,2181,2182,2183\n",
  ])("%j is a second table that may describe the servers", async (other) => {
    const servers = other.includes("|") ? markdown.replace("|---|---|\n", "") : other.includes(",") ? csv : spaced;
    expect(await problemsOf(`${servers}\n${other}`, "f")).toEqual([
      "f:6:1: found a second table, besides the table of servers in line 1; keep only one table",
    ]);
  });

  test.each([
    [csv, "author,date\nAnn,Monday\n", "S2 crashes"],
    [csv, "author,date\nAnn,Monday\n", "Then, S2 crashes."],
    [markdown, "| term | meaning |\n| follower | copies data |\n", "S2 crashes"],
  ])("below %j and the ignored table %j, %j is obeyed", async (servers, other, sentence) => {
    expect(formatSteps(await read(`${servers}\n${other}${sentence}\n`))).toBe("start 1,3");
  });

  test.each([
    "Some remarks\nserver 2 crashes\n",
    "Some remarks\nquorum: 2\n",
    "Some remarks\nthank you\n",
  ])("%j is not called a second table", async (words) => {
    const problems = await problemsOf(`${spaced}\n${words}`, "f");
    expect(problems).not.toEqual([]);
    expect(problems.join("\n")).not.toContain("second table");
  });

  test("a table that has too many servers is not taken for the table of servers", async () => {
    expect(await problemsOf(`sid,zxid\n1-2000,8\n2001,8\n\n${csv}`, "f")).toEqual([
      "f:1:1: found a second table, besides the table of servers in line 5; keep only one table",
    ]);
  });
});
