import { expect, test } from "vitest";
import { slowTest } from "../../../../support/tiers.ts";
import { cfg, findingsOf, type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

// Tests data that is lost in a restart, and logs that are given twice.

const threeServerConfig = { "zoo.cfg": cfg([1, 2, 3]) };
const start = (at: number, sid: number): LogEntry => [at, `Starting quorum peer, myid=${sid}`];
const newElectionLine = (at: number, sid: number, zxid: string): LogEntry => [
  at,
  `New election. My id = ${sid}, proposed zxid=0x${zxid}`,
];
const sync = (at: number, zxid: string): LogEntry => [at, `Getting a snapshot from leader 0x${zxid}`];

/** Returns the log of a server whose zxid is `had` before a restart and `now` after it. */
const buildRestartLog = (sid: number, had: string, now: string, ...more: LogEntry[]) =>
  logOf(
    sid,
    start(0, sid),
    newElectionLine(1, sid, had),
    start(10, sid),
    newElectionLine(11, sid, now),
    [12, "FOLLOWING"],
    ...more,
  );

test("servers that restart without their data are reported first, with the server that still has it", async () => {
  const { findings } = await diagnoseTexts({
    ...threeServerConfig,
    "zk1.log": buildRestartLog(1, "100000003", "0"),
    "zk2.log": buildRestartLog(2, "100000003", "0"),
    "zk3.log": logOf(
      3,
      newElectionLine(11, 3, "200000003"),
      notificationEntry(12, 2, "LEADING"),
      [12, "FOLLOWING"],
      [
        12.1,
        "Exception when following the leader",
        "java.io.IOException: Leaders epoch, 1 is less than accepted epoch, 2",
      ],
    ),
  });
  const lost = (sid: number) => ({ sid, had: "0x100000003", now: "0x0" });
  expect(findings).toMatchObject([
    {
      kind: "data-lost",
      severity: "error",
      sids: [1, 2],
      lost: [lost(1), lost(2)],
      holder: { sid: 3, zxid: "0x200000003" },
      evidence: [{ line: 2 }, { line: 4 }, { line: 2 }, { line: 4 }],
    },
    { kind: "cannot-follow", sids: [3], leader: 2, cause: "leader-older", newer: true },
  ]);
});

test.each([
  [3, ["100000009", "100000005", "100000007"]],
  [4, ["100000005", "100000009", "100000007"]],
  [5, ["100000005", "100000007", "100000009"]],
])("the server that still has the data is the one with the newest copy: S%i of %j", async (sid, zxids) => {
  const others = zxids.map((zxid, at) => [`zk${at + 3}.log`, logOf(at + 3, newElectionLine(11, at + 3, zxid))]);
  const { findings } = await diagnoseTexts({
    "zoo.cfg": cfg([1, 2, 3, 4, 5]),
    "zk1.log": buildRestartLog(1, "100000003", "0"),
    ...Object.fromEntries(others),
  });
  expect(findings.find(({ kind }) => kind === "data-lost")).toMatchObject({ holder: { sid, zxid: "0x100000009" } });
});

test("the votes for the leader show whether a follower has newer data", async () => {
  const said = "java.io.IOException: Leaders epoch, 1 is less than accepted epoch, 2";
  const follows = (zxid: string) =>
    logOf(
      3,
      newElectionLine(0, 3, zxid),
      notificationEntry(1, 2, "LEADING"),
      [2, "FOLLOWING"],
      [3, "Exception when following the leader", said],
    );
  expect((await diagnoseTexts({ ...threeServerConfig, "zk3.log": follows("200000003") })).findings).toMatchObject([
    { newer: true },
  ]);
  expect((await diagnoseTexts({ ...threeServerConfig, "zk3.log": follows("0") })).findings).toMatchObject([
    { newer: false },
  ]);
});

test("one server's lost data is an error only if its leader lacks the data too", async () => {
  const alone = buildRestartLog(1, "100000003", "0");
  expect(await findingsOf({ ...threeServerConfig, "zk1.log": alone })).toEqual([
    "warning data-lost [1] zk1.log:2 zk1.log:4",
  ]);
  expect(
    await findingsOf({ ...threeServerConfig, "zk1.log": buildRestartLog(1, "100000003", "0", sync(13, "100000003")) }),
  ).toEqual([]);
  expect(
    await findingsOf({ ...threeServerConfig, "zk1.log": buildRestartLog(1, "200000003", "0", sync(13, "100000003")) }),
  ).toEqual(["error data-lost [1] zk1.log:2 zk1.log:4"]);
});

test("rolled logs are compared for lost data, but the logs of different ensembles are not", async () => {
  const before = logOf(1, start(0, 1), newElectionLine(1, 1, "100000003"));
  const after = logOf(1, start(10, 1), newElectionLine(11, 1, "0"), [12, "FOLLOWING"]);
  const kinds = async (one: string, other: string) =>
    (await diagnoseTexts({ ...threeServerConfig, [one]: before, [other]: after })).findings.map(({ kind }) => kind);
  expect(await kinds("prod1-zk1.log", "prod2-zk1.log")).not.toContain("data-lost");
  expect(await kinds("zk-1-1.log", "zk-2-1.log")).not.toContain("data-lost");
  expect(await kinds("zk1.log.1", "zk1.log")).toContain("data-lost");
  expect(await kinds("zk-1.2026-11-22.log", "zk-1.2026-11-23.log")).toContain("data-lost");
});

slowTest("neither a truncation by the leader nor an epoch without transactions is lost data", async () => {
  const truncated = logOf(
    1,
    start(0, 1),
    newElectionLine(1, 1, "100000005"),
    [2, "Truncating log to get in sync with the leader 0x100000003"],
    start(10, 1),
    newElectionLine(11, 1, "100000003"),
  );
  expect(await findingsOf({ ...threeServerConfig, "zk1.log": truncated })).toEqual([]);
  expect(await findingsOf({ ...threeServerConfig, "zk1.log": buildRestartLog(1, "100000000", "0") })).toEqual([]);
});

slowTest("a copy of a log is a note, not another server", async () => {
  const lines: LogEntry[] = [
    start(0, 2),
    [0.1, "LOOKING"],
    newElectionLine(0.1, 2, "0"),
    notificationEntry(1, 1),
    notificationEntry(2, 3),
    [9, "FOLLOWING"],
  ];
  const whole = logOf(2, ...lines);
  const copy = await diagnoseTexts({ ...threeServerConfig, "zk.log": whole, "copy-of-zk.log": whole });
  expect(copy.findings).toMatchObject([
    { kind: "log-copy", severity: "note", sids: [2], files: [{ file: "copy-of-zk.log", of: "zk.log" }] },
  ]);
  // A copy that lacks the first lines is recognised from its remaining lines.
  const tail = logOf(2, ...lines.slice(1));
  expect(await findingsOf({ ...threeServerConfig, "tail.log": tail, "zk.log": whole })).toEqual([
    "note log-copy [2] tail.log:1",
  ]);
});

test("failures in a copy of a log are counted once", async () => {
  const log = logOf(1, start(0, 1), [5, "Command mntr is not executed because it is not in the whitelist."]);
  const { findings } = await diagnoseTexts({ "a.log": log, "b.log": log });
  expect(findings).toMatchObject([{ kind: "command-blocked", count: 1 }, { kind: "log-copy" }]);
});

test("data that an empty leader overwrites is reported", async () => {
  const led = (zxid: string): LogEntry => [
    2,
    `Notification: my state:LOOKING; n.sid:3, n.state:LEADING, n.leader:3, n.round:0x1, n.peerEpoch:0x0, n.zxid:${zxid}, message format version:0x2, n.config version:0x0`,
  ];
  const joining = (held: string, zxid: string, given = "0x100000000") =>
    diagnoseTexts({
      "zk1.log": logOf(
        1,
        [0, "Starting quorum peer, myid=1"],
        [1, `New election. My id = 1, proposed zxid=${held}`],
        led(zxid),
        [3, "FOLLOWING"],
        [4, `Getting a snapshot from leader ${given}`],
      ),
    });
  expect((await joining("0x5", "0x0")).findings).toMatchObject([
    { kind: "overwritten", sids: [1], had: "0x5", leader: 3 },
  ]);
  expect((await joining("0x0", "0x0")).findings).toEqual([]);
  expect((await joining("0x5", "0x7")).findings).toEqual([]);
  // The server's data is from the leader's own epoch, so it has followed this leader before.
  expect((await joining("0x100000005", "0x0")).findings).toEqual([]);
  // The snapshot is from a later epoch, so the other servers elected an empty leader without this server.
  expect((await joining("0x100000005", "0x0", "0x300000000")).findings).toMatchObject([
    { kind: "overwritten", had: "0x100000005", leader: 3 },
  ]);
});
