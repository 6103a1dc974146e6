import { expect, test } from "vitest";
import { electionPatterns } from "../../../../src/real-ensembles/logs/patterns/election-messages.ts";
import { failurePatterns } from "../../../../src/real-ensembles/logs/patterns/failures.ts";
import { readLog } from "../../../../src/real-ensembles/logs/read/read-log.ts";
import { inferStates } from "../../../../src/real-ensembles/logs/server-states/infer-states.ts";
import { MergedLogs } from "../../../../src/real-ensembles/logs/server-states/merge-logs.ts";
import { markSecondProcesses } from "../../../../src/real-ensembles/logs/server-states/second-process.ts";
import type { ServerStates } from "../../../../src/real-ensembles/logs/server-states/server-states.ts";
import type { StateContext } from "../../../../src/real-ensembles/logs/server-states/state-context.ts";
import { maxChanges, StateRecorder } from "../../../../src/real-ensembles/logs/server-states/state-recorder.ts";
import { shiftTimestamp } from "../../../../src/real-ensembles/logs/time/shift-timestamp.ts";
import { slowTest } from "../../../support/tiers.ts";
import { broken, follows, leads, looks, losesLeader, starts } from "../../diagnose/support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry } from "../../diagnose/support/log-builder.ts";

type Logs = Readonly<Record<number, readonly LogEntry[]>>;

const at = (seconds: number) => Date.UTC(2026, 10, 22, 10) + seconds * 1000;

async function record(logs: Logs): Promise<StateRecorder> {
  let stream = 0;
  const options = { patterns: [...electionPatterns, ...failurePatterns], nextStream: () => stream++, warn: () => {} };
  const sources = Object.entries(logs).map(([sid, entries]) => {
    async function* chunks() {
      yield Buffer.from(logOf(Number(sid), ...entries));
    }
    return readLog({ file: `zk${sid}.log`, chunks: chunks() }, options);
  });
  const timeline = new MergedLogs(sources.map(markSecondProcesses));
  await timeline.open();
  const recorder = new StateRecorder();
  for await (const batch of timeline.read()) for (const { record, died } of batch) recorder.add(record, died);
  return recorder;
}

/** For three voters and a syncLimit of 10 s. */
async function statesOf(logs: Logs, context: Partial<StateContext> = {}): Promise<ServerStates> {
  return inferStates(await record(logs), {
    votersAt: () => [1, 2, 3],
    isQuorum: (sids) => sids.length >= 2,
    membersSinceMs: Number.NEGATIVE_INFINITY,
    syncLimitMs: 10_000,
    lastLineMs: new Map(),
    endMs: at(Math.max(...Object.values(logs).map((entries) => entries.at(-1)?.[0] ?? 0))),
    reports: new Map(),
    logEnds: [],
    hasOnlyWarnings: false,
    excerpts: new Set(),
    ...context,
  });
}

const follower = (sid: number) => [starts(0, sid), ...follows(1, sid, 3)];
const leader = [starts(0, 3), ...leads(1, 3)];
const timedOut = "java.net.SocketTimeoutException: Read timed out";

test("a server goes through its logged states, and is down from the moment that a peer loses it", async () => {
  const states = await statesOf({ 1: [...follower(1), starts(100, 1)], 3: [...leader, broken(60, 1, 3)] });
  const seen = [-1, 0, 1.1, 1.3, 59, 61, 100].map((seconds) => states.stateAt(1, at(seconds)));
  expect(seen).toEqual(["unknown", "starting", "looking", "synchronizing", "serving", "down", "starting"]);
  expect(states.changeAt(1, at(61))?.evidence.file).toBe("zk3.log");
  expect(states.ranDuring(1, { from: at(40), to: at(100) }, 20_000)).toBe(true);
  expect(states.ranDuring(1, { from: at(61), to: at(100) }, 1)).toBe(false);
  expect([states.servedAfter(1, at(30)), states.servedAfter(1, at(70))]).toEqual([true, false]);
});

test("a server without a log is unknown, and may be a part of the quorum", async () => {
  const states = await statesOf({ 1: [...follower(1), starts(100, 1)], 3: [...leader, broken(60, 1, 3)] });
  expect(states.stateAt(2, at(70))).toBe("unknown");
  expect(states.quorumAt(at(70))).toBe(true);
  expect(states.quorumAt(at(1.1))).toBe(false);
  expect(states.quorumAt(at(-1))).toBeUndefined();
});

test("if no peer saw a server stop, it is unknown from its last line until its next start", async () => {
  const states = await statesOf({ 1: [...follower(1), starts(100, 1)] });
  expect(states.stateAt(1, at(50))).toBe("unknown");
  expect(states.ranDuring(1, { from: at(2), to: at(100) }, 1)).toBe(false);
});

test("a leader is silent from syncLimit before its followers time out", async () => {
  const logs = {
    1: [...follower(1), losesLeader(60, timedOut), ...follows(60, 1, 2)],
    2: [...follower(2), losesLeader(60, timedOut), ...leads(60, 2)],
    3: leader,
  };
  const states = await statesOf(logs);
  expect([49, 51, 70].map((seconds) => states.stateAt(3, at(seconds)))).toEqual(["serving", "silent", "silent"]);
  expect([49, 51, 70].map((seconds) => states.quorumAt(at(seconds)))).toEqual([true, false, true]);
  const withoutLimit = await statesOf(logs, { syncLimitMs: undefined });
  expect(withoutLimit.changesOf(3).at(-1)).toMatchObject({ state: "silent", ms: at(60), bound: "latest" });
});

test("a leader that one follower times out on keeps serving", async () => {
  const cutOff = [...follower(1), losesLeader(60, timedOut), ...looks(60, 1)];
  const states = await statesOf({ 1: cutOff, 2: follower(2), 3: leader });
  expect([1, 2, 3].map((sid) => states.stateAt(sid, at(55)))).toEqual(["cut-off", "serving", "serving"]);
});

test("a log that ends before a change of leader does not show the server's later state", async () => {
  const states = await statesOf({
    1: follower(1),
    2: [...follower(2), losesLeader(60), ...leads(60, 2)],
  });
  expect(states.finalState(1)).toBe("unknown");
});

test("a log that ends during an election does not show the state after a peer heard from the server", async () => {
  const logs = { 1: [starts(0, 1), ...looks(1, 1)], 3: [...leader, notificationEntry(30, 1, "FOLLOWING", 3)] };
  expect((await statesOf(logs)).stateAt(1, at(20))).toBe("unknown");
});

test("a log with only warnings, or with gaps, shows that the server ran but not its state", async () => {
  const warnings = await statesOf({ 1: [losesLeader(0), losesLeader(60)] });
  expect(warnings.stateAt(1, at(30))).toBe("running");
  const excerpt = await statesOf({ 1: [...looks(0, 1), ...looks(60, 1)] }, { excerpts: new Set([1]) });
  expect(excerpt.stateAt(1, at(30))).toBe("running");
});

test("starting a server that already runs is no restart", async () => {
  const aborted: LogEntry = [
    61,
    "Unexpected exception, exiting abnormally",
    "java.net.BindException: Address already in use",
  ];
  const states = await statesOf({ 1: [...follower(1), starts(60, 1), aborted, [61, "Exiting JVM with code 1"]] });
  expect(states.changesOf(1).at(-1)).toMatchObject({ state: "serving", ms: at(1.5) });
});

slowTest("the record keeps only the latest changes of a long log, and says since when it is complete", async () => {
  const cycles = Array.from({ length: maxChanges }, (_, count) => count * 2);
  const entries = cycles.flatMap((seconds): LogEntry[] => [
    [seconds, "Peer state changed: following - broadcast"],
    losesLeader(seconds + 1, timedOut),
    losesLeader(seconds + 1, timedOut),
    [seconds + 1, "Peer state changed: looking"],
  ]);
  const { servers, timeouts, completeSinceMs } = await record({ 1: entries });
  const { changes = [] } = servers.get(1) ?? {};
  expect(Math.max(changes.length, timeouts.length)).toBeLessThanOrEqual(maxChanges);
  expect(completeSinceMs).toBeGreaterThanOrEqual(changes[0]?.ms ?? Number.NaN);
  expect(changes.at(-1)?.ms).toBe(at(2 * maxChanges - 1));
});

test.each([
  ["2026-03-01 00:00:04,250", "2026-02-28 23:59:54,250"],
  ["2026-03-01T12:00:04.250123Z", "2026-03-01T11:59:54.250123Z"],
  ["Mar  1 12:00:04", "Mar  1 11:59:54"],
  ["00:00:04", "23:59:54"],
  ["Mar  1 00:00:04", "Mar  1 00:00:04"],
])("10 s before %s is written as %s", (timestamp, expected) => {
  expect(shiftTimestamp(timestamp, -10_000)).toBe(expected);
});
