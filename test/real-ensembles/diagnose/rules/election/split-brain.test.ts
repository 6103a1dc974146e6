import { expect } from "vitest";
import { myidFiles, srvr, terminal } from "../../support/case-inputs.ts";
import { logs, withConfig } from "../../support/data-inputs.ts";
import { looks, starts } from "../../support/ensemble-logs.ts";
import { cfg, type LogEntry, notificationEntry } from "../../support/log-builder.ts";
import { works } from "../../support/long-logs.ts";
import { testInputs } from "../../support/near-misses.ts";

function joins(seconds: number, sid: number, leader: number, sync = "Getting a diff from the leader 0x0"): LogEntry[] {
  return [
    ...looks(seconds, sid, seconds > 100 ? "0x100000005" : "0x0"),
    notificationEntry(seconds + 0.1, leader, "LEADING"),
    [seconds + 0.2, "FOLLOWING"],
    [seconds + 0.3, sync],
    [seconds + 0.5, "Peer state changed: following - broadcast"],
  ];
}

function wins(seconds: number, sid: number, follower: number): LogEntry[] {
  return [
    ...looks(seconds, sid),
    [seconds + 0.1, "LEADING"],
    [seconds + 0.3, `Follower sid: ${follower} : info : zk${follower}:2888:3888:participant`],
    [
      seconds + 0.5,
      `Have quorum of supporters, sids: [[${follower}, ${sid}]]; starting up and setting last processed zxid: 0x100000000`,
    ],
    [seconds + 0.5, "Peer state changed: leading - broadcast"],
  ];
}

/** S2 leads S1 from the start, and S4 leads S3 from second 100. */
function split(later: (sid: number) => LogEntry[]) {
  // Sides that never mention each other would count as two ensembles.
  const terms = [
    joins(0, 1, 2).toSpliced(3, 0, notificationEntry(0, 3)),
    wins(0, 2, 1),
    [starts(99, 3), ...joins(100, 3, 4)],
    [starts(99, 4), ...wins(100, 4, 3)],
  ];
  return withConfig(
    logs(...terms.map((entries, index) => [...entries, works(300), ...later(index + 1)])),
    [1, 2, 3, 4],
  );
}

const snapshot = "Getting a snapshot from leader 0x100000002";
const ended = (leader: number, sids: number[]) => ({
  leaders: [2, 4],
  ended: expect.objectContaining({ leader, sids }),
});

testInputs("two-leaders", [
  ["both still lead", split(() => []), { leaders: [2, 4], ended: undefined, both: [] }],
  [
    "the older side joins the newer",
    split((sid) => (sid < 3 ? joins(300, sid, 4) : [works(400)])),
    { ...ended(2, [1, 2]), evidence: ["zk2.log:6", "zk4.log:7"] },
  ],
  ["the newer side joins the older", split((sid) => (sid > 2 ? joins(300, sid, 2) : [works(400)])), ended(4, [3, 4])],
  [
    "a side that only stops may still win",
    split((sid) => (sid < 3 ? looks(300, sid) : [works(400)])),
    ended(2, [1, 2, 3, 4]),
  ],
  [
    "both stop, and the older side has given up its data",
    split((sid) => [...(sid < 3 ? joins(300, sid, 4, snapshot) : []), ...looks(400, sid)]),
    ended(2, [1, 2]),
  ],
  [
    "both stop, and the newer side has given up its data",
    split((sid) => [...(sid > 2 ? joins(300, sid, 2, snapshot) : []), ...looks(400, sid)]),
    ended(4, [3, 4]),
  ],
  [
    "both stop, and each keeps its data",
    split((sid) => [...(sid < 3 ? joins(300, sid, 4) : []), ...looks(400, sid)]),
    ended(2, [1, 2, 3, 4]),
  ],
  [
    "one leader is not in the list",
    terminal(srvr("zk1", "leader"), srvr("other", "leader")),
    { leaders: [1], hosts: ["other"] },
  ],
  [
    "one leader has its own list",
    {
      ...myidFiles(1, 2, 3),
      "zk1/zoo.cfg": cfg([1, 2]),
      "status.txt": `${srvr("zk1", "leader")}\n${srvr("zk3", "leader")}`,
    },
    { lists: { files: ["zk1/zoo.cfg"], sids: [1], ports: false } },
  ],
]);
