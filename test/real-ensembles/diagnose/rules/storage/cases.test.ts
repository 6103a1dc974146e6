import {
  followerEntries,
  looking,
  serverLog,
  srvr,
  startEntry,
  stillLooking,
  terminal,
  threeServers,
} from "../../support/case-inputs.ts";
import { logOf } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

const epochs = (current: number, accepted: number) => ({
  "data/version-2/currentEpoch": `${current}\n`,
  "data/version-2/acceptedEpoch": `${accepted}\n`,
  "data/myid": "3\n",
});
const df = (row: string) =>
  terminal("[root@zk2 ~]# df -h", row, "[root@zk2 ~]# jps", "2311 QuorumPeerMain", "2398 Jps");
const snapshots = (ms: number) => serverLog(1, looking, [1, `Snapshot taken in ${ms} ms`], [2, "FOLLOWING"]);
const proposes = (zxid: string) => ({
  "zoo.cfg": threeServers,
  ...Object.fromEntries(
    [1, 2, 3].map((sid) => [
      `zk${sid}.log`,
      logOf(
        sid,
        startEntry(0, sid),
        looking,
        [0.1, `New election. My id = ${sid}, proposed zxid=${zxid}`],
        stillLooking,
      ),
    ]),
  ),
});

testRule("database", {
  valid: [{ name: "the accepted epoch is ahead of the current epoch", files: epochs(4, 5) }],
  invalid: [
    {
      name: "the current epoch is ahead of the accepted epoch",
      files: epochs(5, 4),
      finding: { severity: "error", sids: [3], problem: "accepted-epoch" },
    },
  ],
});

testRule("disk-failed", {
  valid: [
    {
      name: "a user may not read a file at the terminal",
      files: terminal(
        "$ cat /data/version-2/currentEpoch",
        "cat: /data/version-2/currentEpoch: Permission denied",
        srvr("zk1", "leader"),
      ),
    },
  ],
  invalid: [
    {
      name: "the container's start script tries to write to a read-only file system",
      files: { "pod.log": "/docker-entrypoint.sh: line 15: /conf/zoo.cfg: Read-only file system\n" },
      finding: { severity: "error", full: false, problem: "sealed" },
    },
    {
      name: "the disk fills up while the server runs",
      files: serverLog(1, ...followerEntries, [
        9,
        "Severe unrecoverable error, from thread : SyncThread:1",
        "java.io.IOException: No space left on device",
      ]),
      finding: { severity: "error", sids: [1], full: true },
    },
  ],
});

testRule("slow-disk", {
  valid: [{ name: "a snapshot is written quickly", files: snapshots(95) }],
  invalid: [
    {
      name: "fsync takes seconds",
      files: serverLog(1, ...followerEntries, [
        9,
        "fsync-ing the write ahead log in SyncThread:1 took 5122ms which will adversely effect operation latency.",
      ]),
      finding: { severity: "warning", sids: [1], longestMs: 5122 },
    },
  ],
});

testRule("disk-full", {
  valid: [
    { name: "the disk has space left", files: df("/dev/vda1  40G  38G  2G  95% /") },
    { name: "the full file system is a mounted image", files: df("/dev/loop0  56M  56M  0  100% /snap/core18/2128") },
  ],
  invalid: [
    {
      name: "the root file system is full",
      files: df("/dev/vda1  40G  40G  20K  100% /"),
      finding: { severity: "error", sids: [2], mounts: ["/"] },
    },
  ],
});

testRule("no-database", {
  valid: [{ name: "the servers have an empty database", files: proposes("0x0") }],
  invalid: [
    {
      name: "the servers log the zxid 0xffffffffffffffff, which means that they have no database",
      files: proposes("0xffffffffffffffff"),
      finding: { severity: "error", sids: [1, 2, 3] },
      explains: ["no-quorum"],
    },
  ],
});

testRule("standstill", {
  valid: [{ name: "a snapshot takes a fraction of a second", files: snapshots(95) }],
  invalid: [
    {
      name: "a snapshot takes minutes",
      files: snapshots(95_000),
      finding: { severity: "warning", sids: [1], ms: 95_000 },
    },
  ],
});
