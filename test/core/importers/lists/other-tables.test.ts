import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf, read } from "../../scenario/helpers.ts";

async function simulate(stdin: string, ...flags: string[]) {
  const { code, out, err } = await run(["simulate", "-", "--json", ...flags], { stdin });
  return { leader: code === 0 ? JSON.parse(out.trim().split("\n").at(-1) ?? "").leader : undefined, err };
}

const csv = "sid,zxid\n1,8\n2,8\n3,9\n";
const markdown = "| sid | zxid |\n|---|---|\n| 1 | 8 |\n| 2 | 8 |\n| 3 | 9 |\n";

describe("a comment below a table's header", () => {
  const tables = [csv, markdown, "sid zxid\n1 8\n2 8\n3 9\n", "sid,1,2,3\nzxid,8,8,9\n", `# ${csv}`];

  sampleEach([
    "# TODO add server 4",
    "# server 3 has a new disk",
    "# 服务器3换了新硬盘",
    "// S2 is slow",
    "# The leader crashes",
    "# S3 has zxid 5",
    "# Failed: 3",
    "# checked by Ann",
    "## What if server 4 joins",
    "# S3 crashes. TODO add server 4",
  ])("is ignored and quoted: %s", async (comment) => {
    for (const table of tables) {
      expect(await read(`${table}${comment}\n`, "f")).toEqual(await read(csv, "f"));
      expect((await simulate(`${table}${comment}\n`)).err).toContain(`ignoring the comment "${comment}".`);
    }
  });

  test("is obeyed if it is understood, also next to one that is not", async () => {
    const { leader, err } = await simulate("sid,zxid\n1,8\n# TODO add server 4\n2,8\n3,9\n# S3 crashes\n");
    expect(leader).toBe(2);
    expect(err).toContain("understood as: zk-elect simulate --servers 3 --zxid 8,8,9 --start 1+2\n");
    expect(err).toContain('ignoring the comment "# TODO add server 4".');
  });

  test("needs no note if it is a heading or a line of dashes", async () => {
    expect(await simulate(`${markdown}\n## Questions\n# -----\n`)).toEqual({ leader: 3, err: "" });
  });

  test.each(["#4,9", "#4,down", "#DIV/0!,9", "#N/A,9"])("is refused if it may be a row: %s", async (row) => {
    const problems = await problemsOf(`${csv}${row}\n# TODO add server 5\n`, "f");
    expect(problems).toEqual([expect.stringMatching(/^f:5:1: /)]);
  });

  test("does not hide a sentence that is not understood", async () => {
    const problems = await problemsOf(`${csv}# TODO add server 4\nS2 is slow today.\n`, "f");
    expect(problems).toEqual([expect.stringMatching(/^f:6:1: "S2 is slow today." is not understood/)]);
  });

  test("is obeyed below very many that are not understood", async () => {
    const weeks = Array.from({ length: 30 }, (_, at) => `# S1 restarted in week ${at}\n`).join("");
    expect((await simulate(`${csv}${weeks}# S3 crashes\n`)).leader).toBe(2);
  });

  test("adds no server to those named #1, #2 and #3", async () => {
    const stdin = "sid,zxid\n#1,8\n#2,8\n#3,9\n# TODO add server 4\n";
    expect(await simulate(stdin)).toEqual({ leader: 3, err: expect.stringContaining('"# TODO add server 4"') });
  });

  test("may be one of many, of which the note quotes seven", async () => {
    const stdin = csv + Array.from({ length: 30 }, (_, at) => `# S1 restarted in week ${at}\n`).join("");
    expect(await simulate(stdin)).toEqual({ leader: 3, err: expect.stringContaining('week 6" and 23 more.') });
    expect((await simulate(stdin, "--lang", "zh-CN")).err).toContain('week 6" 等 30 条');
  });
});

describe("a second table", () => {
  const toMarkdown = (table: string) =>
    table.replace(/.+/g, (row) => `| ${row.replaceAll(",", " | ")} |`).replace("\n", "\n|---|---|\n");
  const toHtml = (table: string) =>
    `<table>\n${table.replace(/.+/g, (row) => `<tr><td>${row.replaceAll(",", "<td>")}`)}</table>\n`;
  const formats = [(table: string) => table, (table: string) => table.replaceAll(",", "\t"), toMarkdown, toHtml];

  test.each([
    "term,meaning\nsid,server id\nzxid,last transaction\n",
    "术语,含义\nsid,服务器编号\nzxid,事务编号\n",
    "author,date\nAnn,Monday\n",
  ])("is ignored if it says nothing about the servers: %j", async (other) => {
    for (const format of formats) {
      expect((await simulate(`${format(other)}\n${format(csv)}`)).leader).toBe(3);
      const below = await simulate(`${format(csv)}\n${format(other)}`);
      expect(below).toEqual({ leader: 3, err: expect.stringContaining("ignoring the table") });
    }
  });

  sampleEach([
    "host,ip\nzk1,10.0.0.1\nzk2,10.0.0.2\n",
    "step,event\n1,S3 crashes\n",
    "when,event\nnoon,the leader crashes\n",
    "setting,value\ntickTime,2000\n",
    "host,power\ngamma,off\n",
    "sid,state\n1,up\n2,up\n3,down\n",
    "sid,zxid\n4,8\n5,8\n",
  ])("is named in the only error if it may describe them: %j", async (other) => {
    for (const format of formats) {
      const above = `${format(csv)}\n`;
      expect(await problemsOf(above + format(other), "f")).toEqual([
        `f:${above.split("\n").length}:1: found a second table, besides the table of servers in line 1; keep only one table`,
      ]);
    }
  });

  test("is quoted if it lists servers above the table that is read", async () => {
    const { err } = await simulate(`${csv}\n${toMarkdown("sid,state\n1,up\n2,up\n3,up\n")}`);
    expect(err).toContain('ignoring the table "sid,zxid"');
  });

  test("is named if its caption is a state", async () => {
    const problems = await problemsOf(`${markdown}\nCrashed:\n${toMarkdown("host,why\ngamma,disk\n")}`, "f");
    expect(problems).toEqual([expect.stringMatching(/^f:8:1: found a second table/)]);
  });

  test("is named if it is above the servers, too", async () => {
    expect(await problemsOf(`${toMarkdown("step,event\n1,S3 crashes\n")}\n${markdown}`, "f")).toEqual([
      "f:1:1: found a second table, besides the table of servers in line 5; keep only one table",
    ]);
  });

  test("leaves the servers' states as they are", async () => {
    const glossary = toMarkdown("term,meaning\nsid,server id\nzxid,last transaction\n");
    expect((await simulate(`${glossary}\n${toMarkdown("sid,zxid,state\n1,8,up\n2,7,up\n3,9,down\n")}`)).leader).toBe(1);
  });

  test.each([
    `setting,value\ntickTime,2000\n\n${csv}4,x\n`,
    `${csv}\n\n4,8\n5,x\n6,8\n`,
  ])("is not blamed for a bad cell: %j", async (text) => {
    expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(/^f:8:3: zxid: expected a zxid/)]);
  });
});

describe("a note at the top level", () => {
  const failover = "zxids: [12, 11, 12]\nleader: 3\nfail: [3]\n";

  sampleEach([
    [`name: exercise two\ndescription: S1 crashes too\n${failover}`, '"S1 crashes too" under "description"'],
    [`${failover}comment: 2024\n`, '"2024" under "comment"'],
    [`${failover}描述: 三台服务器\n`, '"三台服务器" under "描述"'],
    [`${failover}notes: [a, b]\n`, 'field "notes"'],
    [`name: two\ntitle: Failover\n${failover}`, '"two" under "name"'],
    ['{"_comment": "mine", "zxids": [9, 8, 8]}', '"mine" under "_comment"'],
    ["description: server 1 has a new disk\ncluster:\n  servers: 1\n", '"server 1 has a new disk" under'],
    ["description: server 1 has a new disk\nnodes:\n  - sid: 1\n    zxid: 8\n", '"server 1 has a new disk" under'],
    ["description: server 1 has a new disk\nsid: 1 2 3\nzxid: 9 8 8\n", '"description: server 1 has a new disk"'],
    ["comment: mine\nservers: [{ sid: 1, note: new }]\n", '"mine" and "new"'],
  ])("is ignored and quoted: %j", async (text, quoted) => {
    expect(await simulate(text)).toEqual({ leader: 1, err: expect.stringContaining(quoted) });
  });

  test.each([
    "description:\n  fail: S3\n",
    "description:\n  leader: 1\n",
    "notes: [up, up, down]\n",
  ])("is refused if it may hold fields or states: %j", async (note) => {
    expect(await problemsOf(`servers: 3\n${note}`, "f")).toEqual([expect.stringMatching(/^f:2:1: unknown field/)]);
  });

  test.each(["zxdi", "fial"])("does not hide the typo %s", async (typo) => {
    expect(await problemsOf(`description: mine\nservers: 3\n${typo}: [3]\n`, "f")).toEqual([
      expect.stringContaining(`f:3:1: unknown field "${typo}"`),
    ]);
  });
});

describe("servers under their names", () => {
  test.each([
    "servers:\n  zk1: {sid: 1, zxid: 8}\n  zk2: {sid: 2, zxid: 9}\n  zk3: {sid: 3, zxid: 8}\n",
    "servers:\n  zk1: {myid: 1, zxid: 8}\n  zk2: {sid: 2, zxid: 9}\n  zk3: {zxid: 8}\n",
    "servers:\n  - zk1: {sid: 1, zxid: 8}\n  - zk2: {sid: 2, zxid: 9}\n  - zk3: {sid: 3, zxid: 8}\n",
    "servers: {red: {sid: 1, zxid: 8}, green: {id: 2, zxid: 9}, blue: {sid: 3, zxid: 8}}",
  ])("may have a sid: %j", async (text) => {
    expect(await read(text)).toEqual(await read("zxids: [8, 9, 8]"));
    expect(await simulate(text)).toEqual({ leader: 2, err: "" });
  });

  test("are refused if the key is a number, but not the sid", async () => {
    expect(await problemsOf("servers:\n  1: {sid: 1}\n  2: {myid: 3}\n", "f")).toEqual([
      'f:3:13: servers.2.myid: the name "2" means server 2, but its id is 3; correct the id, or rename the server to S3',
    ]);
  });
});
