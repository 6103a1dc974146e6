import { describe, expect, test } from "vitest";
import { readTable } from "../../../../src/core/importers/lists/read-table.ts";
import { run } from "../../../cli/fake-io.ts";
import { failure, formatSteps, problemsOf, read } from "../../scenario/helpers.ts";

const csv = "sid,zxid\n1,8\n2,9\n3,7\n";
const spaced = csv.replaceAll(",", " ");
const markdown = "| sid | zxid |\n|---|---|\n| 1 | 8 |\n| 2 | 9 |\n| 3 | 7 |\n";
const yaml = "zxids: [8, 9, 7]";

async function notesOf(stdin: string): Promise<string> {
  const { code, err } = await run(["simulate", "-"], { stdin });
  expect(code, err).toBe(0);
  return err;
}

describe("finding the table", () => {
  test.each([
    ["mostly unknown headings", "sid,zxid,rack,owner,disk\n1,8,a,Ann,ssd\n2,9,b,Bo,ssd\n3,7,c,Cy,hdd\n"],
    ["many blank lines above it", `${" \n".repeat(25)}${csv}`],
    ["its header in line 20", `${"-----\n".repeat(19)}${csv}`],
    ["servers named #1 to #3, and a line of spaces", "sid,zxid\n#1,8\n  \n#2,9\n#3,7\n"],
    ["a comment sign before each row", "Cluster\n# owner,sid,zxid\n# Ann Lee,1,8\n# Bo,2,9\n# Cy,3,7\n"],
    ["a comment with more cells than the header", `${csv}#4,5,6\n`],
    ["a comment that begins with a number", `${csv}#4\n`],
    ["a numbered comment above it", `#4,\n${csv}`],
    ["a star after the last server's column", "sid,1,2,3\nzxid,8,9,7,*\n"],
    ["a line of text below the servers' columns", "sid,1,2,3\nzxid,8,9,7\nThanks\n"],
    ["an unknown row among the servers' columns", "sid,1,2,3\nrack,a,b,c\nzxid,8,9,7\n"],
    ["one indented cell per line", " sid\n zxid\n \n 1\n 8\n 2\n 9\n 3\n 7\n"],
  ])("a table is read with %s", async (_, text) => {
    expect(await read(text)).toEqual(await read(yaml));
  });

  test("two servers are enough in every layout", async () => {
    for (const text of ["sid\nzxid\n1\n8\n2\n9", "S1 S2\nzxid 8 9", "sid,zxid,rack,owner,disk\n1,8\n2,9"]) {
      expect(await read(text), text).toEqual(await read("zxids: [8, 9]"));
    }
  });

  test.each([
    ["two words that are headings", "server status\nlooks fine\n"],
    ["one known heading and no server", "server,please\nthank,you\n"],
    ["a single column", "sid\n1\n2\n"],
    ["no heading for the sid", "zxid,epoch\n8,1\n9,1\n"],
    ["an inventory without zxids", "sid,rack,owner,disk\n1,a,Ann,ssd\n2,b,Bo,hdd\n"],
    ["an uneven inventory split at spaces", "sid zxid rack owner disk\n1 8 a ssd\n2 9 b Bo hdd\n"],
    ["a log that repeats a sid", "sid,zxid,time,level,text\n1,8,a,b,c\n2,8,a,b,c\n1,9,a,b,c\n"],
    ["a log of one row", "sid,zxid,time,level,text\n1,8,a,b,c\n"],
    ["a log with a row of no server", "sid,zxid,time,level,text\n1,8,a,b,c\nclient,8,a,b,c\n"],
    ["a header in line 21", `${"-----\n".repeat(20)}${csv}`],
    ["a scenario file", `servers: 3\n${csv}`],
    ["columns of servers with a short line", "sid 1 2 3\nzxid 8 9 7\nepoch 1\n"],
    ["columns of servers with a line of words", "sid 1 2 3\nzxid 8 9 7\nsee you next week\n"],
    ["columns of servers without a field", "sid,1,2,3\nrack,a,b,c\n"],
    ["columns of weeks", "week,1,2,3\nzxid,8,9,7\n"],
    ["one cell per line, with one missing", "sid\nzxid\n1\n8\n2\n9\n3\n"],
    ["one cell per line, with a word as a sid", "sid\nzxid\n1\n8\nunknown\n9\n"],
    ["one cell per line, for one server", "sid\nzxid\n1\n8\n"],
    ["one row of numbers", "1,8\n"],
    ["one column of numbers", "1\n8\n"],
    ["numbers next to words", "1,apples\n2,pears\n"],
  ])("%s is left to the other formats", (_, text) => {
    expect(readTable(text, "f")).toBeUndefined();
  });

  test.each([
    ["\n 1,8 \n 2,9\n", 'f:2:1: expected a header row, such as sid,zxid, found "1,8"'],
    [`${csv}  #4,9 \n`, 'f:5:3: the row "#4,9" could be a server or a comment'],
    ["sid,1,2\nzxid,8,9,7\n", "f:1:1: no value was given for this field; expected a server id"],
    ["sid,zxid\n1,8\n2-3000,9\n", "f:3:1: expected at most 2000"],
    ["sid,epoch,counter\n1,1,8\n2,1,x\n", "f:3:5: counter: "],
    ["sid,epoch,counter\n1,1,8\n2,x,9\n", "f:3:3: epoch: "],
    [`${csv}sid,zxid\n4,8\n`, "f:5:1: found a second table"],
  ])("%j is refused: %s", async (text, problem) => {
    expect((await problemsOf(text, "f"))[0]).toContain(problem);
  });

  const sidsUpTo = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
  test.each([
    ["rows", (count: number) => `sid\tzxid\n${sidsUpTo(count).join("\n")}\nTotal\t8\n`],
    ["columns", (count: number) => `sid\t${sidsUpTo(count).join("\t")}\nzxid\t8\n`],
    ["ranges", (count: number) => `sid\tzxid\n1-1000\t8\n1001-${count}\t9\n`],
  ])("%s may hold 2000 servers, but no more", async (_, write) => {
    expect(readTable(write(2000), "f")?.data).toHaveProperty("servers.length", 2000);
    expect(await failure(() => readTable(write(2001), "f"))).toEqual([
      "f:1:1: the table has too many servers; expected at most 2000",
    ]);
  });
});

describe("the meaning of a column", () => {
  test.each([
    ["sid,zxid,epoch,counter\n1,8,1,3\n2,9,1,4\n", "sid,zxid,epoch\n1,8,1\n2,9,1\n", "counter"],
    ["sid,zxid,counter\n1,8,3\n2,9,4\n", "zxids: [8, 9]", "counter"],
    ["sid,zxid,term\n1,8,spring\n2,9,autumn\n", "zxids: [8, 9]", "term"],
    ["sid,term (years)\n1,3\n2,4\n", "servers: 2", "term (years)"],
    ["sid,zxid,ssd\n1,8,256\n2,9,512\n", "zxids: [8, 9]", "ssd"],
    ["sid,zxid,height\n1,8,1\n2,9,2\n", "zxids: [8, 9]", "height"],
    ["sid,zxid,权重\n1,8,1\n2,9,2\n", "zxids: [8, 9]", "权重"],
    ["sid,zxid,rule\n1,8,strict\n2,9,lax\n", "zxids: [8, 9]", "rule"],
    ["sid,zxid,leader\n1,8,\n2,9,*\n", "zxids: [8, 9]", "leader"],
    ["sid,zxid,observer\n1,8,Ann\n2,9,yes\n", "zxids: [8, 9]", "observer"],
    ["sid,shelf\n1,3\n2,top\n", "servers: 2", "shelf"],
    ["sid,last txn,last write\n1,8,5\n2,9,4\n", "zxids: [8, 9]", "last write"],
    ["sid,last txn,zxid\n1,5,8\n2,4,9\n", "zxids: [8, 9]", "last txn"],
  ])("%j is read as %j, with a note about %s", async (text, meant, heading) => {
    expect(await read(text)).toEqual(await read(meant));
    expect(await notesOf(text)).toContain(`"${heading}"`);
  });

  test.each([
    ["sid,data\n1,\n2,\n", "servers: 2"],
    ["sid,zxid,epoch\n1,8,\n2,9,\n", "zxids: [8, 9]"],
    ["sid,zxid,rack,rack\n1,8,a,b\n2,9,c,d\n", "zxids: [8, 9]"],
    ["sid,,zxid\n1,,8\n2,,9\n", "zxids: [8, 9]"],
    [",sid\n0,1\n1,2\n", "servers: 2"],
    ["sid,zxid,leader\n1,8,*\n2,9,yes\n", "zxids: [8, 9]\nleader: 2"],
    ["sid,group,权重\n1,1,3\n2,1,\n", "servers: [{ sid: 1, group: 1, weight: 3 }, { sid: 2, group: 1 }]"],
  ])("%j is read as %j", async (text, meant) => {
    expect(await read(text)).toEqual(await read(meant));
  });

  test.each([
    ["sid,data\n1,8\n2,\n", 'f:1:5: the column "data" may contain zxids'],
    ["sid,counter\n1,8\n2,9\n", 'f:1:5: the column "counter" may contain zxids'],
    ["sid,group,height\n1,1,3\n2,1,\n", 'f:1:11: unknown field "height"; did you mean weight?'],
    ["sid,zxid,term\n1,8,1\n2,9,spring\n", "f:3:5: term: expected an integer"],
    ["sid,zxid,epoch\n1,8,old\n", "f:2:5: epoch: expected an integer"],
  ])("%j is refused: %s", async (text, problem) => {
    expect(await problemsOf(text, "f")).toEqual([expect.stringContaining(problem)]);
  });

  test.each([
    ["a 1 under failed", "sid,failed\n1,0\n2,1\n3,0\n"],
    ["a 0 under alive, next to a state", "sid,state,alive\n1,up,1\n2,,0\n3,up,1\n"],
    ["a yes, next to a state", "sid,state,failed\n1,up,no\n2,,yes\n3,up,no\n"],
    ["a mark, next to a state", "sid,state,failed\n1,up,\n2,,x\n3,up,\n"],
    ["a star in its column", "sid,1,2,3\nfailed,,*,\n"],
    ["a mark in a short row", "sid  zxid  failed  rack\n1    8\n2    8     x\n3    8\n"],
    ["a mark in a full row that is not aligned", "sid zxid failed rack\n1 8\n2 0x0000000000000008 x b\n3 8\n"],
    ["a mark in a short row of CSV", "sid,zxid,failed,rack\n1,8\n2,0x0000000000000008,x\n3,8\n"],
  ])("only S2 is down with %s", async (_, text) => {
    expect(formatSteps(await read(text))).toBe("start 1,3");
  });

  test("a mark under the next heading is no failure", async () => {
    const text = "sid  zxid  failed  spare\n1    8\n2    9             x\n3    7\n";
    expect(await read(text)).toEqual(await read(yaml));
  });
});

describe("a row or a sentence", () => {
  test.each([
    ["sid,zxid,rack,role\n1,8,a,participant\n2,lost,top,observer\n", "lost"],
    ["sid,zxid,weight,role\n1,8,,participant\n2,lost,,observer\n", "lost"],
    ["sid,zxid,rack,role\nS1,8,a,participant\nS2,7 x,top,observer\n", "7 x"],
    ["sid,zxid,alive,role\nS1,8,yes,participant\nS2,lost,yes,observer\n", "lost"],
  ])("%j has a row with the bad zxid %j", async (text, zxid) => {
    expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(`^f:3:\\d: zxid: .* found "${zxid}"$`)]);
  });

  test.each([
    ["sid,zxid\n1,8\n2,9\n3,7\n4,7\n5,7\n", "1, 2 crash"],
    ["sid,zxid,epoch\n1,8,1\n2,9,1\n3,7,1\n", "S4, S5 crash"],
    ["sid,zxid,rack\n1,8,a\n2,9,b\n3,7,c\n", "4, 5 crash"],
    ["sid,zxid,epoch\n1-4,8,1\n", "S5, S6, S7 crash"],
    ["sid host\n1 a\n2 b\n3 c\n", "4号服务器 宕机"],
    [csv, "S4, S5 crash"],
  ])("next to %j, %j needs no full stop", async (table, sentence) => {
    const meant = await read(`${table}${sentence}.\n`);
    expect(meant).not.toEqual(await read(table));
    expect(await read(`${table}${sentence}\n`)).toEqual(meant);
    expect(await read(`${sentence}\n${table}`)).toEqual(meant);
  });
});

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

  test.each([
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

test("a range of servers need not be in the first column", async () => {
  expect(await read("zxid,sid\n8,1-2\n7,3\n")).toEqual(await read("zxids: [8, 8, 7]"));
});
