import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { ServerLog } from "../../../../src/real-ensembles/diagnose/evidence/server-log/summary.ts";
import { findDuplicateServerLogs } from "../../../../src/real-ensembles/diagnose/facts/logs.ts";
import type { LogRecord } from "../../../../src/real-ensembles/logs/records.ts";
import { MergedLogs } from "../../../../src/real-ensembles/logs/server-states/merge-logs.ts";
import { LogFile } from "../../../../src/real-ensembles/logs/servers/log-file.ts";
import { Servers } from "../../../../src/real-ensembles/logs/servers/servers.ts";
import { slowTest } from "../../../support/tiers.ts";

const dayMs = 86_400_000;
const days = 300;

/** Returns one record per minute of a day of server 1. */
function recordsOf(day: number, stream = day): LogRecord[] {
  return Array.from({ length: 10 }, (_, line) => {
    const ms = day * dayMs + line * 60_000;
    const [file, at] = [`zookeeper.log.${stream}`, new Date(ms).toISOString()];
    return { file, line, stream, sid: 1, at, ms, entry: { kind: "state", state: "LOOKING" } } as LogRecord;
  });
}

function serverLogOf(records: readonly LogRecord[]): ServerLog {
  const log = new ServerLog(records[0] as LogRecord);
  for (const record of records) log.add(record);
  return log;
}

/** Wraps objects so that every read of one of their properties is counted. */
function countReads<T extends object>(items: readonly T[], counter: { reads: number }): T[] {
  const get = (target: T, key: string | symbol) => {
    counter.reads++;
    return Reflect.get(target, key);
  };
  return items.map((item) => new Proxy(item, { get }));
}

describe("the work for rolled logs grows with the number of files, not with its square", () => {
  const dailyLogs = () => Array.from({ length: days }, (_, day) => serverLogOf(recordsOf(day)));

  test("the search for logs written at the same time finds the one pair without comparing all pairs", () => {
    const counter = { reads: 0 };
    const pairs = findDuplicateServerLogs(countReads([...dailyLogs(), serverLogOf(recordsOf(7, days))], counter));
    expect(pairs.map((two) => two.map((log) => log.stream))).toEqual([[7, days]]);
    expect(counter.reads).toBeLessThan(30 * days);
  });

  slowTest("the merge puts files given newest first in order without looking at later files", async () => {
    const counter = { reads: 0 };
    const files = Array.from({ length: days }, (_, at) => {
      const records = countReads(recordsOf(days - 1 - at), counter);
      return new LogFile(
        `zookeeper.log.${at}`,
        (async function* () {
          yield records;
        })(),
      );
    });
    for (const file of files) await file.readAhead(100);
    const timeline = new MergedLogs(new Servers().join(files));
    await timeline.open();
    const times: number[] = [];
    for await (const batch of timeline.read()) times.push(...batch.map(({ ms }) => ms));
    expect(times).toEqual(Array.from({ length: days }, (_, day) => recordsOf(day).map(({ ms }) => ms)).flat());
    expect(counter.reads).toBeLessThan(100 * times.length);
  });
});

slowTest("rolled files give the same elections and findings as the same lines in one file", async () => {
  const { diagnose } = await import("../../../../src/library/logs.ts");
  const day = readFileSync(new URL("../../../../fixtures/special-logs/rolled/one-day.log", import.meta.url), "utf8");
  const dates = Array.from({ length: 40 }, (_, at) => new Date(Date.UTC(2018, 0, 1 + at)).toISOString().slice(0, 10));
  const files = Object.fromEntries(dates.map((date) => [`zookeeper.log.${date}`, day.replaceAll("2026-11-22", date)]));
  const summaryOf = async (given: Record<string, string>) => {
    const { looked, verdict, findings } = JSON.parse(await diagnose(given, { format: "json" }));
    return [looked.elections, verdict.kind, findings.map(({ kind }: { kind: string }) => kind)];
  };
  const rolled = await summaryOf(files);
  expect(rolled[0]).toBeGreaterThanOrEqual(dates.length);
  expect(rolled).toEqual(await summaryOf({ "zookeeper.log": Object.values(files).join("") }));
});
