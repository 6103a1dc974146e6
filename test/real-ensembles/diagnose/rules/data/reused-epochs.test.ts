import { describe, expect, test } from "vitest";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import { threeServers } from "../../support/case-inputs.ts";
import { looks, starts, startsWith } from "../../support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { readSpecialLogs } from "../../support/special-logs.ts";
import { checkInvalid, diagnoseFiles, type Files } from "../../support/test-rule.ts";

async function listLosses(files: Files) {
  const { findings, explained } = await diagnoseFiles({ "zoo.cfg": threeServers, ...files });
  return [...findings, ...explained].filter(({ kind }) => kind === "overwritten");
}

slowTest("real servers that got an old backup overwrite the third", () =>
  checkInvalid("overwritten", {
    name: "recording",
    files: readSpecialLogs("epoch-twice"),
    finding: {
      severity: "error",
      sids: [3],
      leader: 2,
      had: "0x200000020",
      taken: "0x100000016",
      reusedEpoch: 2,
      dataAdvice: { action: "rebuild", source: 3 },
      evidence: ["zk3.log:269", "zk2.log:407", "zk3.log:359", "zk3.log:395"],
    },
  }),
);

describe("S3 led epoch 2, and comes back with its writes", () => {
  const backup = "0x100000016";
  const first = (sid: number) => startsWith(0, sid, { zxid: backup, epoch: 1, leader: 3 });
  /** S1 and S2 elect S2 while S3 is down. */
  const withoutS3 = (seconds: number, sid: number, zxid: string, epoch: number) =>
    startsWith(seconds, sid, { zxid, epoch, leader: 2 })
      .filter(([, text]) => !text.includes("n.sid:3"))
      .map(([at, text]): LogEntry => [at, text.replace("[[1, 2, 3]]", "[[1, 2]]")]);
  const returns = (seconds: number, sync: string, { leader = 2, elected = backup } = {}): LogEntry[] => [
    starts(seconds, 3),
    ...looks(seconds, 3, "0x200000020"),
    [seconds + 0.1, notificationEntry(0, leader, "LEADING")[1].replace("n.zxid:0x0", `n.zxid:${elected}`)],
    [seconds + 0.2, "FOLLOWING"],
    [seconds + 0.3, sync],
    [seconds + 0.5, "Peer state changed: following - broadcast"],
  ];
  const snapshot = "Getting a snapshot from leader 0x200000005";
  const restored = (sid: number) => withoutS3(100, sid, backup, 1);
  const logs = (others: (sid: number) => LogEntry[], ...third: LogEntry[]) => ({
    "zk1.log": logOf(1, ...first(1), ...others(1)),
    "zk2.log": logOf(2, ...first(2), ...others(2)),
    "zk3.log": logOf(3, ...first(3), ...third),
  });

  sampleEach([
    [snapshot, "rebuild"],
    ["Truncating log to get in sync with the leader 0x200000005", "restore"],
  ])("they are lost if S2 began epoch 2 again: %s", async (sync, action) => {
    expect(await listLosses(logs(restored, ...returns(200, sync)))).toMatchObject([
      { severity: "error", sids: [3], reusedEpoch: 2, dataAdvice: { action } },
    ]);
  });

  test("they are lost if later elections have hidden the backup's zxid", async () => {
    const elected = "0x300000009";
    const later = (sid: number) => [
      ...restored(sid),
      ...withoutS3(120, sid, "0x200000004", 2),
      ...withoutS3(140, sid, elected, 3),
    ];
    const files = logs(later, ...returns(200, "Getting a snapshot from leader 0x400000002", { elected }));
    expect(await listLosses(files)).toMatchObject([{ had: "0x200000020", taken: backup, reusedEpoch: 2 }]);
  });

  test("no loss is claimed if S2 began epoch 3, because the writes may never have been committed", async () => {
    const next = (sid: number) => withoutS3(100, sid, backup, 2);
    expect(await listLosses(logs(next, ...returns(200, "Getting a snapshot from leader 0x300000005")))).toEqual([]);
  });

  test("no loss is claimed if only the clock of S2 puts its epoch 1 after epoch 2", async () => {
    const had = "0x200000020";
    const files = {
      "zk2.log": logOf(2, ...withoutS3(3600, 2, "0x0", 0), ...withoutS3(3800, 2, had, 2)),
      "zk3.log": logOf(
        3,
        ...first(3),
        ...returns(9000, "Getting a snapshot from leader 0x300000905", { elected: had }),
      ),
    };
    expect(await listLosses(files)).toEqual([]);
  });

  test("no loss is claimed if S3 got the backup too, and has the writes of the second epoch 2", async () => {
    const joins = startsWith(150, 3, { zxid: backup, epoch: 1, leader: 2 });
    const files = logs(restored, ...joins, ...returns(200, "Getting a snapshot from leader 0x200000900"));
    expect(await listLosses(files)).toEqual([]);
  });

  test("no loss is claimed if S3 joins a leader other than the one in the logs", async () => {
    expect(await listLosses(logs(restored, ...returns(200, snapshot, { elected: "0x200000030" })))).toEqual([]);
  });

  test("no loss is claimed if the second epoch 2 is in the logs of another ensemble", async () => {
    const files = {
      "prod/zk2.log": logOf(2, ...first(2)),
      "prod/zk3.log": logOf(3, ...first(3), ...returns(200, snapshot)),
      "test/zk2.log": logOf(2, ...restored(2)),
    };
    expect(await listLosses(files)).toEqual([]);
  });

  test("no loss is claimed if a rebuild gave the writes up before S3 came back", async () => {
    const rebuilt = (sid: number) => [...restored(sid), ...withoutS3(150, sid, backup, 7)];
    expect(await listLosses(logs(rebuilt, ...returns(200, "Getting a snapshot from leader 0x800000001")))).toEqual([]);
  });

  test("a rebuild from the data of S3 ends the loss", async () => {
    const rebuild = (sid: number) => startsWith(900, sid, { zxid: "0x200000020", epoch: 7, leader: 3 });
    const files = logs((sid) => [...restored(sid), ...rebuild(sid)], ...returns(200, snapshot), ...rebuild(3));
    expect(await listLosses(files)).toMatchObject([{ severity: "note", past: true }]);
  });
});
