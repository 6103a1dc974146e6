import { looks, starts } from "../../support/ensemble-logs.ts";
import { type LogEntry, notificationEntry } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";
import { ensembleOf } from "../../support/small-ensembles.ts";

const older = "0x100000005";
const newer = "0x100000009";
const vote = (seconds: number, from: number, state: string, leader: number, zxid: string): LogEntry => [
  seconds,
  notificationEntry(0, from, state, leader)[1].replace("n.zxid:0x0", `n.zxid:${zxid}`),
];
const truncation = `Truncating log to get in sync with the leader ${older}`;
const snapshot = "Getting a snapshot from leader 0x200000000";

function joins(seconds: number, sid: number, zxid: string, sync: string): LogEntry[] {
  return [
    starts(seconds, sid),
    ...looks(seconds, sid, zxid),
    vote(seconds + 0.1, 2, sid === 1 ? "LOOKING" : "LEADING", 2, older),
    [seconds + 0.3, "FOLLOWING"],
    [seconds + 0.4, sync],
    [seconds + 0.6, "Peer state changed: following - broadcast"],
  ];
}

/** S1 elects S2, which has the older data. S3 joins afterwards. */
function election(zxidOfS1: string, zxidOfS3: string, sync = truncation, earlierOfS1: LogEntry[] = []) {
  return ensembleOf({
    1: [
      ...earlierOfS1,
      ...joins(100, 1, zxidOfS1, zxidOfS1 === older ? `Getting a diff from the leader ${older}` : sync),
    ],
    2: [
      starts(100, 2),
      ...looks(100, 2, older),
      vote(100.1, 2, "LOOKING", 2, older),
      vote(100.1, 1, "LOOKING", 2, older),
      [100.3, "LEADING"],
      [100.5, "Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x200000000"],
    ],
    3: joins(130, 3, zxidOfS3, sync),
  });
}

testInputs("overwritten", [
  ["only a minority had the writes", election(older, newer)],
  [
    "the winner needed an empty voter",
    election("0x0", newer, snapshot),
    { sids: [3], had: newer, taken: older, emptyVoters: [1], heldBy: undefined },
  ],
  ["an empty voter, but nobody had more", election("0x0", older, snapshot)],
  ["an empty voter, but the writes are the winner's own", election("0x0", "0x200000003", snapshot)],
  ["a quorum had the writes", election(newer, newer), { sids: [1], heldBy: [1, 3] }, { sids: [3], heldBy: [1, 3] }],
  ["no truncation confirms the winner's zxid", election(newer, newer, snapshot)],
  [
    "the winner needed a restored backup",
    election(older, newer, truncation, [starts(0, 1), ...looks(0, 1, newer)]),
    { sids: [3], emptyVoters: undefined },
  ],
]);
