import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf, read } from "../../scenario/helpers.ts";
import { csv } from "./plain-table.ts";

describe("a row or a sentence", () => {
  test.each([
    ["sid,zxid,rack,role\n1,8,a,participant\n2,lost,top,observer\n", "lost"],
    ["sid,zxid,weight,role\n1,8,,participant\n2,lost,,observer\n", "lost"],
    ["sid,zxid,rack,role\nS1,8,a,participant\nS2,7 x,top,observer\n", "7 x"],
    ["sid,zxid,alive,role\nS1,8,yes,participant\nS2,lost,yes,observer\n", "lost"],
  ])("%j has a row with the bad zxid %j", async (text, zxid) => {
    expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(`^f:3:\\d: zxid: .* found "${zxid}"$`)]);
  });

  sampleEach([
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
