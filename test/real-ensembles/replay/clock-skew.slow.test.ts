/** Tests that wrong server clocks are detected and reported, and do not change the elections that are found. */
import { describe, expect, test } from "vitest";
import type { TraceEvent } from "../../../src/core/trace/format/events.ts";
import { run } from "../../cli/fake-io.ts";
import { sample } from "../../support/tiers.ts";
import { configOf, type Logs, logsOf, recorded, type TracedLogs, traceLogs } from "./support/trace-logs.ts";

const second = 1000;
const hour = 3600 * second;
const stamp = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}/;

/** Returns a log whose timestamps are `ms` later, from line `from` onwards. */
function shiftTimestamps(text: string, ms: number, from = 1): string {
  const lines = text.split("\n");
  return lines
    .map((line, index) => (index + 1 < from ? line : line.replace(stamp, (at) => shiftTimestamp(at, ms))))
    .join("\n");
}

function shiftTimestamp(at: string, ms: number): string {
  const shifted = new Date(Date.parse(`${at.replace(" ", "T").replace(",", ".")}Z`) + ms);
  return shifted.toISOString().replace("T", " ").replace(".", ",").slice(0, 23);
}

function shiftOneLog(logs: Logs, file: string, ms: number): Logs {
  return { ...logs, [file]: shiftTimestamps(logs[file] ?? "", ms) };
}

/** Returns the participants and the outcome of each election, without times. */
function outcomes({ elections }: TracedLogs) {
  return elections.map(({ looking, outcome, electionEpoch }) => {
    return { looking: looking.map(({ sid }) => sid).sort(), outcome, electionEpoch };
  });
}

/**
 * Returns the notifications that the trace shows as received before their sender cast the vote, although the sender's
 * log has that vote.
 */
function findVotesReceivedBeforeCast({ events }: TracedLogs): TraceEvent[] {
  const cast = new Map<string, number>();
  const key = (sid: number, { electionEpoch, vote }: Extract<TraceEvent, { type: "vote" | "receive" }>) =>
    `${sid} ${electionEpoch} ${vote.leader} ${vote.zxid} ${vote.peerEpoch}`;
  for (const [at, event] of events.entries()) {
    if (event.type === "vote" && !cast.has(key(event.sid, event))) cast.set(key(event.sid, event), at);
  }
  return events.filter((event, at) => {
    if (event.type !== "receive" || event.state !== "LOOKING") return false;
    return (cast.get(key(event.from, event)) ?? 0) > at;
  });
}

describe.each(sample(["rejoin-established", "article-8-8-8-7-7", "leader-crash"], 1))("%s", async (name) => {
  const [logs, config] = [logsOf(name), configOf(name)];
  const original = await traceLogs(logs, { config });
  test("no vote is received before it is cast", () => expect(findVotesReceivedBeforeCast(original)).toEqual([]));
  const files = Object.keys(logs);
  const amounts = [150, 700, -700, -5 * second, 3 * hour, -24 * hour];

  test.each(sample(amounts, 1))("one clock that is %i ms off is corrected", async (ms) => {
    for (const [index, file] of files.entries()) {
      const trace = await traceLogs(shiftOneLog(logs, file, ms), { config });
      expect(outcomes(trace)).toEqual(outcomes(original));
      expect(trace.result.servers.map(({ state, leader }) => ({ state, leader }))).toEqual(
        original.result.servers.map(({ state, leader }) => ({ state, leader })),
      );
      const skew = Object.entries(trace.header.logs?.skew ?? {}).map(([sid, found]) => [Number(sid), found] as const);
      const sids = files.map((each) => Number(/\d+/.exec(each)?.[0]));
      // Clock offsets are relative to the first server. If its clock is the wrong one, all others appear shifted in the
      // opposite direction.
      const wrong = index === 0 ? sids.slice(1) : [sids[index]];
      if (Math.abs(ms) <= 300) continue;
      expect(skew.map(([sid]) => sid)).toEqual(wrong);
      for (const [, found] of skew) expect(Math.abs(found - (index === 0 ? -ms : ms))).toBeLessThan(150);
    }
  });

  // Skip the "article" recording, in which only the server's start comes before the line at which the clock is set
  // back.
  test.skipIf(name.startsWith("article"))(
    "a clock that is set back by an hour in the middle of a log is handled",
    async () => {
      for (const file of files) {
        const length = (logs[file] ?? "").split("\n").length;
        for (const from of [Math.floor(length / 3), Math.floor((2 * length) / 3)]) {
          const trace = await traceLogs(
            { ...logs, [file]: shiftTimestamps(logs[file] ?? "", -hour, from) },
            { config },
          );
          expect(outcomes(trace)).toEqual(outcomes(original));
          expect(trace.divergences).toEqual([]);
          expect(trace.warnings).toMatchObject([{ file, kind: "clock-backwards" }]);
        }
      }
    },
  );
});

test.each(sample(recorded))("%s: skew is reported only for clocks that are wrong", async (name) => {
  const { header } = await traceLogs(logsOf(name), { config: configOf(name) });
  const skewed: Record<string, number[]> = { "skewed-clocks": [2, 3], "time-zones": [2, 3] };
  expect(Object.keys(header.logs?.skew ?? {}).map(Number)).toEqual(skewed[name] ?? []);
});

test("the skew is measured in a recording with deliberately wrong clocks", async () => {
  const { header, elections } = await traceLogs(logsOf("skewed-clocks"));
  const { 2: behind = 0, 3: before = 0 } = header.logs?.skew ?? {};
  expect(Math.abs(behind + 120 * second)).toBeLessThan(150);
  expect(Math.abs(before - 60 * second)).toBeLessThan(150);
  expect(elections.map(({ outcome }) => outcome)).toMatchObject([
    { kind: "elected", leader: 3, supporters: [2, 3] },
    // Server 1 starts after servers 2 and 3 have elected server 3.
    { kind: "joined", leader: 3, sids: [1] },
    { kind: "elected", leader: 1, supporters: [1, 2] },
    { kind: "joined", leader: 1, sids: [3] },
  ]);
});

test("a slow clock and a fast clock are both reported for logs without dates", async () => {
  const logs = Object.entries(logsOf("skewed-clocks"));
  const files = Object.fromEntries(logs.map(([file, text]) => [file, text.replace(/^\d{4}-\d\d-\d\d /gm, "")]));
  const { err } = await run(["trace", ...Object.keys(files)], { files });
  expect(err).toMatch(/the clock of S2 is \d+ ms behind that of S1/);
  expect(err).toMatch(/the clock of S3 is \d+ ms ahead of that of S1/);
});

test("daily restarts with identical votes are not mistaken for a skew of one day", async () => {
  const logs = logsOf("ensemble-restarts");
  const days = Object.entries(logs).map(([file, text]) => {
    const starts = text.split(/^(?=.*Reading configuration from)/m).filter(Boolean);
    // Repeat the log of the first start on three days. Each day begins with the same data, as if nothing had been
    // written in between.
    return [file, [0, 1, 2].map((day) => shiftTimestamps(starts[0] ?? "", day * 24 * hour)).join("")];
  });
  const { header, elections, divergences } = await traceLogs(Object.fromEntries(days));
  expect(header.logs?.skew).toBeUndefined();
  expect(divergences).toEqual([]);
  const aDay = [
    { kind: "elected", leader: 2, supporters: [1, 2] },
    { kind: "joined", leader: 2, sids: [3] },
  ];
  expect(elections.map(({ outcome }) => outcome)).toEqual([...aDay, ...aDay, ...aDay]);
});

test("a server on a new host that votes like its unlogged predecessor causes no skew", async () => {
  const hears = (sid: number, at: number, from: number) =>
    `2026-11-22 10:00:${String(at).padStart(2, "0")},000 [myid:${sid}] - INFO  [main:FastLeaderElection@1] - Notification: my state:LOOKING; n.sid:${from}, n.state:LOOKING, n.leader:${from}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0\n`;
  const old = hears(2, 1, 1).repeat(3);
  const logs = { "zk1.log": hears(1, 20, 1), "zk2.log": `${hears(2, 1, 2)}${old}${hears(2, 20, 1)}` };
  expect((await traceLogs(logs)).header.logs?.skew).toBeUndefined();
  const neverMet = { ...logs, "zk2.log": `${hears(2, 1, 2)}${old}` };
  expect((await traceLogs(neverMet)).header.logs?.skew).toBeUndefined();
  const answered = { ...neverMet, "zk1.log": `${hears(1, 20, 1)}${hears(1, 20, 2)}` };
  expect((await traceLogs(answered)).header.logs?.skew).toEqual({ 2: -19_000 });
});
