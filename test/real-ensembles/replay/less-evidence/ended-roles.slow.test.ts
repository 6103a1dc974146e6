/** A role ends with its evidence: where no log speaks for a server, its state is unknown. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { looks, startsWith } from "../../diagnose/support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry } from "../../diagnose/support/log-builder.ts";
import { readSpecialLogs } from "../../diagnose/support/special-logs.ts";
import { readLogs } from "../../logs/support/all-recordings.ts";
import { type Logs, logsOf, traceLogs } from "../support/trace-logs.ts";
import { listUnevenCuts, parseTime, readServerLogs, toFiles } from "./cuts.ts";

const unwrap = (text: string) => text.replace(/\s+/g, " ");

async function ask(command: string, files: Logs, ...options: string[]): Promise<string> {
  return unwrap((await run([command, ...Object.keys(files), ...options], { files })).out);
}

async function tableOf(files: Logs, selection = ["--all"]): Promise<string> {
  const { out } = await run(["trace", ...Object.keys(files), ...selection], { files });
  return unwrap((await run(["table", "-", "--full"], { stdin: out })).out);
}

const serviceOf = async (files: Logs) => JSON.parse(await ask("diagnose", files, "--json")).service;
const cutOf = (name: string, cut: string) => listUnevenCuts(readServerLogs(name)).get(cut) ?? {};

describe("a server without a log", () => {
  test("is unknown from the end of its leader's term until it reports its new leader", async () => {
    const table = await tableOf(readSpecialLogs("one-log-two-restarts"));
    expect(table).toContain("S2 stops unknown down unknown");
    expect(table).toContain("S2 joins S3 FOLLOWING FOLLOWING LEADING");
    expect(table).not.toContain("silent");
  });

  test("is not frozen when its leader was, and does not join that deposed leader", async () => {
    const files = readSpecialLogs("paused-leader-own-log");
    const text = await ask("explain", files);
    expect(text).toMatch(/^S3 leads/);
    expect(text).not.toContain("frozen");
    expect(text).not.toContain("S1 learns that S2 is the leader");
    expect(await tableOf(files)).toContain("14:36:38 LOOKING silent LOOKING");
  });

  test.each([
    ["only its changed vote arrived", "leader-log-one-hung", "S3", "for S4"],
    ["the winner's decision is in no log", "paused-leader-own-log", "S1", "for S3"],
  ])("is not said to have no vote if %s", async (_, recording, server, vote) => {
    const files = readSpecialLogs(recording);
    const text = await ask("explain", files);
    expect(text).toContain(`A vote arrives from ${server}, ${vote}`);
    expect(text).toContain(`${server} FOLLOWING; the trace does not show why it lost`);
    expect(await ask("explain", files, "--lang", "zh")).toContain(
      `${server} 处于 FOLLOWING；从 trace 看不出落选的原因`,
    );
  });

  test("shares one line with the other followers whose reason is unknown", async () => {
    const files = { "zk5.log": readLogs("fixtures/logs/cold-start-sequential")["zookeeper-5.log"] ?? "" };
    expect(await ask("explain", files)).toContain("S1, S2, S4 FOLLOWING; the trace does not show why they lost");
  });

  test("does not put the reason for a missing leader in doubt", async () => {
    const files = { "zk3.log": readLogs("fixtures/logs/cut-in-halves")["zookeeper-3.log"] ?? "" };
    expect(await ask("explain", files)).toContain("S1, S2 the trace shows too little about them");
    expect(await ask("explain", files, "--lang", "zh")).toContain("S1、S2 trace 中相关的记录太少");
  });

  test("is silent if it led, and a follower logged a timeout", async () => {
    expect(await tableOf(cutOf("paused-leader", "without S3"), [])).toContain("Leader S3 falls silent");
  });

  test("does not begin another election when its old vote reaches a paused server", async () => {
    const { events } = await traceLogs(cutOf("paused-leader", "without S2"));
    const states = events.flatMap((event) => (event.type === "state" && event.sid === 2 ? event.to : []));
    expect(states).toEqual(["LOOKING", "FOLLOWING", "LOOKING", "LEADING"]);
  });

  test("leads until it goes down, even if it never reported that it leads", async () => {
    for (const sid of [1, 2]) {
      const own = toFiles(readServerLogs("leader-crash").filter((log) => log.sid === sid));
      expect(await tableOf(own, [])).toContain("at first FOLLOWING FOLLOWING LEADING FOLLOWING FOLLOWING");
    }
  });

  test("is no spare", async () => {
    const text = await ask("diagnose", readSpecialLogs("leader-log-one-hung"));
    expect(text).toContain("S5 leads, and S3 and S4 follow");
    expect(text).toMatch(/Effect: S1 cannot vote\. Caution: .* Fix: Start S1/);
  });
});

describe("a follower's log ends", () => {
  test("it is silent if it misses the next election", async () => {
    expect(await tableOf(readSpecialLogs("hung"))).toContain("silent");
  });

  test("it is unknown if its votes show that it took part", async () => {
    const table = await tableOf(cutOf("deposed-leader", "S1 copied early"));
    expect(table).toContain("S2 is elected unknown");
  });
});

describe("a server that starts a day after the election gets each peer's last vote again", () => {
  const files = readSpecialLogs("follower-restarted-next-day");

  test("that is neither a clock difference nor an election", async () => {
    const { header, elections } = await traceLogs(files);
    expect(header.logs?.skew).toBeUndefined();
    expect(elections.map(({ outcome }) => outcome.kind)).toEqual(["elected", "joined"]);
  });

  test("if the leader's clock is an hour behind, the old vote does not change that difference", async () => {
    const earlier = (_: string, hour: string) => ` ${Number(hour) - 1}:`;
    const { header } = await traceLogs({
      ...files,
      "zk5.log": files["zk5.log"]?.replace(/(?<=^\S+) (\d\d):/gm, earlier) ?? "",
    });
    expect(header.logs?.skew).toEqual({ 5: expect.closeTo(-3_600_000, -4) });
  });

  test("if that server's own clock is an hour ahead, two copies of the old vote do not outweigh its new vote", async () => {
    const [start, ahead] = [20_000, 3600];
    const received = [2, 1, 1].map((from) => notificationEntry(start + ahead, from));
    const { header } = await traceLogs({
      "zk1.log": logOf(1, ...looks(1, 1), notificationEntry(1, 1), notificationEntry(start, 2)),
      "zk2.log": logOf(2, ...looks(start + ahead, 2), ...received),
    });
    expect(header.logs?.skew).toEqual({ 2: 3_600_000 });
  });

  test.each([
    [1, 3601, -3_600_000],
    [3601, 1, 3_600_000],
  ])("a last vote that fits the other votes still counts: S2 votes at %i s, and S1 at %i s", async (two, one, ms) => {
    // Each vote takes 100 ms, which cancels out only if both directions count.
    const exchange = (seconds: number, sid: number, peer: number) =>
      logOf(sid, ...looks(seconds, sid), notificationEntry(seconds, sid), notificationEntry(seconds + 0.1, peer));
    const { header } = await traceLogs({ "zk1.log": exchange(one, 1, 2), "zk2.log": exchange(two, 2, 1) });
    expect(header.logs?.skew).toEqual({ 2: ms });
  });

  test("a vote that its sender has since replaced cannot be resent, so it does show a clock difference", async () => {
    const votesAt = (seconds: number) => [
      notificationEntry(seconds, 1),
      notificationEntry(seconds + 2, 1, "LOOKING", 2),
    ];
    const { header } = await traceLogs({
      "zk1.log": logOf(1, ...looks(1, 1), ...votesAt(1)),
      "zk2.log": logOf(2, ...looks(3601, 2), ...votesAt(3601)),
    });
    expect(header.logs?.skew).toEqual({ 2: 3_600_000 });
  });
});

describe("the length of an outage", () => {
  const restarts = readSpecialLogs("one-log-two-restarts");

  test("ends when the leader serves, not when the last server joins", async () => {
    expect(await ask("explain", restarts)).toContain("now serves clients. Clients could not write for 1,178 ms.");
  });

  test("is not given if a leader that no log shows may have served meanwhile", async () => {
    expect(await tableOf(restarts)).toMatch(/not replaced\. Clients could not write for at least 1,178 ms\. $/);
    const { elections } = await traceLogs(restarts);
    expect(elections.flatMap(({ withoutServiceMs }) => withoutServiceMs ?? [])).toEqual([1178]);
  });

  test("ends when a follower serves, if the new leader has no log", async () => {
    expect(await ask("explain", cutOf("leader-crash", "only S4"))).toMatch(/could not write for 5\d\d ms/);
  });

  test("is a minimum if only the next start shows the crash", async () => {
    expect(await tableOf(logsOf("lagging-follower"))).toContain("could not write for at least 1,864 ms");
  });

  test("is not given if the old leader goes on serving with its own member list", async () => {
    const table = await tableOf(readLogs("fixtures/incidents/186-split-brain"));
    expect(table).toContain("S2 and S3 were LEADING at the same time");
    expect(table).not.toContain("could not write");
  });

  test.each([
    [5, [5300]],
    [7200, []],
  ])("with only the log of a leader that is down for %i s, it is %j", async (downSeconds, lengths) => {
    const term = (seconds: number): LogEntry[] => [
      [seconds, "Starting quorum peer, myid=3"],
      ...looks(seconds, 3),
      ...[3, 1, 2].map((from) => notificationEntry(seconds, from, "LOOKING", 3)),
      [seconds + 0.2, "LEADING"],
      [seconds + 0.3, "Peer state changed: leading - broadcast"],
    ];
    const log = logOf(3, ...term(1), [10, "Exiting JVM with code 1"], ...term(10 + downSeconds));
    const { elections } = await traceLogs({ "zk3.log": log });
    expect(elections.flatMap(({ withoutServiceMs }) => withoutServiceMs ?? [])).toEqual(lengths);
  });
});

describe("who leads", () => {
  test("a server that was down does not lose by the epoch that it had afterwards", async () => {
    const text = await ask("explain", readSpecialLogs("quorum-returns"));
    expect(text).toContain("S3 lower epoch (1 < 3) S5 down during the election, and came back later");
  });

  test("a server whose process was already starting during the election is not called down", async () => {
    const text = await ask("explain", logsOf("restarted-ensemble"));
    expect(text).toContain("S2 same zxid, lower sid (2 < 3)");
  });

  test("a server whose process started four seconds after the election was down", async () => {
    const text = await ask("explain", logsOf("lagging-follower"));
    expect(text).toContain("S1 down during the election, and came back later");
  });

  test("a server that first starts after a new ensemble's election would have lost by its sid", async () => {
    const text = await ask("explain", readLogs("fixtures/incidents/2001-kill-follower"));
    expect(text).toContain("Why not the others S1, S2 same zxid, lower sid");
  });

  test("a higher epoch from before the data was wiped does not end the leader's term", async () => {
    const startsAgain = (sid: number) => startsWith(600, sid, { zxid: "0x0", epoch: 0, leader: 3 });
    const files = {
      "zk1.log": logOf(1, ...startsWith(0, 1, { zxid: "0x700000001", epoch: 7, leader: 3 }), ...startsAgain(1)),
      "zk3.log": logOf(3, ...startsAgain(3)),
    };
    expect(await serviceOf(files)).toMatchObject({ leader: 3, isSeen: true });
  });

  test("a leader whose log ends before a later epoch is not named", async () => {
    const files = readSpecialLogs("tails-of-a-dead-leader");
    expect(await serviceOf(files)).toMatchObject({ leader: null, missing: [] });
    expect(await ask("explain", files)).not.toMatch(/S2 (leads|is LEADING)/);
    expect(await tableOf(files)).toContain("S4 stops unknown unknown FOLLOWING down");
  });

  test("diagnose asks for longer logs, and not for more, if every server has one", async () => {
    const text = await ask("diagnose", readSpecialLogs("tails-of-a-dead-leader"));
    expect(text).toContain("Or provide the complete logs of all servers.");
    expect(text).not.toContain("also provide");
  });

  test("a leader that is elected again is not said to have led throughout", async () => {
    const text = await ask("explain", readSpecialLogs("tails-new-leader"));
    expect(text).toMatch(/^S2 leads/);
    expect(text).not.toContain("no new leader");
  });

  test("a leader that a reconfiguration removes is no second leader", async () => {
    const endMs = parseTime("2026-12-29 22:55:16,000");
    const logs = readServerLogs("with-reconfigured-members").filter(({ sid }) => sid <= 5);
    const files = toFiles(logs.map((log) => ({ ...log, lines: log.lines.filter(({ ms }) => ms <= endMs) })));
    expect(await ask("explain", files, "--brief")).toMatch(/^S2 leads: it took over/);
  });

  const follows: LogEntry[] = [
    [1.3, "FOLLOWING"],
    [1.4, "Peer state changed: following - broadcast"],
    [5, "Committing global session 0x1000000aa0001"],
  ];
  const votesForS2 = [notificationEntry(1, 1), notificationEntry(1, 2), notificationEntry(1, 1, "LOOKING", 2)];
  const claimOfS3 = notificationEntry(1, 3, "LEADING");

  test.each<[string, LogEntry[], number]>([
    ["is alone with its claim", [claimOfS3], 2],
    ["answers after its successor", [notificationEntry(1, 2, "LEADING"), claimOfS3], 2],
    ["is confirmed by the other server", [claimOfS3, notificationEntry(1, 2, "FOLLOWING", 3)], 3],
  ])("S1 votes for S2, and S3 says that it leads and %s", async (_, replies, leader) => {
    const files = { "zk1.log": logOf(1, ...looks(1, 1), ...votesForS2, ...replies, ...follows) };
    expect((await serviceOf(files)).leader).toBe(leader);
  });
});
