import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { createStyle } from "../../../../src/library/style.ts";
import type { Situation } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { unknownSituation } from "../../../../src/real-ensembles/diagnose/report/check-fix.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { formatDiagnosis } from "../../../../src/real-ensembles/diagnose/report/format.ts";
import { run, runIn } from "../../../cli/fake-io.ts";
import { sample, sampleEach, slowTest } from "../../../support/tiers.ts";
import { readLogs } from "../../logs/support/all-recordings.ts";
import { disks, en, writesOf } from "../support/data-inputs.ts";
import { broken, leads, looks, losesLeader, rejoins, startsWith } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, notificationEntry, refusedEntry, timedOutEntry } from "../support/log-builder.ts";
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

const warning = "If any server was wiped, replaced or restored, or lost files";
const outage = readSpecialLogs("older-copy");

describe("the caution about a wiped server", () => {
  const withoutMyid = (sid: number) =>
    logOf(sid, [0, "Caused by: java.language.IllegalArgumentException: myid file is missing"]);
  const unlisted = logOf(4, [
    0,
    "Unexpected exception, exiting abnormally",
    "java.language.RuntimeException: My id 4 not in the peer list",
  ]);

  slowTest("has its own paragraph before the first fix, and points to the comparison of the data", async () => {
    expect(await print(outage)).toMatch(/\n- Caution: .*zk-elect explain.*\n- Fix: Start S1 and S2\.\n/);
    expect(await print(outage, "zh-CN")).toMatch(/\n- 注意：.*被清空.*zk-elect explain.*\n- .{2,4}：启动 S1、S2。\n/);
  });

  slowTest("begins with a copy, and names the absent voter if there is a leader", async () => {
    expect(await print(outage)).toContain(
      "- Caution: before you start or repair a server, back up its dataDir and dataLogDir",
    );
    expect(await print(readSpecialLogs("restored-and-elected"))).toMatch(
      /- Caution: before you start or repair S2, back up its dataDir .* data folders\.\n/,
    );
  });

  slowTest("stands at the start of the voter, and not under an earlier finding", async () => {
    const report = await print(readLogs("fixtures/special-logs/promoted-in-turn"));
    expect(report).toMatch(/given twice.*- Fix: You can leave out the copy.*- Caution: [^\n]*\n- Fix: Start S1/s);
  });

  test("is inside the first annotation for GitHub", async () => {
    const files = { "zk1.log": withoutMyid(1), "zk4.log": unlisted };
    const { out } = await run(["diagnose", ...Object.keys(files), "-f", "github"], { files });
    expect(out).toMatch(/^::error file=.*%0ACaution: [^%]*%0AFix: /);
    expect(out.split(warning)).toHaveLength(2);
  });

  slowTest("is still in an annotation for GitHub if a resolved problem comes first", async () => {
    const resolved = (await diagnoseFiles(readSpecialLogs("port-freed"))).findings.filter(({ past }) => past);
    expect(resolved).not.toEqual([]);
    const current = await diagnoseFiles(outage);
    const diagnosis = { ...current, findings: [...resolved, ...current.findings] };
    expect(formatDiagnosis(diagnosis, "github", () => createStyle({ language: "en" }))).toContain(warning);
  });

  slowTest("is given if the repair starts nothing", async () => {
    expect(await print(readSpecialLogs("port-blocked"))).toMatch(/Caution: .*\n- Fix: .*Open the election/);
  });

  slowTest("is left out only if every voter is known to be empty", async () => {
    const { "zk3.log": third = "", ...others } = readSpecialLogs("loopback-first-start");
    expect(await print({ ...others, "zk3.log": third })).toMatch(/^(?!.*Caution).*\/etc\/hosts/s);
    expect(await print(others)).toContain(warning);
    const withData = third.replaceAll(/zxid([=:])0x0/g, "zxid$10x100000005");
    expect(await print({ ...others, "zk3.log": withData })).toMatch(/Caution: |Start order: /);
  });

  const slow =
    "fsync-ing the write ahead log in SyncThread:1 took 9000ms which will adversely effect operation latency.";

  test("is left out for a slow disk in a log that does not show the leader", async () => {
    expect(await print({ "zk1.log": logOf(1, [0, slow]) })).toMatch(/^(?!.*Caution).*Warning.*Fix: /s);
  });

  slowTest("is given for a slow disk while a server is out", async () => {
    const { findings } = await diagnoseFiles({ "zk1.log": logOf(1, [0, slow]) });
    const diagnosis = { ...(await diagnoseFiles(outage)), findings };
    expect(formatDiagnosis(diagnosis, "github", () => createStyle({ language: "en" }))).toContain(warning);
  });

  test("is given if the voters started empty, but then had a leader", async () => {
    const serves = (sid: number) => startsWith(0, sid, { zxid: "0x0", epoch: 0, leader: 3 });
    const refused = [100, 200].flatMap((seconds) => [refusedEntry(seconds, 2), refusedEntry(seconds, 3)]);
    const files = {
      "zk1.log": logOf(1, ...serves(1), losesLeader(100), ...looks(100, 1), ...refused),
      "zk2.log": logOf(2, ...serves(2)),
      "zk3.log": logOf(3, ...serves(3)),
    };
    expect(await print(files)).toMatch(/Caution: .*\n- Fix: Start S2 and S3/);
  });

  slowTest("is given if the input has only data directories", async () => {
    const withHole = writesOf(1, 9).toSpliced(3, 1);
    const [, afterWarning] = (await print(disks([7], [9], [5], [5], [withHole]))).split(warning);
    expect(afterWarning).toContain("start only the other servers");
  });

  slowTest("is given if only a note starts a voter", async () => {
    const { out } = await runIn(join(import.meta.dirname, "../../../../fixtures/special-logs"), [
      "diagnose",
      "promoted-in-turn",
    ]);
    expect(out.replace(/\s+/g, " ")).toMatch(/Caution: before you start or repair.*Start S1/);
  });

  test("is given if only a status response shows the leader", async () => {
    const files = { "zk1.log": withoutMyid(1), "zk2/srvr.txt": "Zookeeper version: 3.8.0\nMode: leader\n" };
    expect(await print(files)).toMatch(/Caution: before you start or repair.*start S1/s);
  });

  slowTest("is given for each ensemble", async () => {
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

  sampleEach([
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

  slowTest("comes before every fix that starts a server", async () => {
    const diagnosis = await diagnoseFiles(outage);
    const situation: Situation = { ...unknownSituation, mayHideLoss: { observers: [] } };
    const reports = sample(samples, 300)
      .filter(({ disksRead }) => !disksRead)
      .map((finding) => ({ ...diagnosis, situation, incidents: [], findings: [finding] }))
      .map((one) => formatDiagnosis(one, "markdown", () => createStyle({ language: "en" })));
    const startsServer = (text = "") => /Fix:.*(?<!not )\bstart S\d/is.test(text);
    expect(reports.filter(startsServer)).not.toEqual([]);
    expect(reports.filter((report) => startsServer(report.split(warning)[0]))).toEqual([]);
  });
});

describe("while there is a leader, the caution", () => {
  const elected = readSpecialLogs("restored-and-elected");
  const select = (logs: Files, sids: readonly number[]) =>
    Object.fromEntries(Object.entries(logs).filter(([file]) => sids.some((sid) => file.endsWith(`${sid}.log`))));
  const beforeStart = /Caution: before you start or repair.*\n- Fix: Start S2/;

  sampleEach([[[1, 2, 3]], [[1, 3]], [[2, 3]], [[1, 2]], [[3]]])(
    "is given if a restarted voter has helped to elect it without S2, by the logs of %j",
    async (sids) => {
      expect(await print(select(elected, sids))).toMatch(beforeStart);
    },
  );

  sampleEach([
    ["follower", [1, 2, 3], readSpecialLogs("follower-dead")],
    ["follower", [1, 2], readSpecialLogs("follower-dead")],
    ["follower", [2], readSpecialLogs("follower-dead")],
    ["leader", [1, 2, 3], readLogs("fixtures/logs/observer-leader-crash")],
    ["leader", [1, 2], readLogs("fixtures/logs/observer-leader-crash")],
    ["leader", [2], readLogs("fixtures/logs/observer-leader-crash")],
  ])("is left out after a plain crash of the %s, by the logs of %j", async (_, sids, logs) => {
    expect(await print(select(logs, sids))).toMatch(/^(?!.*Caution).*Fix: Start S3/s);
  });

  sampleEach(["with-promoted-observers", "with-reconfigured-members"])(
    "is left out after a plain crash of a leader that the electors joined late, in %s",
    async (name) => {
      expect(await print(readLogs(`fixtures/logs/${name}`))).toMatch(
        /^(?!.*Caution: before you start or repair).*Fix: .*start S\d/is,
      );
    },
  );

  const data = { zxid: "0x100000005", epoch: 1, leader: 3 };
  const startsFirst = (sid: number) => startsWith(0, sid, { ...data, leader: 2 });
  const without2 = (seconds: number, sid: number) => [broken(seconds, 2, sid), refusedEntry(seconds, 2)];
  const withVoters = (voters: string, entries: LogEntry[]) =>
    entries
      .filter(([, text]) => !text.includes("n.sid:2"))
      .map(([at, text]): LogEntry => [at, text.replace("1, 2, 3", voters)]);

  test("is still given after a further election without a start", async () => {
    const lives = (sid: number, ...again: LogEntry[]) =>
      logOf(
        sid,
        ...startsFirst(sid),
        ...withVoters("1, 3", [...startsWith(100, sid, data), refusedEntry(101, 2), ...again]),
        refusedEntry(201, 2),
      );
    const files = {
      "zk1.log": lives(1, losesLeader(200), ...rejoins(200, 1, 3)),
      "zk2.log": logOf(2, ...startsFirst(2)),
      "zk3.log": lives(3, ...leads(200, 3)),
    };
    expect(await print(files)).toMatch(beforeStart);
  });

  test("is given if the restarted voter hears of the winner before it has decided", async () => {
    const restarts = startsWith(100, 1, data);
    const decides = restarts.findIndex(([seconds]) => seconds > 100);
    restarts.splice(decides, 0, notificationEntry(100.2, 3, "LEADING"));
    const wins = startsWith(100, 3, data).slice(1);
    const files = {
      "zk1.log": logOf(1, ...startsFirst(1), ...withVoters("1, 3", restarts), ...without2(101, 1)),
      "zk2.log": logOf(2, ...startsFirst(2)),
      "zk3.log": logOf(3, ...startsFirst(3), losesLeader(100), ...withVoters("1, 3", wins), ...without2(101, 3)),
    };
    expect(await print(files)).toMatch(beforeStart);
  });

  test("is given at once although there is a spare voter", async () => {
    const restarts = (sid: number) =>
      logOf(sid, ...withVoters("1, 3, 4, 5", startsWith(100, sid, data)), refusedEntry(101, 2));
    const files = Object.fromEntries([1, 3, 4, 5].map((sid) => [`zk${sid}.log`, restarts(sid)]));
    // Logs of equal length would look cut.
    files["zk1.log"] += logOf(1, refusedEntry(102, 2));
    expect(await print({ ...files, "zoo.cfg": cfg([1, 2, 3, 4, 5]) })).toMatch(beforeStart);
  });

  describe("if the leader S2 was killed", () => {
    const again = (sid: number) => [
      losesLeader(100),
      ...withVoters("1, 3", startsWith(100, sid, data).slice(1)).map(
        ([at, text]): LogEntry => [at, text.replace("n.round:0x1", "n.round:0x2")],
      ),
      ...without2(101, sid),
    ];
    const whole = {
      "zk1.log": logOf(1, ...startsFirst(1), ...again(1)),
      "zk2.log": logOf(2, ...startsFirst(2)),
      "zk3.log": logOf(3, ...startsFirst(3), ...again(3)),
    };
    const [tailOf1, tailOf3] = [logOf(1, ...again(1).slice(1)), logOf(3, ...again(3).slice(1))];

    sampleEach([
      ["whole logs", whole],
      ["a tail, if a peer has heard from that process before", { ...whole, "zk1.log": tailOf1 }],
    ])("is left out for %s", async (_, files) => {
      expect(await print(files)).toMatch(/^(?!.*Caution).*Fix: Start S2/s);
    });

    test("is given if the electors' logs begin with the election", async () => {
      expect(await print({ ...whole, "zk1.log": tailOf1, "zk3.log": tailOf3 })).toMatch(beforeStart);
    });

    test("is given if one elector's log begins with the election, and the other has not heard from it before", async () => {
      const unheard = startsFirst(3).filter(([, text]) => !text.includes("n.sid:1"));
      const files = { ...whole, "zk1.log": tailOf1, "zk3.log": logOf(3, ...unheard, ...again(3)) };
      expect(await print(files)).toMatch(beforeStart);
    });

    test("is given if an elector's log ends before the election, and the other does not show its vote", async () => {
      const unheard = again(3).filter(([, text]) => !text.includes("n.sid:1"));
      unheard.splice(-4, 0, [100.3, "Follower sid: 1 : info : zk1:2888:3888:participant"]);
      const files = {
        ...whole,
        "zk1.log": logOf(1, ...startsFirst(1)),
        "zk3.log": logOf(3, ...startsFirst(3), broken(99, 1, 3), ...unheard, refusedEntry(200, 2)),
      };
      expect(await print(files)).toMatch(beforeStart);
    });

    test("is given if an elector has started just before the other one notices the loss of the leader", async () => {
      const start = [broken(99.9, 1, 3), notificationEntry(99.95, 1)];
      const files = { "zk2.log": whole["zk2.log"], "zk3.log": logOf(3, ...startsFirst(3), ...start, ...again(3)) };
      expect(await print(files)).toMatch(beforeStart);
    });

    test.each([
      ["is given if an elector votes in its old round again, although no connection broke", "0x1", true],
      ["is left out if it votes in the next round", "0x2", false],
    ])("%s", async (_, round, isGiven) => {
      const later = again(3).map(([at, text, ...below]): LogEntry => [at + 200, text, ...below]);
      const [at, vote] = notificationEntry(300, 1);
      const withData = `n.round:${round}, n.peerEpoch:0x1, n.zxid:${data.zxid}`;
      later.splice(4, 0, [at, vote.replace("n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0", withData)]);
      const text = await print({ "zk2.log": whole["zk2.log"], "zk3.log": logOf(3, ...startsFirst(3), ...later) });
      expect(text).toContain("Fix: Start S2");
      expect(text.includes(warning)).toBe(isGiven);
    });

    test("is given if only a voter that has slept through the election dates the end of the term", async () => {
      const tail = (sid: number, seconds: number) => {
        const elected = withVoters("1, 3, 4", startsWith(seconds, sid, data)).filter(([at]) => at > seconds);
        return logOf(sid, ...elected, ...without2(201, sid));
      };
      const replies = [notificationEntry(200, 3, "LEADING"), notificationEntry(200, 4, "FOLLOWING", 3)];
      const [first, rejoin] = [[...startsFirst(5), notificationEntry(1, 4, "FOLLOWING", 2)], rejoins(200, 5, 3)];
      const files = {
        "zoo.cfg": cfg([1, 2, 3, 4, 5]),
        "zk1.log": tail(1, 99.95),
        "zk2.log": whole["zk2.log"],
        "zk3.log": tail(3, 100),
        "zk4.log": tail(4, 100),
        "zk5.log": logOf(5, ...first, losesLeader(200), ...rejoin.toSpliced(3, 0, ...replies), ...without2(201, 5)),
      };
      expect(await print(files)).toMatch(beforeStart);
    });

    test("is given if S2 is only cut off, and the electors' logs begin after their votes", async () => {
      const afterVotes = (sid: number) => [...again(sid).filter(([at]) => at > 100 && at < 101), timedOutEntry(160, 2)];
      const timeouts = [95, 125, 160].flatMap((at) => [timedOutEntry(at, 1), timedOutEntry(at, 3)]);
      const files = {
        "zoo.cfg": cfg([1, 2, 3]),
        "zk1.log": logOf(1, ...afterVotes(1)),
        "zk2.log": logOf(2, ...startsFirst(2), ...looks(90, 2, "0x200000009"), ...timeouts),
        "zk3.log": logOf(3, ...afterVotes(3)),
      };
      expect(await print(files)).toMatch(/Caution: before you start or repair.*\n- Fix: /);
    });
  });

  sampleEach([
    ["is given if the absent voter has only connected", "Follower sid: 2 : info : zk2:2888:3888:participant", true],
    ["is left out if it has got the data", "Synchronizing with Learner sid: 2 maxCommittedLog=0x100000005", false],
  ])("%s, by the leader's log", async (_, line, isGiven) => {
    const restarts = (sid: number) => withVoters("1, 3", startsWith(100, sid, data));
    const text = await print({
      "zk1.log": logOf(1, ...restarts(1), ...without2(200, 1)),
      "zk3.log": logOf(3, ...restarts(3), [150, line], ...without2(200, 3)),
    });
    expect(text).toContain("Fix: Start S2");
    expect(text.includes(warning)).toBe(isGiven);
  });

  test("is left out if the absent voter has followed that leader", async () => {
    const lives = (sid: number, ...end: LogEntry[]) =>
      logOf(sid, ...startsFirst(sid), ...startsWith(100, sid, data), ...end);
    const files = {
      "zk1.log": lives(1, ...without2(200, 1)),
      "zk2.log": lives(2),
      "zk3.log": lives(3, ...without2(200, 3)),
    };
    expect(await print(files)).toMatch(/^(?!.*Caution).*Fix: Start S2/s);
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

  sampleEach(["first-start", "new-ensemble-firewall"])("is new in %s, but only whole logs show that", async (name) => {
    expect(await listUnsafe(readSpecialLogs(name))).toBeUndefined();
    expect(await listUnsafe(rotate(name))).toEqual([3]);
  });

  sampleEach([
    ["first-start", [3]],
    ["new-ensemble-firewall", undefined],
  ])("after it had joined in %s counts only if there were writes", async (name, unsafe) => {
    expect(await listUnsafe(editLogs(name, (log) => log.replace("sids: [[1, 2]]", "sids: [[1, 2, 3]]")))).toEqual(
      unsafe,
    );
  });

  sampleEach([
    ["early-empty-vote", 4],
    ["stale-leader-log", 1],
  ])("is known from a peer's log in %s", async (name, sid) => {
    expect(await listUnsafe(readSpecialLogs(name))).toEqual([sid]);
  });

  slowTest("is found if its first vote is logged a few milliseconds late", async () => {
    expect(await listUnsafe(readSpecialLogs("late-line"))).toEqual([3]);
  });

  slowTest("does not count if it has got the data before it is elected", async () => {
    const { "zookeeper-1.log": _, ...logs } = readLogs("fixtures/special-logs/changed-lists/grown");
    expect(await listUnsafe(logs)).toBeUndefined();
  });

  slowTest("has lost data if it had created a transaction log", async () => {
    expect(await print(readSpecialLogs("all-emptied"))).toMatch(
      /^\*\*Writes may be lost.*S1, S2 and S3 restarted with less data/s,
    );
    const neverWritten = editLogs("all-emptied", (log) => log.replace(/.*Creating new log file.*\n/, ""));
    expect((await diagnoseFiles(neverWritten)).verdict.kind).toBe("healthy");
  });
});

sampleEach([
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

slowTest("emptied servers that overwrite another give one finding", async () => {
  const { findings } = await diagnoseRecording("empty-leader", "REPAIR");
  expect(findings.filter(({ severity }) => severity !== "note")).toMatchObject([{ kind: "overwritten" }]);
});

describe("data directories", () => {
  const withOlderDisk = disks([7], [9], [5]);
  const order = /Stop S3, if running.*copy the version-2 folders.*Start only S1 and S2,.*Wait up to/s;

  slowTest("give the order if a disk is older but not empty", async () => {
    const report = await print({ ...outage, ...withOlderDisk });
    expect(report).toContain("Fix: Follow the start order below.\n");
    expect(report).toMatch(order);
  });

  slowTest("give no order if every quorum has all writes", async () => {
    expect(await print({ ...outage, ...disks([7], [9], [9]) })).not.toContain("Start order");
  });

  slowTest("leave the order to explain if a server's data may only have been left out", async () => {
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

  sampleEach([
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

  slowTest("announces the order, but tells the cause first", async () => {
    expect(await print(readSpecialLogs("two-full"))).toMatch(
      /read the start order below.*Add disk space.*Start order:/s,
    );
  });
});

slowTest("no finding about the servers of a failed ensemble says that no action is needed", () => {
  const fixes = sample(
    samples.filter(({ kind }) => kind !== "stand-alone"),
    300,
  ).map((finding) => describeFinding(finding, en).fix);
  expect(fixes.filter((fix) => /no action is needed/i.test(fix))).toEqual([]);
});
