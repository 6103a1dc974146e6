/** Up to ZooKeeper 3.5.7, a server that does not respond delays the votes between the other servers. */
import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { cfg, type LogEntry, logOf, notificationEntry, timedOutEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const threeServerConfig = { "zoo.cfg": cfg([1, 2, 3]) };
const oldFormatVote = (seconds: number, from: number, state = "LOOKING"): LogEntry => [
  seconds,
  `Notification: 1 (message format version), 3 (n.leader), 0x0 (n.zxid), 0x2 (n.round), ${state} (n.state), ${from} (n.sid), 0x1 (n.peerEpoch) LOOKING (my state)`,
];
const refused: LogEntry = [6.2, "Exception when following the leader", "java.net.ConnectException: Connection refused"];
const follower = logOf(
  1,
  [0, "LOOKING"],
  oldFormatVote(0.1, 3),
  timedOutEntry(5, 2),
  [5.2, "FOLLOWING"],
  refused,
  [6.3, "LOOKING"],
  oldFormatVote(6.4, 3),
  timedOutEntry(11, 2),
  timedOutEntry(16, 2),
  oldFormatVote(19, 3, "LEADING"),
);
const leader = logOf(
  3,
  [0, "LOOKING"],
  oldFormatVote(5, 1),
  timedOutEntry(5.1, 2),
  [8, "LEADING"],
  timedOutEntry(10, 2),
  timedOutEntry(19, 2),
);

sampleEach([
  ["both running servers", { "zk1.log": follower, "zk3.log": leader }],
  ["the server that follows too early", { "zk1.log": follower }],
  ["the leader without followers", { "zk3.log": leader }],
])("a peer that stalls the election is found from the logs of %s", async (_, logs) => {
  const { findings } = await diagnoseTexts({ ...threeServerConfig, ...logs });
  expect(findings).toMatchObject([
    { kind: "no-quorum", looking: [1, 3], missing: [{ sid: 2, why: "timeout" }], support: { have: 2, need: 2 } },
  ]);
});

test("a leader that steps down for lack of followers still counts as stalled", async () => {
  const again = logOf(
    3,
    [24, "Unexpected exception", "java.lang.InterruptedException: Timeout while waiting for epoch from quorum"],
    [24.1, "LOOKING"],
    oldFormatVote(24.2, 1),
    timedOutEntry(29, 2),
  );
  const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": follower, "zk3.log": leader + again });
  expect(findings).toMatchObject([{ kind: "no-quorum", support: { have: 2, need: 2 } }]);
});

test("later versions are not stalled by a peer that does not answer", async () => {
  const log = logOf(
    1,
    [0, "LOOKING"],
    notificationEntry(0.1, 3),
    timedOutEntry(5, 2),
    timedOutEntry(10, 2),
    notificationEntry(12, 3, "LEADING"),
  );
  const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": log });
  expect(findings.filter(({ kind }) => kind === "no-quorum")).toEqual([]);
});
