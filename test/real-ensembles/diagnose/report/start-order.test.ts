import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { createStyle } from "../../../../src/library/style.ts";
import type { Situation } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { unknownSituation } from "../../../../src/real-ensembles/diagnose/report/check-fix.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { formatDiagnosis } from "../../../../src/real-ensembles/diagnose/report/format.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { run } from "../../../cli/fake-io.ts";
import { findNameDifferences } from "../../../support/same-names.ts";
import { sample, sampleEach, slowTest } from "../../../support/tiers.ts";
import { disks } from "../support/data-inputs.ts";
import { broken, looks, starts, startsWith } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, notificationEntry, refusedEntry } from "../support/log-builder.ts";
import { samples } from "../support/samples.ts";
import { readSpecialLogs } from "../support/special-logs.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

async function print(files: Record<string, string>, ...flags: string[]): Promise<string> {
  const { out } = await run(["diagnose", ...Object.keys(files), "-f", "github", ...flags], { files });
  return decodeURIComponent(out);
}

describe.each([
  ["empty-voter", /Stop S3,.*Start S1 and S2, if not running\.\n\d\. Wait up to/s],
  ["unmounted", /Fix: [^.]*volume is mounted.*Stop S2 and S3,.*Start S1,.*get that data back.*fewer than 2/s],
  ["two-full", /Stop S1 and S3,.*Start S2,.*fewer than 2.*one at a time.*Wait up to/s],
])("the real outage %s", (name, steps) => {
  const logs = readSpecialLogs(name);

  slowTest("gets one start order, and no fix has its own", async () => {
    const report = await print(logs);
    expect(report).toMatch(steps);
    expect(report.match(/Start order:/g)).toHaveLength(1);
    expect(report.slice(0, report.indexOf("Start order:"))).not.toMatch(/start (?:S\d|at least)|No action/i);
  });

  slowTest("gets the same order in Chinese", async () => {
    const orderIn = async (language: string) =>
      (await print(logs, "--lang", language)).split("title=start-order::")[1] ?? "";
    expect(await orderIn("zh-CN")).toContain("启动顺序");
    expect(findNameDifferences(await orderIn("en"), await orderIn("zh-CN"))).toEqual([]);
  });
});

slowTest("two full disks get their fix once", async () => {
  const files = readSpecialLogs("two-full");
  const { out } = await run(["diagnose", ...Object.keys(files)], { files });
  expect(out.match(/Add disk space on [^(]*/g)).toEqual(["Add disk space on S1 and S3 "]);
});

describe("the emptied voter is stopped first", () => {
  const logs = readSpecialLogs("empty-voter");
  const own = logs["zk3.log"] ?? "";

  test("given only its own log", async () => {
    expect(await print({ "zk3.log": own })).toContain("2. Stop S3,");
  });

  test("if its earlier log was lost with its data", async () => {
    const sinceStart = own.split("\n").slice(146).join("\n");
    expect(await print({ ...logs, "zk3.log": sinceStart })).toContain("2. Stop S3,");
  });

  test("if the user ignores the loss", async () => {
    expect(await print(logs, "--ignore", "data-lost")).toContain("2. Stop S3,");
  });

  test("but a pod only after its data is saved", async () => {
    const report = await print({ "pods.log": own.replace(/^(?=.)/gm, "[pod/zk-2/zookeeper] ") });
    expect(report).toMatch(/2\. Back up any data that is not on a volume[^.]*\. Stop S3,/);
  });
});

/** The logs of a recorded incident, until just before its last server starts again. */
function readUntilLastStart(incident: string): Record<string, string> {
  const folder = join(import.meta.dirname, "../../../../fixtures/incidents", incident);
  const truth: { down: { to: number }[] } = JSON.parse(readFileSync(join(folder, "truth.json"), "utf8"));
  const end = new Date(Math.max(...truth.down.map(({ to }) => to))).toISOString().replace("T", " ").replace(".", ",");
  const read = (server: string) => {
    const log = String(gunzipSync(readFileSync(join(folder, server, "zookeeper.log.gz"))));
    const entries = log.split(/^(?=\d{4}-)/m);
    return entries.filter((entry) => entry < end).join("");
  };
  return { "zk1.log": read("zk1"), "zk2.log": read("zk2"), "zk3.log": read("zk3") };
}

describe("while a leader serves", () => {
  sampleEach([13, 43, 2008, 4003])(
    "the data is saved before the start that lost writes in incident %i",
    async (seed) => {
      const report = await print(readUntilLastStart(`${seed}-wipe-with-loss`));
      expect(report).toMatch(/Do not start or restart any server yet.*\n1\. On every server, copy/);
    },
  );

  slowTest("the order of the data directories stops no server", async () => {
    const files = { ...readUntilLastStart("13-wipe-with-loss"), ...disks([5], [9], [5]) };
    const report = formatDiagnosis(await diagnoseFiles(files), "github", () => createStyle({}));
    expect(report).toContain("1. Start the servers only as the data directories allow");
  });

  slowTest("a server that is missing from an intact ensemble needs no order", async () => {
    const files = readUntilLastStart("2007-wipe-harmless");
    const { out } = await run(["diagnose", ...Object.keys(files)], { files });
    expect(out).toMatch(/S2\s+has\s+been\s+missing/);
    expect(out).not.toContain("Start order");
  });
});

const zxid = "0x100000005";
const servesFirst = (sid: number) => startsWith(0, sid, { zxid, epoch: 1, leader: 3 });

function waits(seconds: number, sid: number, own: string, down: readonly number[]): LogEntry[] {
  const [, vote] = notificationEntry(seconds, sid);
  const withData = vote.replace("peerEpoch:0x0, n.zxid:0x0", `peerEpoch:0x2, n.zxid:${own}`);
  const calls = [1, 10, 30].flatMap((after) => down.map((peer) => refusedEntry(seconds + after, peer)));
  return [starts(seconds, sid), ...looks(seconds, sid, own), [seconds, own === "0x0" ? vote : withData], ...calls];
}

function printLogs(...logs: LogEntry[][]): Promise<string> {
  const files = logs.flatMap((entries, index) =>
    entries.length === 0 ? [] : [[`zk${index + 1}.log`, logOf(index + 1, ...entries)]],
  );
  return print({ ...Object.fromEntries(files), "zoo.cfg": cfg(logs.map((_, index) => index + 1)) });
}

const plainFix = /^(?!.*Start order).*\nCaution: before you start or repair[^\n]*\nFix: Start S1 and S2\.\s/s;

test("an ordinary outage gets no order", async () => {
  expect(await printLogs(servesFirst(1), servesFirst(2), [...servesFirst(3), ...waits(100, 3, zxid, [1, 2])])).toMatch(
    plainFix,
  );
});

test("the first server of a new ensemble gets no order", async () => {
  expect(await printLogs([], [], waits(0, 3, "0x0", [1, 2]))).toMatch(plainFix);
});

test("an emptied voter without a log is known by its vote", async () => {
  const log = [...waits(0, 1, zxid, [2, 3, 4]), notificationEntry(30, 5)];
  expect(await printLogs(log, [], [], [], [])).toContain("2. Stop S5,");
});

test("an emptied observer needs no order", async () => {
  const report = await print({
    "zoo.cfg": cfg([1, 2, 3], "server.4=zk4:2888:3888:observer"),
    "zk3.log": logOf(3, ...waits(100, 3, zxid, [1, 2])),
    "zk4.log": logOf(4, ...servesFirst(4), ...waits(100, 4, "0x0", [1, 2])),
  });
  expect(report).toMatch(plainFix);
});

describe("after the emptied S3 has elected S1", () => {
  const withoutS2 = ([seconds, text]: LogEntry): LogEntry[] =>
    text.includes("n.sid:2") ? [] : [[seconds, text.replace("[1, 2, 3]", "[1, 3]")]];
  const joins = (seconds: number, sid: number) =>
    startsWith(seconds, sid, { zxid, epoch: 2, leader: 1 }).flatMap(withoutS2);
  const electsEmpty = startsWith(100, 3, { zxid: "0x0", epoch: 0, leader: 1 }).map(
    ([seconds, text]): LogEntry => [
      seconds,
      text.replace(/Getting a diff.*/, `Getting a snapshot from leader ${zxid}`),
    ],
  );
  const first = [...servesFirst(1), ...joins(100, 1)];
  const third = [...servesFirst(3), ...electsEmpty.flatMap(withoutS2), ...waits(300, 3, zxid, [1, 2])];

  test("the data is saved before S2 returns", async () => {
    expect(await printLogs(first, servesFirst(2), third)).toMatch(
      /Do not start or restart any server yet.*On every server, copy/s,
    );
  });

  test("a later outage is ordinary if S2 has returned", async () => {
    expect(await printLogs(first, [...servesFirst(2), ...joins(200, 2)], third)).toMatch(plainFix);
  });

  test("a later outage is ordinary if S1 had served on without S2", async () => {
    // A broken connection shows a stop only if it has carried a vote since the start of S2.
    const servesLater = (sid: number) => startsWith(0.1, sid, { zxid, epoch: 1, leader: 3 });
    const outlasts = [
      ...servesLater(1),
      broken(20, 2, 1),
      ...looks(90, 1, zxid),
      refusedEntry(90, 2),
      ...joins(100, 1),
    ];
    expect(await printLogs(outlasts, [starts(0, 2), ...servesLater(2).slice(1)], third)).toMatch(plainFix);
  });
});

test("one full disk needs no order while the other servers may have a leader", async () => {
  const report = await print({ "zk3.log": readSpecialLogs("two-full")["zk3.log"] ?? "" });
  expect(report).toContain("4. Start S3, if not running.");
});

test("data directories decide the order if they are given", async () => {
  const files = {
    "zk3.log": logOf(3, ...servesFirst(3), ...waits(100, 3, "0x0", [1, 2])),
    ...disks([5], [9], [0, "emptied"]),
  };
  const report = formatDiagnosis(await diagnoseFiles(files), "github", () => createStyle({}));
  expect(report).toMatch(/Stop S3,.*Start only S1 and S2,/);
  expect(report).not.toMatch(/Start (?:S\d|at least)/);
});

test("an emptied majority that has elected nobody gets the order, and no rebuild", async () => {
  const second = [...servesFirst(2), ...waits(100, 2, "0x0", [1, 3])];
  const report = await printLogs(servesFirst(1), second, [...servesFirst(3), ...waits(200, 3, "0x0", [1, 2])]);
  expect(report).toMatch(/::error [^:]*title=data-lost.*Stop S2 and S3,.*Start S1,.*fewer than 2/s);
  expect(report).not.toMatch(/Rebuild|Restore/);
});

test("an emptied majority that runs is about to elect a leader, so the intact server is not simply started", async () => {
  const emptied = (sid: number) => [...servesFirst(sid), ...waits(100, sid, "0x0", [1])];
  const report = await printLogs(servesFirst(1), emptied(2), emptied(3));
  expect(report).toMatch(/On every server, (?:copy|move) the version-2 folders/);
  expect(report).not.toContain("Start S1, if not running");
});

test("a voter with an older copy of its data is not called empty", async () => {
  const restored = [...servesFirst(3), ...waits(100, 3, "0x100000002", [1, 2])];
  const report = await printLogs(servesFirst(1), servesFirst(2), restored);
  expect(report).toMatch(/Start order: [^.]*\. S3 started with less data than before.*Stop S3,/s);
});

test("if all voters are emptied, only the fix that restores the data starts servers", async () => {
  const emptied = (sid: number) => [
    ...servesFirst(sid),
    ...waits(
      100 * sid,
      sid,
      "0x0",
      [1, 2, 3].filter((peer) => peer !== sid),
    ),
  ];
  const report = await printLogs(emptied(1), emptied(2), emptied(3));
  expect(report).toMatch(/Restore the old data.*Fix: First follow the fix in this report that saves the data/s);
  expect(report).not.toContain("Start order");
});

sampleEach([
  ["en", "start order below"],
  ["zh-CN", "下面的启动顺序"],
] as const)("in %s, every line of a fix that starts a server refers to the order", (language, reference) => {
  const startOrder = { kind: "kept-first", kept: [1, 2], unsafe: [{ sid: 3, why: "emptied" }] } as const;
  const situation: Situation = { ...unknownSituation, startOrder };
  const lines = sample(samples, 300).flatMap(
    (finding) => describeFinding(finding, diagnoseMessagesOf(language), { situation }).fixLines,
  );
  const starting = lines.filter(({ orders }) =>
    orders.some(({ action, target }) => action !== "stop" && target !== "all"),
  );
  expect(starting).not.toEqual([]);
  expect(new Set(starting.map(({ text }) => text).filter((text) => !text.includes(reference)))).toEqual(new Set());
});
