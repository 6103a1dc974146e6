import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { createStyle } from "../../../../src/library/style.ts";
import type { Situation } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { unknownSituation } from "../../../../src/real-ensembles/diagnose/report/check-fix.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { formatDiagnosis } from "../../../../src/real-ensembles/diagnose/report/format.ts";
import { run, runIn } from "../../../cli/fake-io.ts";
import { sample } from "../../../support/tiers.ts";
import { readLogs } from "../../logs/support/all-recordings.ts";
import { disks, en, writesOf } from "../support/data-inputs.ts";
import { startsWith } from "../support/ensemble-logs.ts";
import { cfg, logOf } from "../support/log-builder.ts";
import { diagnoseRecording } from "../support/repair-recordings.ts";
import { samples } from "../support/samples.ts";
import { readSpecialLogs } from "../support/special-logs.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

async function print(files: Files, language: "en" | "zh-CN" = "en"): Promise<string> {
  return formatDiagnosis(await diagnoseFiles(files), "markdown", () => createStyle({ language }));
}

function editLogs(name: string, edit: (log: string) => string): Files {
  return Object.fromEntries(Object.entries(readSpecialLogs(name)).map(([file, log]) => [file, edit(log)]));
}

const warning = "If a server was wiped, replaced or restored, stop it until the others have a leader.";
const outage = readSpecialLogs("older-copy");

describe("the warning about a wiped server", () => {
  const withoutMyid = (sid: number) =>
    logOf(sid, [0, "Caused by: java.language.IllegalArgumentException: myid file is missing"]);
  const unlisted = logOf(4, [
    0,
    "Unexpected exception, exiting abnormally",
    "java.language.RuntimeException: My id 4 not in the peer list",
  ]);

  test("stands before the start, and points to the comparison of the data", async () => {
    expect(await print(outage)).toContain(`Fix: ${warning} Start S1 and S2.\n`);
    expect(await print(outage)).toMatch(/Deleted data files count as wiped.*zk-elect explain/);
    expect(await print(outage, "zh-CN")).toMatch(/被清空、更换或从备份恢复过.*启动 S1、S2。\n.*zk-elect explain/);
  });

  test("is given if the input has only data directories", async () => {
    const withHole = writesOf(1, 9).toSpliced(3, 1);
    const [, afterWarning] = (await print(disks([7], [9], [5], [5], [withHole]))).split(warning);
    expect(afterWarning).toContain("start only the other servers");
  });

  test("is given if only a note starts a voter", async () => {
    const { out } = await runIn(join(import.meta.dirname, "../../../../fixtures/special-logs"), [
      "diagnose",
      "promoted-in-turn",
    ]);
    expect(out.replace(/\s+/g, " ")).toContain(`${warning} Start S1`);
  });

  test("is given for each ensemble", async () => {
    const diagnosis = await diagnoseFiles(outage);
    const ensembles = ["prod", "test"].map((name) => ({ ...diagnosis, name, files: [] }));
    const report = formatDiagnosis({ ...diagnosis, ensembles }, "markdown", () => createStyle({ language: "en" }));
    expect(report.split(warning)).toHaveLength(3);
  });

  test("is given once if several fixes start servers", async () => {
    const report = await print({ "zk1.log": withoutMyid(1), "zk4.log": unlisted });
    expect(report).toMatch(/start S1/);
    expect(report).toMatch(/Start S4/);
    expect(report.split(warning)).toHaveLength(2);
  });

  test.each([
    ["a leader is seen", { "zk1.log": withoutMyid(1), "zk2/srvr.txt": "Zookeeper version: 3.8.0\nMode: leader\n" }],
    ["the fix first saves and compares the disks", disks([7], [9], [12, "epoch"], [5], [5])],
    ["there is a start order", readSpecialLogs("empty-voter")],
    ["the input has only configurations", { "zoo.cfg": cfg([1, 2, 3]), myid: "4" }],
    [
      "only an observer starts",
      { "zoo.cfg": cfg([1, 2, 3], "server.4=zk4:2888:3888:observer"), "zk4.log": withoutMyid(4) },
    ],
  ])("is left out if %s", async (_, files) => {
    const report = await print(files);
    expect(report).toMatch(/start S\d/i);
    expect(report).not.toContain(warning);
  });

  test("comes before the first start in every fix that has no procedure for the data", () => {
    const situation: Situation = { ...unknownSituation, mayHideLoss: { observers: [] } };
    const findings = samples.filter(({ dataAdvice }) => !dataAdvice);
    const fixes = sample(findings, 300).map((finding) => describeFinding(finding, en, { situation }).fix);
    const startsServer = (text = "") => /(?<!not )\bstart S\d/i.test(text);
    expect(fixes.filter(startsServer)).not.toEqual([]);
    expect(fixes.filter((fix) => startsServer(fix.split(warning)[0]))).toEqual([]);
  });
});

describe("a voter that starts empty", () => {
  const listUnsafe = async (files: Files) =>
    (await diagnoseFiles(files)).situation?.startOrder?.unsafe.map(({ sid }) => sid);
  const dropStart = (log: string) => log.slice(log.lastIndexOf("\n", log.search(/- (?:FOLLOWING|LEADING)$/m)) + 1);
  const rotate = (name: string) => {
    const { "zk1.log": first = "", "zk2.log": second = "", "zk3.log": third = "" } = readSpecialLogs(name);
    return { "zk1.log": dropStart(first), "zk2.log": dropStart(second), "zk3.log": third };
  };

  test.each(["first-start", "new-ensemble-firewall"])("is new in %s, but only whole logs show that", async (name) => {
    expect(await listUnsafe(readSpecialLogs(name))).toBeUndefined();
    expect(await listUnsafe(rotate(name))).toEqual([3]);
  });

  test.each([
    ["first-start", [3]],
    ["new-ensemble-firewall", undefined],
  ])("after it had joined in %s counts only if there were writes", async (name, unsafe) => {
    expect(await listUnsafe(editLogs(name, (log) => log.replace("sids: [[1, 2]]", "sids: [[1, 2, 3]]")))).toEqual(
      unsafe,
    );
  });

  test.each([
    ["early-empty-vote", 4],
    ["stale-leader-log", 1],
  ])("is known from a peer's log in %s", async (name, sid) => {
    expect(await listUnsafe(readSpecialLogs(name))).toEqual([sid]);
  });

  test("is found if its first vote is logged a few milliseconds late", async () => {
    expect(await listUnsafe(readSpecialLogs("late-line"))).toEqual([3]);
  });

  test("does not count if it has got the data before it is elected", async () => {
    const { "zookeeper-1.log": _, ...logs } = readLogs("fixtures/special-logs/changed-lists/grown");
    expect(await listUnsafe(logs)).toBeUndefined();
  });

  test("has lost data if it had created a transaction log", async () => {
    expect(await print(readSpecialLogs("all-emptied"))).toMatch(
      /^\*\*Writes may be lost.*S1, S2 and S3 restarted with less data/s,
    );
    const neverWritten = editLogs("all-emptied", (log) => log.replace(/.*Creating new log file.*\n/, ""));
    expect((await diagnoseFiles(neverWritten)).verdict.kind).toBe("healthy");
  });
});

test.each([
  ["before", "REPAIR", { action: "restore" }],
  ["after", undefined, { action: "compare", why: "maybe-rebuilt" }],
] as const)("one emptied server's log leads to a restore only until the rebuild: %s", async (_, until, dataAdvice) => {
  const { findings } = await diagnoseRecording("empty-leader-from-one-server", until, 1, 3);
  expect(findings[0]).toMatchObject({ kind: "data-lost", dataAdvice });
});

test("a crash before the first write of a new transaction log loses no data", async () => {
  const data = { zxid: "0x100000009", epoch: 1, leader: 3 };
  const log = logOf(
    1,
    ...startsWith(0, 1, { zxid: "0x0", epoch: 0, leader: 3 }),
    [50, "Creating new log file: log.10000000a"],
    ...startsWith(100, 1, data),
  );
  expect(await print({ "zk1.log": log })).not.toContain("less data");
});

test("a new transaction log shows a write even if the clock was set back during the election", async () => {
  const log = logOf(
    1,
    [500, "Starting quorum peer"],
    [500, "LOOKING"],
    [500, "New election. My id = 1, proposed zxid=0x0"],
    [10, "Notification time out: 400"],
    [11, "FOLLOWING"],
    [50, "Creating new log file: log.100000001"],
    ...startsWith(100, 1, { zxid: "0x0", epoch: 0, leader: 3 }),
  );
  expect(await print({ "zk1.log": log })).toContain("less data");
});

test("emptied servers that overwrite another give one finding", async () => {
  const { findings } = await diagnoseRecording("empty-leader", "REPAIR");
  expect(findings.filter(({ severity }) => severity !== "note")).toMatchObject([{ kind: "overwritten" }]);
});

describe("data directories", () => {
  const withOlderDisk = disks([7], [9], [5]);
  const order = /Stop S3, if running.*copy the version-2 folders.*Start only S1 and S2,.*Wait up to/s;

  test("give the order if a disk is older but not empty", async () => {
    const report = await print({ ...outage, ...withOlderDisk });
    expect(report).toContain("Fix: Follow the start order below.\n");
    expect(report).toMatch(order);
  });

  test("give no order if every quorum has all writes", async () => {
    expect(await print({ ...outage, ...disks([7], [9], [9]) })).not.toContain("Start order");
  });

  test("leave the order to explain if a server's data may only have been left out", async () => {
    const report = await print({ ...outage, ...disks([7], [0, "emptied"], [5]) });
    expect(report).toContain("only as the data directories allow");
    expect(report).not.toContain("Start only");
  });

  test.each(["leader", "follower"])("give no order if an unnamed server answers as a %s", async (mode) => {
    const report = await print({ ...withOlderDisk, "srvr.txt": `Zookeeper version: 3.8.0\nMode: ${mode}\n` });
    expect(report).not.toContain("Start order");
  });

  test("give no order if a voter's disk is missing", async () => {
    expect(await print(disks([7], [9], [5], [5]))).not.toContain("Start only");
  });

  test("alone stay inconclusive, even with an order", async () => {
    expect((await diagnoseFiles(withOlderDisk)).verdict.kind).toBe("undecided");
  });

  test("alone give the same order", async () => {
    expect(await print(withOlderDisk)).toMatch(order);
  });

  test.each([
    ["different", withOlderDisk],
    ["equal", disks([9], [9], [9])],
    ["no", disks([0], [0], [0])],
  ])("alone, with %s writes, get no request for logs", async (_, files) => {
    const report = await print(files);
    expect(report).toContain("zk-elect explain");
    expect(report).not.toContain("server logs");
  });
});

describe("a report with a start order", () => {
  test("exits with 1 even if it has no finding", async () => {
    const { code, out } = await run(["diagnose", "zk3.log"], { files: readSpecialLogs("stale-leader-log") });
    expect(code).toBe(1);
    expect(out).not.toContain("No problem");
  });

  test("announces the order, but tells the cause first", async () => {
    expect(await print(readSpecialLogs("two-full"))).toMatch(
      /read the start order below.*Add disk space.*Start order:/s,
    );
  });
});

test("no finding about the servers of a failed ensemble says that no action is needed", () => {
  const fixes = sample(
    samples.filter(({ kind }) => kind !== "stand-alone"),
    300,
  ).map((finding) => describeFinding(finding, en).fix);
  expect(fixes.filter((fix) => /no action is needed/i.test(fix))).toEqual([]);
});
