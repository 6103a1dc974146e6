import { describe, expect, test } from "vitest";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import { broken, follows, leads, rejoins, starts } from "../../support/ensemble-logs.ts";
import { type LogEntry, notificationEntry } from "../../support/log-builder.ts";
import { works } from "../../support/long-logs.ts";
import { logsOf } from "../../support/small-ensembles.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const day = 40_000;
const restarts = (sid: number, ...times: number[]) => times.flatMap((at) => [starts(at, sid), ...rejoins(at, sid, 3)]);
const follower = (sid: number, ...times: number[]) => [
  starts(0, sid),
  ...follows(0, sid, 3),
  ...restarts(sid, ...times),
];
const leaderUntil = (end: number) => [starts(0, 3), ...leads(0, 3), works(end)];

async function seriesIn(logs: Record<number, LogEntry[]>): Promise<string[]> {
  const { findings } = await diagnoseFiles(logsOf(logs));
  return findings.flatMap((one) =>
    one.kind === "stopped-outside" ? `${one.past ? "resolved" : one.severity} S${one.sids}: ${one.starts} starts` : [],
  );
}

describe("three quick restarts of one server", () => {
  const loop = follower(1, 10, 20, 30);

  test("are an error if another server ran through them", async () => {
    expect(await seriesIn({ 1: loop, 3: leaderUntil(35) })).toEqual(["error S1: 4 starts"]);
  });

  test("stay an error if a second server was restarted twice meanwhile", async () => {
    expect(await seriesIn({ 1: loop, 2: follower(2, 15, 25), 3: leaderUntil(35) })).toEqual(["error S1,2: 7 starts"]);
  });

  test("count even if the first process began long before", async () => {
    const logs = { 1: follower(1, day, day + 10, day + 20), 3: leaderUntil(day + 25) };
    expect(await seriesIn(logs)).toEqual(["error S1: 3 starts"]);
  });

  slowTest("are resolved once the server has stayed up for three of their intervals", async () => {
    expect(await seriesIn({ 1: loop, 3: leaderUntil(55) })).toEqual(["error S1: 4 starts"]);
    expect(await seriesIn({ 1: [...loop, works(65)], 3: leaderUntil(65) })).toEqual(["resolved S1: 4 starts"]);
  });

  sampleEach([
    ["before", [3000, 3010, 3020]],
    ["after", [day, day + 10, day + 20, day + 1800]],
  ])("are resolved as soon, although the server also started long %s them", async (_, times) => {
    const end = Math.max(...times) + 60;
    const logs = { 1: [...follower(1, ...times), works(end)], 3: leaderUntil(end) };
    expect(await seriesIn(logs)).toEqual(["resolved S1: 3 starts"]);
  });

  test("are still an error if they have just followed a long run", async () => {
    const logs = { 1: follower(1, 3000, 3010, 3020), 3: leaderUntil(3025) };
    expect(await seriesIn(logs)).toEqual(["error S1: 3 starts"]);
  });

  sampleEach<[string, Record<number, LogEntry[]>]>([
    ["there is no other log", {}],
    ["the other log ends before the last restart", { 3: leaderUntil(25) }],
    ["the other log begins after the first restart", { 2: [...rejoins(15, 2, 3), works(35)] }],
    ["the other server was restarted meanwhile", { 2: [...follower(2, 25), works(35)] }],
    [
      "the other log is an excerpt",
      { 2: [...follower(2, 25), ...rejoins(35, 2, 3)].filter(([, text]) => text.startsWith("Peer state changed")) },
    ],
    ["the other log has only warnings", { 3: [5, 35].map((at) => [at, "Unable to read additional data from client"]) }],
  ])("are a note if %s", async (_, others) => {
    expect(await seriesIn({ 1: loop, ...others })).toEqual(["note S1: 4 starts"]);
  });
});

slowTest("two restarts are no series", async () => {
  expect(await seriesIn({ 1: follower(1, 10, 20), 3: leaderUntil(25) })).toEqual([]);
  expect(await seriesIn({ 1: follower(1, day, day + 10), 3: leaderUntil(day + 15) })).toEqual([]);
});

sampleEach([3, 4, 8])("%i quick rolling restarts share one note", async (count) => {
  const rounds = Array.from({ length: count }, (_, round) => 5 + 12 * round);
  const logOf = (sid: number) => [...follower(sid, ...rounds.map((at) => at + 4 * sid)), works(12 * count + 20)];
  expect(await seriesIn({ 1: logOf(1), 2: logOf(2) })).toEqual([`note S1,2: ${2 * (count + 1)} starts`]);
});

test("an old series of another server is told apart from today's", async () => {
  const logs = {
    1: follower(1, day, day + 10, day + 20),
    2: [...follower(2, 10, 20, 30), works(day + 25)],
    3: leaderUntil(day + 25),
  };
  expect(await seriesIn(logs)).toEqual(["error S1: 3 starts", "resolved S2: 4 starts"]);
});

test("a later note does not replace an earlier loop", async () => {
  const log = follower(1, 60, 120, 180, day, day + 5, day + 10);
  expect(await seriesIn({ 1: log })).toEqual(["resolved S1: 4 starts", "note S1: 3 starts"]);
});

describe("restarts that are minutes apart", () => {
  const every = (seconds: number, count: number) => Array.from({ length: count }, (_, at) => seconds * (at + 1));
  const logsWith = (times: number[]) => ({ 1: follower(1, ...times), 3: leaderUntil(Math.max(...times) + 5) });

  test.each([
    [every(900, 3), "note"],
    [every(301, 9), "note"],
    [every(301, 10), "error"],
    [every(299, 3), "error"],
    [[900, 1800, 1860, 2700], "error"],
  ])("at %j s are a(n) %s", async (times, severity) => {
    expect(await seriesIn(logsWith(times))).toEqual([`${severity} S1: ${times.length + 1} starts`]);
  });

  test("are a note if all servers restart in turn, four times", async () => {
    const logOf = (sid: number) => [...follower(sid, ...every(600, 4).map((at) => at + 30 * sid)), works(2500)];
    expect(await seriesIn({ 1: logOf(1), 2: logOf(2) })).toEqual(["note S1,2: 10 starts"]);
  });

  test("are an error if each run was short, and a slow supervisor restarts the server", async () => {
    const leader = [starts(0, 3), ...leads(0, 3), ...[30, 930, 1830].map((at) => broken(at, 1, 3)), works(2705)];
    const own = [0, 900, 1800, 2700].flatMap((at) => [starts(at, 1), ...rejoins(at, 1, 3)]);
    const votes = [900, 1800].map((at) => notificationEntry(at, 1));
    const logs = { 1: own, 3: [...leader, ...votes].sort(([a], [b]) => a - b) };
    expect(await seriesIn(logs)).toEqual(["error S1: 4 starts"]);
  });

  test.each([
    ["some server", "error", "Out of memory: Killed process 4242 (java) total-vm:4000000kB, anon-rss:2000000kB\n"],
    ["this server", "error", `$ docker inspect --format '{{json .State}}' zoo1\n{"OOMKilled":true,"ExitCode":137}\n`],
    ["another server", "note", `$ docker inspect --format '{{json .State}}' zoo3\n{"OOMKilled":true,"ExitCode":137}\n`],
  ])("with a kill of %s are a(n) %s", async (_, severity, kill) => {
    const { findings, explained } = await diagnoseFiles({ ...logsOf(logsWith(every(900, 3))), "kill.txt": kill });
    expect(findings.map(({ kind }) => kind)).toContain("killed");
    expect([...findings, ...explained].find(({ kind }) => kind === "stopped-outside")?.severity).toBe(severity);
  });
});
