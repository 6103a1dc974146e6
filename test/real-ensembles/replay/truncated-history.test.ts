/**
 * Tests a transaction log that is truncated while a snapshot still contains the removed transactions (ZOOKEEPER-1549).
 */
import { expect, test } from "vitest";
import { traceLogs } from "./support/trace-logs.ts";

/** Builds the log of a follower whose leader has all transactions up to 1:5. */
function buildFollowerLog(loaded: string): string {
  const notification = (from: number, state: string) =>
    `Notification: my state:LOOKING; n.sid:${from}, n.state:${state}, n.leader:2, n.round:0x2, n.peerEpoch:0x2, n.zxid:0x100000005, message format version:0x2, n.config version:0x0`;
  const messages = [
    ["main", "QuorumPeerMain@189", "Starting quorum peer, myid=3"],
    ["QuorumPeer[myid=3]", "QuorumPeer@1455", "LOOKING"],
    ["QuorumPeer[myid=3]", "FastLeaderElection@945", "New election. My id = 3, proposed zxid=0x100000006"],
    ["WorkerReceiver[myid=3]", "FastLeaderElection$Messenger$WorkerReceiver@391", notification(1, "FOLLOWING")],
    ["WorkerReceiver[myid=3]", "FastLeaderElection$Messenger$WorkerReceiver@391", notification(2, "LEADING")],
    ["QuorumPeer[myid=3]", "QuorumPeer@1537", "FOLLOWING"],
    ["QuorumPeer[myid=3]", "QuorumPeer@917", "Peer state changed: following - discovery"],
    ["QuorumPeer[myid=3]", "QuorumPeer@922", "Peer state changed: following - synchronization - trunc"],
    ["QuorumPeer[myid=3]", "Learner@599", "Truncating log to get in sync with the leader 0x100000005"],
    ["QuorumPeer[myid=3]", "ZKDatabase@289", `Snapshot loaded in 2 ms, highest zxid is ${loaded}, digest is 101`],
    ["QuorumPeer[myid=3]", "QuorumPeer@917", "Peer state changed: following - broadcast"],
  ];
  const lines = messages.map(
    ([thread, place, text], at) => `2026-12-01 06:05:26,${100 + at} [myid:3] - INFO  [${thread}:${place}] - ${text}`,
  );
  return `${lines.join("\n")}\n`;
}

async function findBroadcastDetail(loaded: string) {
  const { events } = await traceLogs({ "zookeeper-3.log": buildFollowerLog(loaded) });
  const [serves] = events.flatMap((event) => (event.type === "phase" && event.phase === "broadcast" ? [event] : []));
  return serves?.detail;
}

test("snapshot transactions beyond the truncation point stay in the data tree", async () => {
  expect(await findBroadcastDetail("0x100000006")).toMatchObject({
    zxid: 0x1_0000_0005n,
    inTree: [[0x1_0000_0006n, 0x1_0000_0006n]],
  });
});

test("nothing stays in the data tree if the snapshot ends before the truncation point", async () => {
  expect(await findBroadcastDetail("0x100000005")).not.toHaveProperty("inTree");
});
