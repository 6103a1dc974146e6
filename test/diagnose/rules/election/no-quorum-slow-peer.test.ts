/** Up to ZooKeeper 3.5.7, a server that does not respond delays the votes between the other servers. */
import { expect, test } from "vitest";
import { cfg, heard, logOf, type Said, timedOut } from "../../support/log-builder.ts";
import { diagnosed } from "../../support/rule-tester.ts";

const three = { "zoo.cfg": cfg([1, 2, 3]) };
const old = (seconds: number, from: number, state = "LOOKING"): Said => [
  seconds,
  `Notification: 1 (message format version), 3 (n.leader), 0x0 (n.zxid), 0x2 (n.round), ${state} (n.state), ${from} (n.sid), 0x1 (n.peerEpoch) LOOKING (my state)`,
];
const refused: Said = [6.2, "Exception when following the leader", "java.net.ConnectException: Connection refused"];
const follower = logOf(
  1,
  [0, "LOOKING"],
  old(0.1, 3),
  timedOut(5, 2),
  [5.2, "FOLLOWING"],
  refused,
  [6.3, "LOOKING"],
  old(6.4, 3),
  timedOut(11, 2),
  timedOut(16, 2),
  old(19, 3, "LEADING"),
);
const leader = logOf(3, [0, "LOOKING"], old(5, 1), timedOut(5.1, 2), [8, "LEADING"], timedOut(10, 2), timedOut(19, 2));

test.each([
  ["both running servers", { "zk1.log": follower, "zk3.log": leader }],
  ["the server that follows too early", { "zk1.log": follower }],
  ["the leader without followers", { "zk3.log": leader }],
])("a peer that stalls the election is found from the logs of %s", async (_, logs) => {
  const { findings } = await diagnosed({ ...three, ...logs });
  expect(findings).toMatchObject([
    { kind: "no-quorum", looking: [1, 3], missing: [{ sid: 2, why: "timeout" }], support: { have: 2, need: 2 } },
  ]);
});

test("a leader that steps down for lack of followers still counts as stalled", async () => {
  const again = logOf(
    3,
    [24, "Unexpected exception", "java.lang.InterruptedException: Timeout while waiting for epoch from quorum"],
    [24.1, "LOOKING"],
    old(24.2, 1),
    timedOut(29, 2),
  );
  const { findings } = await diagnosed({ ...three, "zk1.log": follower, "zk3.log": leader + again });
  expect(findings).toMatchObject([{ kind: "no-quorum", support: { have: 2, need: 2 } }]);
});

test("later versions are not stalled by a peer that does not answer", async () => {
  const log = logOf(1, [0, "LOOKING"], heard(0.1, 3), timedOut(5, 2), timedOut(10, 2), heard(12, 3, "LEADING"));
  const { findings } = await diagnosed({ ...three, "zk1.log": log });
  expect(findings.filter(({ kind }) => kind === "no-quorum")).toEqual([]);
});
