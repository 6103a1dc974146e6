import { followerEntries, leaderEntries, lostLeaderEntry, serverLog } from "../../support/case-inputs.ts";
import { type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

const shutsDown = (reason: string): LogEntry => [20, `Shutdown called. For the reason ${reason}`];
const quorumWaitTimedOut = shutsDown("Waiting for a quorum of followers, only synced with sids: [ [3] ]");
const lostFollowers = shutsDown("Not sufficient followers synced, only synced with sids: [ [3] ]");
const readTimeout = "java.net.SocketTimeoutException: Read timed out";
const bothLoseLeader = (...times: readonly number[]) => ({
  "zk1.log": logOf(1, ...times.map((seconds) => lostLeaderEntry(seconds))),
  "zk2.log": logOf(2, ...times.map((seconds) => lostLeaderEntry(seconds + 0.01))),
});
const visitsLeader = (...times: readonly number[]) =>
  serverLog(
    1,
    ...times.flatMap((seconds): LogEntry[] => [
      [seconds, "LOOKING"],
      notificationEntry(seconds + 0.1, 3, "LEADING"),
      [seconds + 0.2, "FOLLOWING"],
      [seconds + 0.3, "Getting a diff from the leader 0x200000004"],
      lostLeaderEntry(seconds + 1),
    ]),
  );
const joins: LogEntry = [1, "Follower sid: 2 : info : zk2:2888:3888:participant"];

testRule("cannot-follow", {
  valid: [{ name: "the follower connects to the leader", files: serverLog(1, ...followerEntries) }],
  invalid: [
    {
      name: "the leader refuses the connection of a follower",
      files: serverLog(1, [1, "FOLLOWING"], lostLeaderEntry(5, "java.net.ConnectException: Connection refused")),
      finding: { severity: "error", sids: [1], cause: "unreachable" },
    },
    {
      name: "the TLS handshake with the leader fails",
      files: serverLog(
        1,
        [1, "FOLLOWING"],
        lostLeaderEntry(5, "javax.net.ssl.SSLHandshakeException: PKIX path building failed"),
      ),
      finding: { severity: "error", sids: [1], cause: "tls" },
    },
  ],
});

testRule("cannot-commit", {
  valid: [{ name: "the leader has a quorum and may commit", files: serverLog(3, ...leaderEntries) }],
  invalid: [
    {
      name: "the leader logs that it is not allowed to commit",
      files: serverLog(3, ...leaderEntries, [
        1,
        "This leader is not the designated leader, it will be initialized with allowedToCommit = false",
      ]),
      finding: { severity: "error", sids: [3] },
    },
  ],
});

testRule("leader-lost", {
  valid: [
    {
      name: "the followers time out instead of being disconnected",
      files: serverLog(1, lostLeaderEntry(0, readTimeout), lostLeaderEntry(420, readTimeout)),
    },
  ],
  invalid: [
    {
      name: "the followers are disconnected together, twice",
      files: bothLoseLeader(0, 420),
      finding: { severity: "warning", sids: [1, 2], times: 2, together: true },
    },
    {
      name: "two leaders go away in turn, so neither is named",
      files: serverLog(
        1,
        ...[2, 2, 3].flatMap((leader, at): LogEntry[] => [
          [at * 600, `Connection broken for id ${leader}, my id = 1`],
          lostLeaderEntry(at * 600 + 0.1),
        ]),
      ),
      finding: { severity: "warning", leader: null, times: 3 },
    },
  ],
});

testRule("never-synchronised", {
  valid: [
    {
      name: "the leader had a quorum before it lost its followers",
      files: serverLog(3, ...leaderEntries, lostFollowers),
    },
  ],
  invalid: [
    {
      name: "no follower synchronizes with a new leader",
      files: serverLog(3, [0, "LEADING"], quorumWaitTimedOut),
      finding: { severity: "error", synced: [3], need: 2 },
    },
  ],
});

testRule("quorum-lost", {
  valid: [{ name: "the leader never had a quorum", files: serverLog(3, [0, "LEADING"], quorumWaitTimedOut) }],
  invalid: [
    {
      name: "the leader loses its followers",
      files: serverLog(3, ...leaderEntries, lostFollowers),
      finding: { severity: "warning", sids: [3], synced: [3], need: 2 },
    },
  ],
});

/** S1 follows each of these leaders in turn, and times out. */
function timesOutUnder(...leaders: readonly number[]) {
  const terms = leaders.flatMap((leader, at): LogEntry[] => {
    const seconds = at * 600;
    return [
      [seconds, "LOOKING"],
      notificationEntry(seconds + 0.5, leader, "LEADING"),
      [seconds + 1, "FOLLOWING"],
      [seconds + 1.5, "Peer state changed: following - broadcast"],
      lostLeaderEntry(seconds + 599, readTimeout),
    ];
  });
  return serverLog(1, ...terms);
}

testRule("leader-silent", {
  valid: [{ name: "the leader closes the connection", files: serverLog(1, lostLeaderEntry(0)) }],
  invalid: [
    {
      name: "a read from the leader times out",
      files: serverLog(1, lostLeaderEntry(0, readTimeout)),
      finding: { severity: "warning", sids: [1] },
    },
    {
      name: "all timeouts are under one leader",
      files: timesOutUnder(3, 3),
      finding: { severity: "warning", leader: 3, count: 2 },
    },
    {
      name: "the timeouts are under two leaders, so neither is named",
      files: timesOutUnder(2, 3, 3),
      finding: { severity: "warning", leader: null, count: 3 },
    },
  ],
});

testRule("follower-silent", {
  valid: [{ name: "the follower stays connected", files: serverLog(3, ...leaderEntries, joins) }],
  invalid: [
    {
      name: "a read from a follower times out",
      files: serverLog(3, ...leaderEntries, joins, [
        30,
        "Unexpected exception causing shutdown while sock still open",
        readTimeout,
      ]),
      finding: { severity: "warning", sids: [3], ended: false },
    },
  ],
});

testRule("follower-returns", {
  valid: [{ name: "a follower joins the leader twice", files: visitsLeader(0, 20) }],
  invalid: [
    {
      name: "a follower joins and leaves the leader again and again",
      files: visitsLeader(0, 20, 40, 60),
      finding: { severity: "error", sids: [3], follower: 1 },
    },
  ],
});
