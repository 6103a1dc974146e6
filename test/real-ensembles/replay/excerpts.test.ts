import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { logsOf, traceLogs } from "./support/trace-logs.ts";

const line = (message: string) =>
  `2026-03-02 10:00:00,000 [myid:1] - INFO  [QuorumPeer[myid=1]:FastLeaderElection@889] - ${message}\n`;

async function votedZxids(log: string): Promise<bigint[]> {
  const { events } = await traceLogs({ "zk1.log": line("LOOKING") + log });
  return events.flatMap((event) => (event.type === "vote" ? [event.vote.zxid] : []));
}

const zxid = "0x30000a017";
const election = (text: string) => line(`New election. My id =  1, proposed zxid=${text}`);

test("a zxid that is cut at a line break is unknown, wherever the break is", async () => {
  expect(await votedZxids(election(zxid))).toEqual([BigInt(zxid)]);
  for (let at = 1; at < zxid.length; at++) {
    const cut = `${zxid.slice(0, at)}\n${zxid.slice(at)}`;
    expect(await votedZxids(election(cut)), cut).toEqual([]);
  }
});

test("line numbers below a zxid do not make it unknown", async () => {
  expect(await votedZxids(`${election(zxid)}1\n2\n`)).toEqual([BigInt(zxid)]);
});

test.each([
  "Notification time out: 60000",
  "Notification: my state:LOOKING; n.sid:2, n.state:LOOKING, n.leader:2, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0",
])("a server whose log begins in the middle of an election is LOOKING: %s", async (message) => {
  const { result, events } = await traceLogs({ "zk1.log": line(message) });
  expect(result.servers[0]).toMatchObject({ sid: 1, state: "LOOKING" });
  expect(events.filter((event) => event.type === "vote" && event.sid === 1)).toEqual([]);
});

test("one LOOKING server's log without votes does not show that there is no leader", async () => {
  const files = { "zk1.log": line("Notification time out: 60000") };
  const { out } = await run(["trace", "zk1.log", "--format", "table"], { files });
  expect(out).toMatch(/^The logs do not show who the leader is/);
});

test("a server that was LOOKING in time, but whose vote never arrived, is not late", async () => {
  const files = logsOf("swapped-ports");
  const { out } = await run(["explain", ...Object.keys(files), "--json"], { files });
  expect(JSON.parse(out).others).toContainEqual(expect.objectContaining({ sid: 3, criterion: "unknown" }));
});
