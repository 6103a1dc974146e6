import {
  looking,
  lostLeaderEntry,
  serverLog,
  srvr,
  stillLooking,
  terminal,
  threeServers,
} from "../../support/case-inputs.ts";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

/** Returns logs in which server 3 wins an election at each of these times, and servers 1 and 2 lose it before the next. */
function electionsAt(...times: readonly number[]) {
  const logOfServer = (sid: number) =>
    logOf(
      sid,
      ...times.flatMap((seconds, index): LogEntry[] => [
        ...(index > 0 && sid !== 3 ? [lostLeaderEntry(seconds - 0.1)] : []),
        [seconds, "LOOKING"],
        [seconds, `New election. My id = ${sid}, proposed zxid=0x0`],
        [seconds + 0.3, sid === 3 ? "LEADING" : "FOLLOWING"],
        [seconds + 0.5, `Peer state changed: ${sid === 3 ? "leading" : "following"} - broadcast`],
      ]),
    );
  return { "zoo.cfg": threeServers, "zk1.log": logOfServer(1), "zk2.log": logOfServer(2), "zk3.log": logOfServer(3) };
}

const minutes = [0, 1, 2, 3, 4, 5, 6, 7].map((minute) => minute * 60);
const otherFollows = { "zk2.log": logOf(2, looking, [1, "FOLLOWING"]) };
const callsBoth: LogEntry[] = [looking, refusedEntry(1, 2), refusedEntry(1, 3)];

testRule("two-leaders", {
  valid: [
    {
      name: "the same host answers twice as the leader",
      files: terminal(srvr("zk1", "leader"), srvr("zk1", "leader")),
    },
    {
      name: "one server answers as the leader in two files",
      files: {
        "zk1/before.txt": "Zookeeper version: 3.8.4\nZxid: 0x100000005\nMode: leader\n",
        "zk1/after.txt": "Zookeeper version: 3.8.4\nZxid: 0x100000009\nMode: leader\n",
      },
    },
  ],
  invalid: [
    {
      name: "two hosts each report that they are the leader",
      files: terminal(srvr("zk1", "leader"), srvr("zk2", "leader")),
      finding: { severity: "error", leaders: [1, 2] },
    },
  ],
});

testRule("no-quorum", {
  valid: [
    {
      name: "the peers come up and the server follows",
      files: serverLog(1, ...callsBoth, notificationEntry(3, 3, "LEADING"), [4, "FOLLOWING"]),
    },
  ],
  invalid: [
    {
      name: "both peers refuse connections",
      files: serverLog(1, ...callsBoth, stillLooking),
      finding: {
        severity: "error",
        looking: [1],
        missing: [
          { sid: 2, why: "refused" },
          { sid: 3, why: "refused" },
        ],
        support: { have: 1, need: 2, of: 3 },
      },
    },
  ],
});

testRule("repeated-elections", {
  valid: [{ name: "the elections are an hour apart", files: electionsAt(...minutes.map((seconds) => seconds * 60)) }],
  invalid: [
    {
      name: "there is an election every minute",
      files: electionsAt(...minutes),
      finding: { severity: "warning", sids: [1, 2, 3], elections: 8 },
    },
  ],
});

testRule("left-out", {
  valid: [
    {
      name: "the late server joins the leader",
      files: { ...serverLog(1, [60, "LOOKING"], notificationEntry(60, 1), [61, "FOLLOWING"]), ...otherFollows },
    },
  ],
  invalid: [
    {
      name: "one server keeps LOOKING while another follows a leader",
      files: {
        ...serverLog(1, [60, "LOOKING"], notificationEntry(60, 1), [90, "Notification time out: 25600 ms"]),
        ...otherFollows,
      },
      finding: { severity: "error", sids: [1], ms: 30_000 },
    },
  ],
});
