import { looking, serverLog } from "../../support/case-inputs.ts";
import { looks, losesLeader } from "../../support/ensemble-logs.ts";
import { type LogEntry, notificationEntry } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";

const losses = (...times: number[]) => times.map((seconds) => losesLeader(seconds));
const failure = "Timeout while waiting for epoch from quorum";
const waitsInVain = (sid: number): LogEntry[] => [
  ...looks(0, sid),
  [1, "LEADING"],
  [21, "Unexpected exception", `java.lang.InterruptedException: ${failure}`],
];

testInputs("never-synchronised", [
  [
    "no follower connects",
    serverLog(3, ...waitsInVain(3)),
    { sids: [3], need: 2, deaf: [], late: [], deserted: undefined },
  ],
]);

const joining: LogEntry[] = [looking, notificationEntry(0, 3, "LEADING"), [1, "FOLLOWING"]];
testInputs("cannot-follow", [
  ["one closed connection is normal", serverLog(1, ...joining, ...losses(5))],
  [
    "one timeout is not",
    serverLog(1, ...joining, losesLeader(30, "java.net.SocketTimeoutException: Read timed out")),
    { cause: "read-timeout", leader: 3, address: "", refused: undefined },
  ],
]);
