/** Checks the sentences of election tables and explanations against the trace of the same run. */
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

async function runCommand(command: string, flags: string, files: Record<string, string> = {}): Promise<string> {
  const { out } = await run([command, ...flags.split(" ")], { files });
  return out.replace(/\s+/g, " ");
}

const restarted = "--servers 3 --leader 3 --write 5 --fail 3";

sampleEach([
  [
    "a server lacks two writes of a new epoch",
    `${restarted} --write 2 --restart 3`,
    "S3 lacked the writes with zxids 1:1 and 1:2 and got them",
    "zxid 1:2 1:2 1:2",
  ],
  [
    "the new epoch has more writes than the old one",
    `${restarted} --write 7 --restart 3`,
    "S3 lacked the writes with zxids 1:1 to 1:7 and got them",
    "zxid 1:7 1:7 1:7",
  ],
  ["a server deletes writes", "deposed-leader-late", "S3 deletes the writes with zxids 1:9 and 1:10", undefined],
  [
    "the servers' last writes are from different epochs",
    "--servers 3 --zxid 1:3,1:3,2:8",
    "S1 and S2 lacked the writes with zxids 2:1 to 2:8 and got them",
    undefined,
  ],
])("zxids are shown with their epoch if their counters are ambiguous: %s", async (_, flags, words, row) => {
  expect(await runCommand("simulate", flags)).toContain(row ?? words);
  expect(await runCommand("explain", flags)).toContain(words);
});

test("a follower of a server that died before leading becomes LOOKING again only if that server stays down", async () => {
  const after = (steps: string) =>
    runCommand("explain", "c.yaml", { "c.yaml": `{ servers: 3, leader: 1, steps: ${steps} }` });
  const isBackInTime = "[{ fail: [1], for: 100 }, { fail: [3], for: 200 }, { restart: [1, 3] }]";
  expect(await after(isBackInTime)).toContain(
    "S2 has seen a quorum of votes for S3 and becomes FOLLOWING, but S3 is down. step 3",
  );
  const isGone = "[{ fail: [1], for: 100 }, { fail: [3] }]";
  expect(await after(isGone)).toContain("S2 cannot connect to its chosen leader, S3, and becomes LOOKING again.");
});

test.each([
  ["--servers 5 --leader 1 --partition 1,2/3,4,5", "S1, S2 their side of the network had only 2 of 5 votes"],
  [
    "--servers 5 --leader 5 --pause 1 --fail 5 --resume 1",
    "S1 paused during the election: the other servers got no votes from it",
  ],
  // S2 is on both sides of the partition, so it receives the votes of both.
  ["--servers 5 --leader 1 --partition 1,2/2,3,4,5", "S1-S4 same zxid, lower sid"],
])("a server loses by its vote only if the others could receive that vote: %s", async (flags, words) => {
  expect(await runCommand("explain", flags)).toContain(words);
});

test("all servers that lacked writes are named, in one sentence even if they lacked different writes", async () => {
  const flags = "--servers 5 --zxid 9,5,6,7,8";
  const words = "S1 sent S2-S5 the writes that they were missing (at most 4 per server).";
  expect(await runCommand("simulate", flags)).toContain(words);
  expect(await runCommand("explain", flags)).toContain(words);
  expect(await runCommand("explain", `${flags} --lang zh-CN`)).toContain("S2-S5 最多缺少 4 次写入");
});

test("the legend's example vote appears in a cell of the election table", async () => {
  const members = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((sid) => `server.${sid}=zk${sid}:2888:3888`);
  const groups = ["group.1=1:2:3", "group.2=4:5:6", "group.3=7:8:9", "weight.9=0"];
  const flags = "zoo.cfg --zxid 8 --leader 8 --fail 1,2,4,8";
  const text = await runCommand("simulate", flags, { "zoo.cfg": [...members, ...groups].join("\n") });
  expect(text).toContain("(7, 8) is a vote for S7");
  expect(text).toMatch(/\*\(7, ?8\)/);
});
