import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { problemsOf, read } from "../../../scenario/helpers.ts";
import { leaderOf } from "../sample-texts.ts";

const markdownWithLeader = "| sid | zxid |\n|---|---|\n| 1 | 12 |\n| 2 | 11 |\n| 3 | 12 |\n\nLeader: 3\n";

sampleEach([
  [markdownWithLeader, "Failed: ", 3],
  [markdownWithLeader, "Failed: ", 2],
  [markdownWithLeader, "Down: ", 1],
  [markdownWithLeader, "Kill ", 3],
  [markdownWithLeader, "宕机:", 3],
  ["sid=1 zxid=123\nsid=2 zxid=122\nsid=3 zxid=123\nleader=3\n", "fail=", 3],
  ["There are 3 servers. S3 is the leader.\n", "Failed: ", 3],
])("a number that could be a count or a sid is refused, and the advice works: %j %s%i", async (above, label, sid) => {
  const problem = `the number in "${label}${sid}" could be a server id or a count; name each server, as in S${sid}`;
  expect(await problemsOf(`${above}${label}${sid}`, "f")).toEqual([
    expect.stringContaining(`f:${above.split("\n").length}:1: ${problem}. Understood so far`),
  ]);
  expect(await read(`${above}${label}S${sid}`, "f")).toEqual(await read(`${above}S${sid} crashes.`, "f"));
});

test.each([
  `${markdownWithLeader}Failed: 3 servers`,
  `${markdownWithLeader}The cluster loses three.`,
  "sid,zxid\n11,8\n12,8\n13,8\nLeader: 13\nFailed: 3",
])("a count that cannot be a sid still crashes all servers: %j", async (text) => {
  expect(await leaderOf(text)).toBeNull();
});

test.each([
  ["Server 5 crashes. Server 3 is the leader. It crashes.", "--fail 5 --fail 3"],
  ["Server 3 is the leader. Server 5 is an observer. It crashes.", "--fail 5"],
])("a pronoun means the server that was last given a role: %s", async (sentences, steps) => {
  const { err } = await run(["simulate", "-"], { stdin: `5 servers with zxids 6, 6, 6, 5, 5. ${sentences}` });
  expect(err.match(/--fail \S+/g)?.join(" "), err).toBe(steps);
});
