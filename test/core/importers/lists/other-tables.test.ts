import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";
import { simulate } from "../simulate-text.ts";

const csv = "sid,zxid\n1,8\n2,8\n3,9\n";
const markdown = "| sid | zxid |\n|---|---|\n| 1 | 8 |\n| 2 | 8 |\n| 3 | 9 |\n";

describe("a second table", () => {
  const toMarkdown = (table: string) =>
    table.replace(/.+/g, (row) => `| ${row.replaceAll(",", " | ")} |`).replace("\n", "\n|---|---|\n");
  const toHtml = (table: string) =>
    `<table>\n${table.replace(/.+/g, (row) => `<tr><td>${row.replaceAll(",", "<td>")}`)}</table>\n`;
  const formats = [(table: string) => table, (table: string) => table.replaceAll(",", "\t"), toMarkdown, toHtml];

  sampleEach([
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
    expect(err).toContain('the table "sid,zxid"');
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

  test.each([`setting,value\ntickTime,2000\n\n${csv}4,x\n`, `${csv}\n\n4,8\n5,x\n6,8\n`])(
    "is not blamed for a bad cell: %j",
    async (text) => {
      expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(/^f:8:3: zxid: expected a zxid/)]);
    },
  );
});
