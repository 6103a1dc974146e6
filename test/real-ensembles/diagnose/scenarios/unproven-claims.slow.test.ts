import { describe, expect, test } from "vitest";
import { ofKind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { run } from "../../../cli/fake-io.ts";
import { follows, leads, looks, losesLeader, starts } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, notificationEntry } from "../support/log-builder.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

type Logs = Readonly<Record<number, readonly LogEntry[]>>;

function filesOf(logs: Logs, members = [1, 2, 3]): Record<string, string> {
  const texts = Object.entries(logs).map(([sid, entries]) => [`zk${sid}.log`, logOf(Number(sid), ...entries)]);
  return { ...Object.fromEntries(texts), "zoo.cfg": cfg(members) };
}

async function reportOf(logs: Logs): Promise<string> {
  const files = filesOf(logs);
  return (await run(["diagnose", ...Object.keys(files)], { files })).out.replace(/\s+/g, " ");
}

/** A wait for votes, which doubles each time. */
const waitsFrom = (seconds: number): LogEntry[] =>
  [400, 800, 1600, 3200, 6400, 12_800, 25_600].map((ms) => [
    seconds + (ms - 200) / 1000,
    `Notification time out: ${ms} ms`,
  ]);

describe("two leaders", () => {
  const olderSide = (untilSeconds: number): Logs => ({
    1: [starts(0, 1), ...follows(1, 1, 2), losesLeader(untilSeconds), ...looks(untilSeconds, 1)],
    2: [starts(0, 2), ...leads(1, 2), ...looks(untilSeconds, 2)],
  });
  const newerSide: Logs = {
    3: [starts(100, 3), ...leads(101, 3)],
    4: [starts(100, 4), ...follows(101, 4, 3)],
    5: [starts(100, 5), ...follows(101, 5, 3)],
  };
  const twoLeadersOf = async (logs: Logs) =>
    ofKind("two-leaders", (await diagnoseFiles(filesOf(logs, [1, 2, 3, 4, 5]))).findings);

  test("are reported after one of them has stepped down", async () => {
    expect(await twoLeadersOf({ ...olderSide(160), ...newerSide })).toMatchObject([
      { leaders: [2, 3], ended: { afterMs: 58_500, leader: 2, sids: [1, 2, 3, 4, 5] } },
    ]);
  });

  describe("leave the lost writes on the side that took over the other's data", () => {
    const takesSnapshot = (seconds: number, sid: number, leader: number): LogEntry[] => [
      ...looks(seconds, sid),
      notificationEntry(seconds + 0.1, leader, "LEADING"),
      [seconds + 0.2, "FOLLOWING"],
      [seconds + 0.3, "Getting a snapshot from leader 0x200000007"],
      [seconds + 0.5, "Peer state changed: following - broadcast"],
    ];
    const goesOn: LogEntry = [200, "Processing srvr command from /127.0.0.1:1"];
    const holdersAfter = async (later: Logs, unlogged?: number) => {
      const split = Object.entries({ ...olderSide(160), ...newerSide }).filter(([sid]) => Number(sid) !== unlogged);
      const logs = split.map(([sid, entries]) => [sid, [...entries, ...(later[Number(sid)] ?? [])]]);
      return (await twoLeadersOf(Object.fromEntries(logs)))[0]?.ended?.sids;
    };

    test("if that side stopped first", async () => {
      expect(await holdersAfter({ 1: takesSnapshot(170, 1, 3), 2: takesSnapshot(170, 2, 3) })).toEqual([1, 2]);
    });

    test("or that follows the other side's leader, even if its logs show no snapshot", async () => {
      const joins = (sid: number) => takesSnapshot(170, sid, 3).filter(([, text]) => !text.includes("snapshot"));
      expect(await holdersAfter({ 1: joins(1), 2: joins(2) })).toEqual([1, 2]);
      expect(await holdersAfter({ 1: joins(1) })).toEqual([1, 2, 3, 4, 5]);
    });

    test("if the side that stopped first wins the next election", async () => {
      const losers = [3, 4, 5].map((sid) => [sid, takesSnapshot(170, sid, 2)]);
      const later = { 1: follows(170, 1, 2), 2: leads(170, 2), ...Object.fromEntries(losers) };
      expect(await holdersAfter(later)).toEqual([3, 4, 5]);
    });

    test("but a snapshot from a server's own leader decides nothing", async () => {
      expect(await holdersAfter({ 4: takesSnapshot(170, 4, 3) })).toEqual([1, 2, 3, 4, 5]);
    });

    const electsAndTakesSnapshot = (seconds: number, sid: number, leader: number): LogEntry[] =>
      follows(seconds, sid, leader).toSpliced(-1, 0, [seconds + 0.3, "Getting a snapshot from leader 0x200000007"]);

    test.each([
      ["joins", takesSnapshot],
      ["elects", electsAndTakesSnapshot],
    ])("nor does it if a server %s a leader without a log, while the other side leads again", async (_, syncs) => {
      const later = { 1: follows(162, 1, 2), 2: [...leads(162, 2), goesOn], 3: syncs(170, 3, 5), 4: syncs(170, 4, 5) };
      expect(await holdersAfter(later, 5)).toEqual([1, 2, 3, 4]);
    });

    test("nor does one after the server has already joined another leader", async () => {
      const joins = (seconds: number, sid: number, leader: number) =>
        takesSnapshot(seconds, sid, leader).map(
          ([at, text]): LogEntry => [at, text.replace("snapshot from", "diff from the")],
        );
      const later = {
        1: [...joins(165, 1, 3), ...follows(180, 1, 2)],
        2: [...joins(165, 2, 3), ...leads(180, 2), goesOn],
        4: [...joins(170, 4, 3), ...takesSnapshot(190, 4, 2)],
      };
      expect(await holdersAfter(later)).toEqual([1, 2, 3, 4, 5]);
    });

    test("if the other side's leader wins an election of both", async () => {
      const losers = [3, 4, 5].map((sid) => [sid, electsAndTakesSnapshot(170, sid, 2)]);
      const later = { 1: follows(170, 1, 2), 2: leads(170, 2), ...Object.fromEntries(losers) };
      expect(await holdersAfter(later)).toEqual([3, 4, 5]);
    });
  });

  test("are not reported if the older one steps down within syncLimit", async () => {
    expect(await twoLeadersOf({ ...olderSide(110), ...newerSide })).toEqual([]);
  });

  test("are not reported if only the older leader's own log overlaps, as after a pause", async () => {
    const { 1: follower = [] } = olderSide(90);
    expect(await twoLeadersOf({ ...olderSide(160), 1: follower, ...newerSide })).toEqual([]);
  });
});

describe("a thread that died", () => {
  const dies = (seconds: number, cause: string): LogEntry => [
    seconds,
    "Severe unrecoverable error, from thread : SyncThread:1",
    cause,
  ];

  test("is not called an exit, even if the server was restarted later", async () => {
    const bug = "java.lang.NullPointerException: sock is null";
    const report = await reportOf({ 1: [...follows(1, 1, 2), dies(5, bug), starts(60, 1), ...follows(61, 1, 2)] });
    expect(report).toContain("A thread of S1 died: sock is null.");
    expect(report).not.toContain("exited");
  });

  test("of a full disk is called an exit only if the log shows one", async () => {
    const full = dies(5, "java.io.IOException: No space left on device");
    expect(await reportOf({ 1: [full] })).toContain("S1 cannot write its files");
    expect(await reportOf({ 1: [full, [5, "Exiting JVM with code 1"]] })).toContain("S1 exited because");
  });

  test("is explained by the name of an exception that has no message", async () => {
    const report = await reportOf({ 1: [dies(5, "java.nio.channels.ClosedChannelException: null")] });
    expect(report).toContain("A thread of S1 died: java.nio.channels.ClosedChannelException.");
  });
});

test("a follower's log that ends before its leader was lost does not show that there is a leader", async () => {
  const { findings } = await diagnoseFiles(
    filesOf({
      1: [starts(0, 1), ...follows(1, 1, 3), losesLeader(20), ...looks(20, 1), ...waitsFrom(20)],
      2: [starts(0, 2), ...follows(1, 2, 3)],
      3: [starts(0, 3), ...leads(1, 3)],
    }),
  );
  expect(findings).toMatchObject([{ kind: "no-quorum", looking: [1], perhaps: [2, 3] }]);
});

test("a peer that takes long to start is not said to run without voting", async () => {
  const { findings, explained } = await diagnoseFiles(
    filesOf({
      1: [starts(5, 1), ...follows(30, 1, 3)],
      3: [starts(0, 3), ...looks(1, 3), ...waitsFrom(1), notificationEntry(30, 1), ...leads(30, 3).slice(3)],
    }),
  );
  expect(ofKind("one-way", [...findings, ...explained])).toEqual([]);
});
