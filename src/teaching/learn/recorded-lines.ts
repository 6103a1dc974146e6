const lateStart = "20:58:26,451 [myid:3] ... New election. My id = 3, proposed zxid=0x100000006";

/** What real ZooKeeper 3.8.0 servers wrote. "..." stands for omitted text, and an indented line continues the one above. */
export const recordedLines = {
  electionBegins: [
    "09:54:14,080 [myid:4] ... LOOKING",
    "09:54:14,084 [myid:4] ... New election. My id = 4, proposed zxid=0x100000007",
  ],
  voteArrives: [
    "09:54:14,088 [myid:4] ... Notification: my state:LOOKING;",
    "    n.sid:2, n.state:LOOKING,",
    "    n.leader:2, n.round:0x1,",
    "    n.peerEpoch:0x1, n.zxid:0x100000008, ...",
  ],
  electionEnds: [
    "09:54:14,316 [myid:4] ... FOLLOWING",
    "09:54:14,347 [myid:4] ... FOLLOWING - LEADER ELECTION TOOK - 262 MS",
    "09:54:14,496 [myid:4] ... Getting a diff from the leader 0x100000008",
  ],
  worseVoteArrives: [
    lateStart,
    "20:58:26,484 [myid:3] ... Notification: my state:LOOKING;",
    "    n.sid:1, n.state:LOOKING,",
    "    n.leader:2, n.round:0x2,",
    "    n.peerEpoch:0x1, n.zxid:0x100000004, ...",
  ],
  leaderReplies: [
    lateStart,
    "20:58:26,501 [myid:3] ... Notification: my state:LOOKING;",
    "    n.sid:2, n.state:LEADING,",
    "    n.leader:2, n.round:0x2,",
    "    n.peerEpoch:0x2, n.zxid:0x100000004, ...",
  ],
  srvr: ["$ echo srvr | nc zk3 2181", "...", "Zxid: 0x100000007", "Mode: leader", "..."],
};
