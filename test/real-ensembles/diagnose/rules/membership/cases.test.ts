import { leaderEntries, looking, repeatedRefusals, serverLog, threeServers } from "../../support/case-inputs.ts";
import { cfg, type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

const thirdConfig = (text: string) => ({ "a/zoo.cfg": threeServers, "b/zoo.cfg": threeServers, "c/zoo.cfg": text });
const joins = (sid: number, role = "participant"): LogEntry => [
  0.2,
  `Follower sid: ${sid} : info : zk${sid}:2888:3888:${role};0.0.0.0:2181`,
];
const serves = (sid: number, state: string) =>
  logOf(sid, [0.1, state], [0.6, `Peer state changed: ${state.toLowerCase()} - broadcast`]);

/** Server 1 leads servers 2 and 3, and logs `line` about server 4, which is in `state`. */
const withFourth = (state: string, line: LogEntry) => ({
  "zk1.log": logOf(
    1,
    [0, "LEADING"],
    joins(2),
    joins(3),
    line,
    [0.4, "Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x200000000"],
    [0.5, "Peer state changed: leading - broadcast"],
  ),
  "zk2.log": serves(2, "FOLLOWING"),
  "zk3.log": serves(3, "FOLLOWING"),
  "zk4.log": serves(4, state),
});

const restarted = {
  "zk1/zoo.cfg": threeServers,
  "zk2/zoo.cfg": threeServers,
  "zk1.log": logOf(1, [0, "Starting quorum peer"], looking, notificationEntry(2, 1), ...repeatedRefusals(4)),
};
const callsRemovedServers = serverLog(1, looking, ...repeatedRefusals(4, 5));

testRule("members-differ", {
  valid: [{ name: "the server lines are only in another order", files: thirdConfig(cfg([3, 2, 1])) }],
  invalid: [
    {
      name: "one configuration lacks a server",
      files: thirdConfig(cfg([1, 2])),
      finding: { severity: "error", ids: [3], how: "missing", files: ["c/zoo.cfg"] },
      explains: ["tiny-ensemble"],
    },
  ],
});

testRule("reconfig-refused", {
  valid: [
    {
      name: "the leader accepts a reconfiguration",
      files: serverLog(3, ...leaderEntries, [1, "Incremental reconfig"]),
    },
  ],
  invalid: [
    {
      name: "a reconfiguration would leave too few servers",
      files: serverLog(3, ...leaderEntries, [
        1,
        "Reconfig failed - new configuration must include at least 2 followers",
      ]),
      finding: { severity: "warning", sids: [3], why: "few" },
    },
  ],
});

testRule("members-disagree", {
  valid: [{ name: "the unknown id is a protocol version", files: serverLog(1, [0, "Invalid server id: -65536"]) }],
  invalid: [
    {
      name: "a server does not know the id of a peer",
      files: serverLog(1, [0, "Invalid server id: 4 "]),
      finding: { severity: "error", sids: [1], stranger: 4 },
    },
  ],
});

testRule("no-vote", {
  valid: [{ name: "the follower is in the configuration of the leader", files: withFourth("FOLLOWING", joins(4)) }],
  invalid: [
    {
      name: "the follower is not in the configuration of the leader",
      files: withFourth("FOLLOWING", [0.3, "Follower sid: 4 not in the current config 0"]),
      finding: { severity: "warning", sids: [4], leader: 1, isStatic: true },
    },
  ],
});

testRule("observer-counted", {
  valid: [
    { name: "the leader lists the observer as an observer", files: withFourth("OBSERVING", joins(4, "observer")) },
  ],
  invalid: [
    {
      name: "the leader lists the observer as a participant",
      files: withFourth("OBSERVING", joins(4)),
      finding: { severity: "error", sids: [4], leader: 1 },
    },
  ],
});

testRule("old-list", {
  valid: [
    {
      name: "the unlisted server is running",
      files: serverLog(1, looking, notificationEntry(2, 4), ...repeatedRefusals(4)),
    },
    { name: "the called servers are in the configuration", files: serverLog(1, looking, ...repeatedRefusals(2, 3)) },
  ],
  invalid: [
    {
      name: "a server was not restarted after servers were removed",
      files: callsRemovedServers,
      finding: { severity: "error", how: "unread", sids: [1], strangers: [4, 5], isLed: false },
      explains: ["no-quorum", "unreachable"],
    },
    {
      name: "two servers were not restarted",
      files: { ...callsRemovedServers, "zk2.log": logOf(2, looking, ...repeatedRefusals(4, 5)) },
      finding: { severity: "error", sids: [1, 2] },
      explains: ["no-quorum", "one-way", "unreachable"],
    },
    {
      name: "a restarted server received the old list from its peers",
      files: restarted,
      finding: { severity: "error", how: "handed-on", strangers: [4] },
      explains: ["no-quorum", "unreachable"],
    },
    {
      name: "the old list is in a dynamic configuration",
      files: { ...restarted, "zk1/zoo.cfg": cfg([1, 2, 3], "reconfigEnabled=true") },
      finding: { severity: "error", how: "dynamic" },
      explains: ["no-quorum", "unreachable"],
    },
  ],
});

testRule("voter-left", {
  valid: [{ name: "the leader keeps its voters", files: serverLog(3, ...leaderEntries) }],
  invalid: [
    {
      name: "the leader steps down because a server changed its vote",
      files: serverLog(3, [0, "LEADING"], [1, "Quit leading due to voter changed mind."]),
      finding: { severity: "warning", sids: [3] },
    },
  ],
});
