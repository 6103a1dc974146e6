/** `explain` says when something held. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";

async function explain(flags: string, files = {}): Promise<string> {
  return (await run(["explain", ...flags.split(" ")], { files })).out.replace(/\s+/g, " ");
}

test("equal zxids are tied to the election, because a later server has a higher one", async () => {
  expect(await explain("--servers 3 --zxid 5,5,9 --start 1,2,3 --brief")).toContain(
    "Among the servers that were up at the election, epochs and zxids were equal",
  );
});

test("the lesson on minorities follows the reasons, outside the bold answer", async () => {
  const text = await explain("--servers 3 --leader 3 --fail 3 --fail 2 --format markdown");
  expect(text).toMatch(
    /^\*\*There is no leader: [^*]* are needed\.\*\* .*Why there is no leader.* A minority cannot tell/,
  );
  expect(await explain("--servers 3 --leader 3 --fail 3 --fail 2 --step 2")).not.toContain("A minority");
});

test.each([
  ["--pause 3 --resume 3", "S3 当时暂停中"],
  ["--pause 3 --fail 2", "S3 暂停中"],
])("after %s, the Chinese reason is %j", async (steps, reason) => {
  expect(await explain(`--servers 3 --leader 3 ${steps} --lang zh`)).toContain(reason);
});

const line = (second: number, text: string) =>
  `2027-01-04 01:32:${second},000 [myid:1] - INFO  [main:Peer@1] - ${text}\n`;
const voteOfS3 =
  "Notification: my state:LOOKING; n.sid:3, n.state:LOOKING, n.leader:3, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0";

function logWithVoteAt(second: number): string {
  const lines = [
    line(10, "Starting quorum peer, myid=1"),
    line(12, "LOOKING"),
    line(12, "New election. My id = 1, proposed zxid=0x0"),
    line(14, "FOLLOWING"),
  ];
  return lines.toSpliced(second < 12 ? 1 : 3, 0, line(second, voteOfS3)).join("");
}

sampleEach([
  ["", 11, /A vote arrives from S3.* S1 finishes starting and becomes LOOKING/],
  [" --full", 11, /A vote arrives from S3.* S1 finishes starting and goes LOOKING/],
  [" --lang zh", 11, /收到 S3 .*S1 启动完毕/],
  ["", 13, /S1 starts and becomes LOOKING.* A vote arrives from S3/],
  [" --full", 13, /S1 starts and goes LOOKING.* A vote arrives from S3/],
])(
  "in a single log, no vote arrives before its receiver starts:%s, vote in second %i",
  async (options, second, order) => {
    expect(await explain(`zookeeper.log${options}`, { "zookeeper.log": logWithVoteAt(second) })).toMatch(order);
  },
);
