/** The words for one server's log. `one-log.slow.test.ts` checks the claims on every recording. */
import { expect, test } from "vitest";
import { run, runIn } from "../../cli/fake-io.ts";

const cutOffLeader = "incidents/25-partition-leader/zk2";
const outputOf = async (...args: string[]) => (await runIn("fixtures", args)).out;

test.each([
  ["en", "S2 has no leader. These logs do not show whether the other servers have one.\n"],
  ["zh", "S2 没有找到 Leader。从这些日志看不出其他服务器是否有 Leader。\n"],
])("explain speaks only for a leader that was cut off, in %s", async (language, answer) => {
  expect(await outputOf("explain", cutOffLeader, "--brief", "--lang", language)).toBe(answer);
});

test("the table of a leader that was cut off does not say that the service is down", async () => {
  const { out } = await run(["table", "-"], { stdin: await outputOf("trace", cutOffLeader) });
  expect(out).toContain("the logs do not show who the leader is");
  expect(out).not.toContain("clients cannot write");
});

test("peers that only refuse connections may have a leader", async () => {
  expect(await outputOf("explain", "logs/swapped-ports/zookeeper-3.log", "--brief")).toContain("S3 has no leader.");
});

test("old votes that form a quorum are a join, not an election", async () => {
  const [first] = JSON.parse(await outputOf("trace", "logs/leader-port-blocked/zookeeper-2.log", "--list", "--json"));
  expect(first).toMatchObject({ looking: [{ sid: 2 }], outcome: { kind: "joined", leader: 3, sids: [2] } });
});

test("a leader's old vote does not make it lead before its reply says so", async () => {
  expect(await outputOf("explain", "incidents/3114-split-brain/zk1", "--brief")).not.toContain("at the same time");
});

test("a server without a log that stops asking for the leader has joined, even if it stops later", async () => {
  const elections = JSON.parse(await outputOf("trace", "logs/lagging-follower/zookeeper-2.log", "--list", "--json"));
  expect(elections[3].outcome).toEqual({ kind: "joined", leader: 3, sids: [1] });
});
