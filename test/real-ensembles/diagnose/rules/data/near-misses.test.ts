import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { srvr, startEntry, terminal } from "../../support/case-inputs.ts";
import { logs, withConfig } from "../../support/data-inputs.ts";
import { looks, startsWith } from "../../support/ensemble-logs.ts";
import { type LogEntry, notificationEntry } from "../../support/log-builder.ts";
import { finding, listed, testVariants, testWording } from "../../support/near-misses.ts";
import { testExplains } from "../../support/test-explains.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const snapshot = "Getting a snapshot from leader";
const truncation = "Truncating log to get in sync with the leader";
/** The server had the zxid `had`, and takes over the older data of its leader. */
function loses(sid: number, had: string, sync = snapshot, taken = "0x100000002", leader = 3): LogEntry[] {
  const vote = notificationEntry(61, leader, "LEADING")[1].replace("n.zxid:0x0", `n.zxid:${taken}`);
  return [startEntry(60, sid), ...looks(60, sid, had), [61, vote], [62, "FOLLOWING"], [63, `${sync} ${taken}`]];
}
const oldLeader = (sid: number, epoch = 2) => startsWith(0, sid, { zxid: "0x100000002", epoch, leader: sid });
const fewer = "0x300000005";
const more = "0x300000009";
const emptiedLater = [...loses(1, fewer), ...startsWith(600, 1, { zxid: "0x0", epoch: 0, leader: 3 })];
const diverges: LogEntry[] = [
  [970, "Snapshotting: 0x300000006 to /data/version-2/snapshot.300000006"],
  [979, `${truncation} 0x300000005`],
];
testExplains(
  "overwritten",
  "diverged",
  logs([...loses(1, fewer), ...diverges], [], oldLeader(3)),
  logs(diverges, loses(2, fewer), oldLeader(3)),
  logs([...emptiedLater, ...diverges], [], oldLeader(3)),
);

sampleEach([
  ["S2 had more", loses(1, fewer), loses(2, more), [2]],
  ["S1 has since been emptied", emptiedLater, loses(2, more), [2, 1]],
  ["both had the same", loses(1, fewer), loses(2, fewer), [1, 2]],
  ["S1 truncated the same writes", loses(1, fewer, truncation), loses(2, fewer), [2]],
  ["both truncated", loses(1, fewer, truncation), loses(2, fewer, truncation), [1, 2]],
  ["S2 had more, but truncated", loses(1, fewer), loses(2, more, truncation), [1, 2]],
  ["S2 took other data", loses(1, fewer), loses(2, more, snapshot, "0x100000003"), [1, 2]],
  ["S2 had another leader", loses(1, fewer), loses(2, more, snapshot, "0x100000002", 4), [1, 2]],
])("a loss of data is reported for the best server to restore from: %s", async (_, first, second, expected) => {
  const { findings } = await diagnoseFiles(
    withConfig(logs(first, second, oldLeader(3), oldLeader(4)), [1, 2, 3, 4, 5]),
  );
  expect(findings.flatMap(({ kind, sids }) => (kind === "overwritten" ? sids : []))).toEqual(expected);
});

const loss = finding("overwritten", { leader: 3, taken: "0x100000001", had: "0x100000005", isCut: false });
testWording(finding("other-epoch", { from: 2 }), ["S2 sent "], { count: 2 });
testWording({ ...loss, isCut: true }, ["S1 的事务日志已被截断"], { isCut: false });

test("of two servers with different numbers of znodes, the follower is named", async () => {
  const files = terminal(
    srvr("zk1", "follower", "Zxid: 0x500000002", "Node count: 9"),
    srvr("zk2", "leader", "Zxid: 0x500000002", "Node count: 7"),
  );
  expect(await listed("znodes-differ", files)).toMatchObject([{ sids: [1], nodes: 9, usual: 7 }]);
});

sampleEach([
  [2, [{ sids: [1], leader: 3, had: "0x300000005" }]],
  [3, []],
])("writes of epoch 3 are lost only to a leader that did not know that epoch: it had %i", async (epoch, expected) => {
  const files = withConfig(logs(loses(1, fewer), [], oldLeader(3, epoch)));
  expect(await listed("overwritten", files)).toMatchObject(expected);
});

testVariants(
  finding("overwritten", { taken: "0x3" }),
  { reusedEpoch: 2 },
  { abandoned: true },
  { heldBy: [1, 2] },
  { emptyVoters: [2] },
);
testVariants(finding("data-lost"), { abandoned: true });
