import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { flagsOf } from "../../helpers.ts";

const led = "Three servers. S3 leads.";

sampleEach([
  "The link between S1 and S3 fails.",
  "The connection between servers 1 and 3 is cut off.",
  "S1 loses its connection to S3.",
  "S1 is cut off from S3.",
  "S1 cannot reach the leader.",
  "1号与3号无法通信。",
  "1号和3号无法通信。",
  "1号和3号的连接断开。",
  "1号与leader失联。",
])("one broken link cuts off neither end from the third server: %s", async (sentence) => {
  expect(await flagsOf(`${led} ${sentence}`)).toBe("--servers 3 --leader 3 --partition 1,2/3,2");
});

test("the leader stays if one of its links fails, and no note calls that sentence skipped", async () => {
  const { out, err } = await run(["simulate", "-"], { stdin: `${led} The link between S1 and S3 fails.` });
  expect(out).toContain("S1 stays LOOKING: it cannot reach the leader, S3.");
  expect(err.trim().split("\n")).toEqual([expect.stringContaining("your text was understood as")]);
});

sampleEach([
  ["1号和2号失联。", "--partition 1,2/3"],
  ["1号与2号被隔离。", "--partition 1,2/3"],
  ["1号和2号同时断开连接。", "--partition 1,2/3"],
  ["1号和2号与其他服务器断开连接。", "--partition 1,2/3"],
  ["S3 is cut off from S1 and S2.", "--partition 3/1,2"],
  ["S3 is cut off from S1 and S2 and the others elect a new leader.", "--partition 3/1,2"],
  ["S1 is cut off and S2 crashes.", "--partition 1/2,3 --fail 2"],
  ["The link to S3 is cut off.", "--partition 3/1,2"],
  ["The rack with S1 and S2 fails.", "--fail 1,2"],
  ["因网络原因3号宕机。", "--fail 3"],
  ["If a follower loses its connection to the leader, it starts an election. S3 crashes.", "--fail 3"],
  ["S1 cannot reach S3. S3 is cut off.", "--partition 1,2/3,2 --partition 3/1,2"],
  ["S1 cannot reach S3. The link heals. S2 cannot reach S3.", "--partition 1,2/3,2 --heal --partition 2,1/3,1"],
])("other sentences about the network keep their meaning: %s", async (sentence, steps) => {
  expect(await flagsOf(`${led} ${sentence}`)).toBe(`--servers 3 --leader 3 ${steps}`);
});

sampleEach([
  "The link to the leader fails.",
  "The link from S1 to S3 fails.",
  "The link between S1 and S3 hangs.",
  "The link between S1 and S3 does not fail.",
  "The switch between S1 and S3 fails.",
  "S3 loses contact with a follower.",
  "S3 crashes. S1 cannot reach the leader.",
  "1号和2号断开连接。",
  // The servers after "and" would still reach both ends.
  "S1 is cut off from S2 and leader S3.",
  "S1 is cut off from the leader and the other followers.",
  "S1 is cut off from the leader and everyone else.",
  "S3 is cut off from S1, and the rest.",
  "S1 is cut off from the leader and the followers.",
  "1号与3号及其他节点断开。",
  // The second step would repair the first link.
  "S1 cannot reach S3. S2 cannot reach S3.",
  "S1 cannot reach S3. S2 is cut off.",
])("a link is refused unless one step says just that: %s", async (sentence) => {
  expect(await flagsOf(`${led} ${sentence}`)).toBeUndefined();
});
