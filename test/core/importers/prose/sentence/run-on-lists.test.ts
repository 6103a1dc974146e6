import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { problemsOf } from "../../../scenario/helpers.ts";
import { flagsOf } from "../../helpers.ts";

sampleEach([
  "leader与1号、2号、3号失联。",
  "leader与1号、2号、3号都失联了。",
  "1号、2号与leader失联。",
  "停掉4号，1号宕机。",
  "Kill S5, S2 wins.",
  "Kill S5, S2 then takes over.",
  "Kill S5, S4, S2 explodes.",
  "停掉5号，4号接任。",
  "observer是4号，2号和4号挂了。",
  "S1 dies, then S2, S4 is moved.",
])("a list of servers that may hold two subjects is refused: %s", async (sentence) => {
  const problems = await problemsOf(`Five servers. S5 leads. ${sentence}`, "f");
  expect(problems).toEqual([expect.stringMatching(/^f:1:25: .* is not understood.* --servers 5 --leader 5/)]);
});

test("a comma ends the list after the leader that was just named, but only before a known verb", async () => {
  const beginning = "三台服务器，server2是leader，kill掉server2，";
  expect(await flagsOf(`${beginning}server1最新的ZXID是122。`)).toBe("--servers 3 --zxid 122,-,- --leader 2 --fail 2");
  expect(await flagsOf(`${beginning}server1接任。`)).toBeUndefined();
});
