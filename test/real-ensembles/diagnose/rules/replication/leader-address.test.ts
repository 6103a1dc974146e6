import { serverLog, stillLooking, terminal } from "../../support/case-inputs.ts";
import { type LogEntry, notificationEntry } from "../../support/log-builder.ts";
import { works } from "../../support/long-logs.ts";
import { testInputs } from "../../support/near-misses.ts";
import { ensembleOf } from "../../support/small-ensembles.ts";

const tries = (seconds: number, exception = "java.net.ConnectException: Connection refused"): LogEntry => [
  seconds,
  "Unexpected exception, tries=1, remaining init limit=9000, connecting to zk3/10.0.0.3:2888",
  exception,
];
const follower = (...attempts: LogEntry[]): LogEntry[] => [
  [10, "LOOKING"],
  notificationEntry(10, 3, "LEADING"),
  [11, "FOLLOWING"],
  ...attempts,
];
const isRefused = follower(tries(12), tries(16));
const withLeader = (...entries: LogEntry[]) => ensembleOf({ 1: isRefused, 3: entries });
const listens = (address: string): LogEntry => [10, `My election bind port: ${address}:3888`];
const hostsFile = (host: string) => ({
  ...serverLog(1, ...isRefused),
  ...terminal(`[root@${host} ~]# cat /etc/hosts`, "10.0.0.2 zk2", "10.9.9.3 zk3"),
});
const elsewhere = { name: "zk3", address: "10.9.9.3" };
const timeout = "java.net.SocketTimeoutException: connect timed out";

testInputs("cannot-follow", [
  ["one refusal", serverLog(1, ...follower(tries(12)))],
  [
    "the leader has no log",
    serverLog(1, ...isRefused),
    {
      leader: 3,
      address: "zk3/10.0.0.3:2888",
      refused: "unknown",
      wildcard: false,
      observes: false,
      newer: false,
      repeats: undefined,
    },
  ],
  [
    "timeouts are no refusals",
    serverLog(1, ...follower(tries(12, timeout), tries(16, timeout))),
    { refused: undefined },
  ],
  ["the leader led meanwhile", withLeader([10, "LEADING"], works(20)), { refused: "leading" }],
  ["the leader had only just begun", withLeader([15, "LEADING"], works(20)), { refused: "unknown" }],
  ["the leader's log ends before", withLeader([9, "LEADING"], works(10)), { refused: "unknown" }],
  ["the leader was looking", withLeader([12, "LOOKING"], stillLooking), { refused: "not-leading" }],
  ["the leader began to look later", withLeader([14, "LOOKING"], stillLooking), { refused: "unknown" }],
  ["the leader was looking when its log ends", withLeader([11, "LOOKING"]), { refused: "unknown" }],
  ["the leader has another address", withLeader(listens("zk3/10.9.9.3")), { elsewhere, refused: undefined }],
  ["the leader has this address", withLeader(listens("zk3/10.0.0.3")), { elsewhere: undefined }],
  ["the leader listens on loopback", withLeader(listens("zk3/127.0.1.1")), { elsewhere: undefined }],
  ["another name has another address", withLeader(listens("other/10.9.9.3")), { elsewhere: undefined }],
  ["a peer's /etc/hosts has another address", hostsFile("zk2"), { elsewhere }],
  ["the follower's own /etc/hosts does not count", hostsFile("zk1"), { elsewhere: undefined }],
  [
    "the leader's epoch is older",
    serverLog(1, [0, "Proposed leader epoch 0x100000000 is less than our accepted epoch 0x2"]),
    { cause: "leader-older", newer: false, wildcard: false, observes: false },
  ],
]);
