/** Tests that an error is found wherever it is in a log, and however the log was saved. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sample } from "../../../support/tiers.ts";
import { exactLayouts, type Layout } from "../../logs/support/collectors.ts";
import { parseRecordedLog } from "../../logs/support/layouts.ts";

function entry(seconds: number, level: string, text: string, ...below: string[]): string {
  const at = new Date(Date.UTC(2026, 10, 22, 10, 0, 0, seconds * 1000)).toISOString();
  const header = `${at.slice(0, 23).replace("T", " ").replace(".", ",")} [myid:1] - ${level.padEnd(5)}`;
  return [`${header} [QuorumPeer[myid=1]:QuorumPeer@1] - ${text}`, ...below, ""].join("\n");
}

const frame = "\tat org.apache.zookeeper.server.DataTree.processTxn(DataTree.java:1090)";
const repeat = (count: number, write: (n: number) => string) =>
  Array.from({ length: count }, (_, n) => write(n)).join("");
const probes = (seconds: number, count: number) =>
  repeat(count, (n) => entry(seconds + n / 1000, "INFO", `Processing ruok command from /10.0.0.9:${n}`));
const harmlessErrors = (seconds: number, count: number) =>
  repeat(count, (n) =>
    entry(
      seconds + n / 1000,
      "ERROR",
      `Could not answer 0x${n.toString(16)}`,
      "java.nio.channels.CancelledKeyException",
      frame,
    ),
  );
const follows = (seconds: number) =>
  entry(seconds, "INFO", "FOLLOWING") + entry(seconds + 0.1, "INFO", "Peer state changed: following - broadcast");
const unknownError = (seconds: number) =>
  entry(
    seconds,
    "ERROR",
    "Failed to apply the transaction",
    "java.lang.RuntimeException: outer",
    frame,
    "Caused by: java.io.IOException: node table is corrupt",
    frame,
  );
const reported = "unknown-error [1] Failed to apply the transaction: node table is corrupt";

interface Reported {
  readonly kind: string;
  readonly severity: string;
  readonly sids: readonly number[];
  readonly said?: string | null;
  readonly reason?: string | null;
  readonly evidence: readonly { readonly file: string; readonly line: number }[];
}

async function diagnose(files: Record<string, string>) {
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  return JSON.parse(out) as { findings: Reported[]; verdict: { exceptions?: unknown[] } };
}

async function problemsIn(log: string | Record<string, string>): Promise<string[]> {
  const { findings } = await diagnose(typeof log === "string" ? { "zk1.log": log } : log);
  return findings
    .filter(({ severity }) => severity !== "note")
    .map(({ kind, sids, said, reason }) => `${kind} [${sids}] ${said}: ${reason}`);
}

describe("an unknown error of a server that serves", () => {
  // The reader searches 1 MiB first, and then 256 KiB at a time.
  test.each([
    [0, 0],
    [300, 0],
    [0, 300],
    [10_000, 0],
    [0, 10_000],
    [10_000, 5000],
  ])("is quoted after %i and before %i routine lines", async (before, after) => {
    const log = follows(0) + probes(1, before) + unknownError(20) + probes(30, after);
    const { findings } = await diagnose({ "zk1.log": log });
    expect(findings).toMatchObject([{ reason: "node table is corrupt", evidence: [{ line: before + 3 }] }]);
  });

  test("keeps its stack trace, whichever of its lines is the first of the log's last 32 KiB", async () => {
    for (let bytes = 32_400; bytes < 32_800; bytes += 40) {
      const rest = entry(30, "INFO", "x ".repeat(bytes / 2 - 40));
      expect(await problemsIn(follows(0) + unknownError(20) + rest), `${bytes}`).toEqual([reported]);
    }
  });

  test("is not hidden by a flood of harmless errors", async () => {
    const log = follows(0) + harmlessErrors(1, 1000) + unknownError(20) + harmlessErrors(30, 1000);
    expect(await problemsIn(log)).toEqual([reported]);
  });

  test("is found after an election, although it also flooded the log before it", async () => {
    const flood = (seconds: number) => repeat(600, (n) => unknownError(seconds + n / 1000));
    const looks = entry(10, "INFO", "LOOKING");
    const before = follows(0) + flood(1) + looks + follows(11);
    expect(await problemsIn(before + probes(30, 400))).toEqual([]);
    expect(await problemsIn(before + flood(20) + probes(30, 400))).toEqual([reported]);
  });

  test("is found in an older file of a rotated log", async () => {
    const newer = entry(30, "WARN", "Got zxid 0x100000001 expected 0x1");
    expect(await problemsIn({ "zk1.log.1": follows(0) + unknownError(20), "zk1.log": newer })).toEqual([reported]);
  });

  test("is found in a rotated file that has no known message", async () => {
    expect(await problemsIn({ "zk1.log.1": follows(0), "zk1.log": unknownError(20) })).toEqual([reported]);
  });

  test("counts once if there is a copy of the log", async () => {
    const log = entry(0, "INFO", "LOOKING") + follows(1) + unknownError(20);
    const { findings } = await diagnose({ "zk1.log": log, "zk1.out": log });
    expect(findings.filter(({ kind }) => kind === "unknown-error")).toMatchObject([{ count: 1 }]);
  });

  test("does not get the exception of a later warning", async () => {
    const warning = entry(40, "WARN", "Something else", `java.io.IOException: ${"x ".repeat(100)}`, frame);
    const log = follows(0) + unknownError(20) + probes(30, 1) + warning + entry(50, "INFO", "x ".repeat(16_200));
    expect(await problemsIn(log)).toEqual([reported]);
  });

  test("keeps its stack trace among the lines of other containers", async () => {
    const other = `zk2-1  | ${entry(20, "INFO", "Processing ruok command").replaceAll(/(myid.)1/g, "$12")}`;
    const mixed = (follows(0) + unknownError(20)).replace(/.*\n/g, (line) => `zk1-1  | ${line}${other}`);
    expect(await problemsIn(mixed + other.repeat(400))).toEqual([reported]);
  });

  const rewrite = (log: string, layout: Layout) =>
    `${parseRecordedLog(log)
      .flatMap((line) => layout(line, "1"))
      .join("\n")}\n`;
  /** These do not show the level, where the message begins, or that ZooKeeper wrote it. */
  const unclear = [
    "logfmt",
    "time and message",
    "time, thread and message",
    "the message first",
    "Karaf's columns",
    "GELF",
    "JSON after a container name",
    "a timestamp of digits only",
    "colons between the fields, the class before the message",
    "the message on a line of its own, after a container name",
  ];
  // Testcontainers gives each line of a stack trace a level of its own.
  const layouts = Object.entries(exactLayouts).filter(([name]) => name !== "Testcontainers");
  test.each(sample(layouts))("is told from a harmless one in the layout %s", async (name, layout) => {
    const harmless = entry(10, "ERROR", "Missing node /a for quota");
    const log = follows(0) + harmless + unknownError(20) + probes(30, 300);
    expect(await problemsIn(rewrite(log, layout))).toEqual(unclear.includes(name) ? [] : [reported]);
  });
});

test("an error is found anywhere in a log without elections", async () => {
  expect(await problemsIn(probes(1, 400) + unknownError(20) + probes(30, 400))).toEqual([reported]);
});

test("an error in the last line counts without a line break", async () => {
  const log = follows(0) + entry(20, "ERROR", "Committing zxid 0x500000009 but next pending txn 0x500000008");
  expect(await problemsIn(log)).toHaveLength(1);
  expect(await problemsIn(log.trimEnd())).toEqual(await problemsIn(log));
});

test("an exception is no clue once its server has served", async () => {
  const refused = entry(1, "WARN", "Something failed", "java.net.ConnectException: Connection refused");
  const looks = entry(0, "INFO", "LOOKING") + refused;
  expect((await diagnose({ "zk1.log": looks })).verdict.exceptions).toHaveLength(1);
  expect((await diagnose({ "zk1.log": looks + follows(2) })).verdict.exceptions).toBeUndefined();
});

test("the routine interruption of a SendWorker is no clue, and hides none", async () => {
  const looks = entry(0, "INFO", "LOOKING");
  const refused = entry(1, "WARN", "Something failed", "java.net.ConnectException: Connection refused");
  const stops = entry(2, "WARN", "Interrupted while waiting for message on queue", "java.lang.InterruptedException");
  expect((await diagnose({ "zk1.log": looks + stops })).verdict.exceptions).toBeUndefined();
  expect((await diagnose({ "zk1.log": looks + refused + stops })).verdict.exceptions).toMatchObject([{ line: 3 }]);
});

describe("an exit that names no error", () => {
  const exit = (seconds: number) => entry(seconds, "ERROR", "Exiting JVM with code 1");

  test("is explained by the error just before it", async () => {
    expect(await problemsIn(follows(0) + unknownError(3599) + exit(3600))).toEqual([
      "ended [1] Failed to apply the transaction: node table is corrupt",
    ]);
  });

  test("is not explained by an error of an hour ago", async () => {
    expect(await problemsIn(follows(0) + unknownError(20) + exit(3600))).toEqual(["ended [1] null: null"]);
  });
});

test("a JSON line with a myid field is ZooKeeper's, even if its logger has a short name", async () => {
  const line = (second: number, level: string, message: string) =>
    `${JSON.stringify({ "@timestamp": `2026-11-22T10:00:0${second}.000Z`, myid: "1", level, message, logger_name: "DataTree" })}\n`;
  const log = line(0, "INFO", "Peer state changed: following - broadcast") + line(5, "ERROR", "Cannot go on");
  expect(await problemsIn(log)).toEqual(["unknown-error [1] Cannot go on: null"]);
});
