/** A log speaks only for the time that it covers. */
import { describe, expect, test } from "vitest";
import { timelineOf } from "../../../../src/core/timeline/timeline.ts";
import { run } from "../../../cli/fake-io.ts";
import { viewOfLines } from "../../../core/referee/runs.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { looks } from "../../diagnose/support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry } from "../../diagnose/support/log-builder.ts";
import { type Logs, logsOf, traceLogs } from "../support/trace-logs.ts";
import { fromLastStart, listEarlierEnds, readServerLogs, toFiles } from "./cuts.ts";

async function explain(files: Logs): Promise<string> {
  return (await run(["explain", ...Object.keys(files)], { files })).out.replace(/\s+/g, " ");
}

async function statesOf(sid: number, files: Logs): Promise<string[]> {
  const { events } = await traceLogs(files);
  return events.flatMap((event) => (event.type === "state" && event.sid === sid ? event.to : []));
}

const tailsOf = (name: string, lines = 20) => toFiles(readServerLogs(name), () => -lines);

function onlyLogOf(sid: number, name: string): Logs {
  return toFiles(readServerLogs(name).filter((log) => log.sid === sid));
}

describe("the leader is stopped, and its next start overwrites its log", () => {
  const name = "rejoin-established";
  const files = fromLastStart(readServerLogs(name));

  test("the trace still has all its states", async () => {
    expect(await statesOf(3, files)).toEqual(["LOOKING", "LEADING", "DOWN", "LOOKING", "FOLLOWING"]);
    expect(await statesOf(3, files)).toEqual(await statesOf(3, logsOf(name)));
  });

  test("it lost the next election because it was down", async () => {
    expect(await explain(files)).toContain("S3 down during the election, and came back later");
  });
});

describe("the last lines of each log", () => {
  test.each([
    ["3.5.8-seq3-leader-killed", 3],
    ["lagging-follower", 3],
    ["rejoin-established", 5],
  ])("%s: a join after the leader's last lines does not hide the leader", async (name, leader) => {
    expect(await explain(tailsOf(name))).toMatch(new RegExp(`^S${leader} leads`));
  });

  test("a leader whose log has ended is no second leader", async () => {
    const text = await explain(tailsOf("3.8.0-two-leaders-killed-120ms"));
    expect(text).toMatch(/^S3 leads/);
    expect(text).not.toContain("both LEADING");
  });

  test("logs that begin in an election after the leader's last line do not show a leader", async () => {
    const files = toFiles(readServerLogs("hierarchical"), () => -10);
    expect(await explain(files)).not.toMatch(/S\d leads/);
  });

  test("a leader that hands over in a reconfiguration does not stop, if its log goes on", async () => {
    const files = toFiles(readServerLogs("left-behind"), () => -200);
    expect(await statesOf(2, files)).toEqual(["LEADING", "FOLLOWING", "DOWN"]);
  });

  test("a vote from an earlier join is not told as part of the election", async () => {
    const text = await explain(tailsOf("leader-crash", 60));
    expect(text).toMatch(/^S5 leads.* What happened 09:53:45 S1, S2, S4 and S5 are LOOKING/);
    expect(text).not.toContain("votes for");
    expect(await explain(tailsOf("leader-crash"))).not.toContain("votes for");
  });

  test("a vote that the trace omits does not delay its sender's crash until after the restart", async () => {
    expect(await statesOf(1, tailsOf("follower-restarts", 60))).toEqual(["FOLLOWING", "DOWN", "LOOKING", "FOLLOWING"]);
  });

  test("a follower is not shown next to an old leader that it does not follow", async () => {
    const logs = readServerLogs("paused-leader").filter(({ sid }) => sid === 1);
    expect(await explain(toFiles(logs, () => -40))).toContain("What happened 16:55:45 A vote arrives from S3,");
  });

  test("two leaders get a duration only if the logs show all of it", async () => {
    expect(await explain(logsOf("paused-leader"))).toContain("For 624 ms, S2 and S3 were LEADING");
    const files = tailsOf("paused-leader", 60);
    const text = await explain(files);
    expect(text).toContain("For a while, S2 and S3 were LEADING");
    expect(text).not.toContain("This lasts");
    const trace = await run(["trace", ...Object.keys(files)], { files });
    const table = await run(["table", "run.jsonl"], { files: { "run.jsonl": trace.out } });
    expect(table.out).toContain("S2 and S3 were LEADING at the same time for a while.");
  });

  test("a vote with a higher epoch shows that an earlier leader is outdated", async () => {
    const { result } = await traceLogs(tailsOf("with-restarted-members"));
    expect(result.servers.filter(({ state, inferred }) => state === "LEADING" && !inferred)).toEqual([]);
  });
});

describe("other logs show a server before its own log begins, but miss its next election", () => {
  const tailsAfterTwoKills = (lines: number) => tailsOf("3.8.0-two-leaders-killed-120ms", lines);

  test("it does not keep its old vote", async () => {
    const timeline = timelineOf(viewOfLines((await traceLogs(tailsOf("hierarchical", 60))).lines));
    const situations = [2, 5].map((sid) => timeline.serverAt(sid, timeline.end));
    expect(situations).toEqual([{ kind: "looking" }, { kind: "looking" }]);
  });

  test.each([100, 200])("it has not chosen its old leader, in %i lines", async (lines) => {
    const text = await explain(tailsAfterTwoKills(lines));
    expect(text).toMatch(/cannot connect to \w+ chosen leader and become/);
    expect(text).not.toContain("chosen leader, S5");
    expect(text).not.toContain("S3 is FOLLOWING.");
  });

  test("a vote that arrived just before still counts", async () => {
    expect(await explain(tailsAfterTwoKills(100))).toContain("S2 same zxid, lower sid");
  });
});

describe("the log of S1 begins long after S3 has received its vote", () => {
  const start = [...looks(1, 3), notificationEntry(1, 3), notificationEntry(1, 1)];

  test("a follower's first line is no change while a server still leads", async () => {
    const files = {
      "zk1.log": logOf(1, [3, "Peer state changed: following - broadcast"]),
      "zk3.log": logOf(3, ...start, notificationEntry(1, 1, "LOOKING", 3), [1.3, "LEADING"]),
    };
    expect(await statesOf(1, files)).toEqual(["LOOKING", "FOLLOWING"]);
    expect(await explain(files)).not.toContain("how it reached this state");
  });

  test.each([
    ["en", "S1 is LOOKING, 2000 ms after", ["is missing", "election epoch 0"]],
    ["zh-CN", "S1 在这一段开始 2000 ms 后处于 LOOKING；", ["缺失", "选举轮次 0"]],
  ])("explain --full in %s neither calls the log missing nor invents an election epoch", async (lang, seen, wrong) => {
    const files = { "zk1.log": logOf(1, notificationEntry(3, 3)), "zk3.log": logOf(3, ...start) };
    const { out } = await run(["explain", ...Object.keys(files), "--full", "--lang", lang], { files });
    const unwrap = (text: string) => text.replace(/\s/g, "");
    expect(unwrap(out)).toContain(unwrap(seen));
    for (const claim of wrong) expect(unwrap(out)).not.toContain(unwrap(claim));
  });
});

describe("S2 has no log, and its vote reaches S1 shortly before S1 becomes LOOKING", () => {
  const inSecondElection = ([seconds, text]: LogEntry): LogEntry => [seconds, text.replace("round:0x1", "round:0x2")];
  const [, vote] = inSecondElection(notificationEntry(10, 2));
  const replies = [2, 5].map((from) => notificationEntry(10.6, from, "FOLLOWING", 4));
  const logOfS1 = logOf(
    1,
    ...looks(1, 1),
    ...[1, 2, 3].map((from) => notificationEntry(1, from, "LOOKING", 3)),
    [1.3, "FOLLOWING"],
    [10, vote.replace("my state:LOOKING", "my state:FOLLOWING")],
    ...looks(10.6, 1),
    ...[notificationEntry(10.6, 1), ...replies, notificationEntry(10.6, 4, "LEADING")].map(inSecondElection),
    [10.61, "FOLLOWING"],
  );
  const connects = (sid: number): LogEntry => [10.3, `Follower sid: ${sid} : info : zk${sid}:2888:3888:participant`];

  sampleEach<[string, number, LogEntry[]]>([
    ["the log of the new leader begins when S2 connects", 4, [connects(2)]],
    ["the log of the new leader begins with its decision", 4, [[10.2, "LEADING"], connects(2)]],
    ["another server connects to the old leader", 3, [...looks(1, 3), [1.3, "LEADING"], connects(5)]],
    ["another server starts", 5, [[10.3, "Starting quorum peer, myid=5"]]],
  ])("this is one election, even if %s", async (_, sid, entries) => {
    const { elections } = await traceLogs({ "zk1.log": logOfS1, [`zk${sid}.log`]: logOf(sid, ...entries) });
    expect(elections).toHaveLength(2);
    expect(elections[1]?.looking.map((server) => server.sid)).toEqual(expect.arrayContaining([1, 2]));
  });

  test("explain --full names the election epoch of the vote", async () => {
    const { out } = await run(["explain", "zk1.log", "--full"], { files: { "zk1.log": logOfS1 } });
    expect(out).toContain("A vote arrives from S2 in election epoch 2.");
  });
});

describe("a server without a log", () => {
  test("did not already follow the winner if it voted for it, even if that vote was not counted", async () => {
    // S1 counts a quorum for S5 without the vote of S4, which only S2 has logged.
    const votes = (...senders: number[]) => senders.map((from) => notificationEntry(1, from, "LOOKING", 5));
    const text = await explain({
      "zk1.log": logOf(1, ...looks(1, 1), notificationEntry(1, 1), ...votes(5, 1, 3), [1.3, "FOLLOWING"]),
      "zk2.log": logOf(2, ...looks(1, 2), notificationEntry(1, 2), ...votes(4, 5, 2), [1.4, "FOLLOWING"]),
    });
    expect(text).toMatch(/^S5 /);
    expect(text).toMatch(/S4 FOLLOWING; the trace does not show/);
  });

  test.each([
    ["follower-restarts", 1],
    ["five-strimzi", 2],
  ])("%s: each of its joins is listed, even if the next follows within a second", async (name, sid) => {
    const logs = readServerLogs(name);
    const listOutcomes = async (files: Logs) => (await traceLogs(files)).elections.map(({ outcome }) => outcome.kind);
    const whole = await listOutcomes(toFiles(logs));
    expect(await listOutcomes(toFiles(logs.filter((log) => log.sid !== sid)))).toEqual(whole);
    expect(await listOutcomes(fromLastStart(logs))).toEqual(whole);
  });

  test("has its own row for the start that its log shows, even without the leader's log", async () => {
    const logs = readServerLogs("follower-restarts").filter(({ sid }) => sid !== 3);
    const { elections } = await traceLogs(fromLastStart(logs));
    expect(elections.at(-1)?.looking).toEqual([{ sid: 1, reason: "start" }]);
  });

  test("is not mistaken for the voter in the next sentence", async () => {
    expect(await explain(onlyLogOf(3, "paused-leader"))).toContain(
      "becomes LOOKING. It votes for itself: (sid, zxid) = (3, 1:0)",
    );
  });

  test("is back when it votes after a restart, although its electionEpoch is lower", async () => {
    const files = onlyLogOf(3, "3.4.14-pause3-restart");
    expect((await statesOf(1, files)).slice(-3)).toEqual(["DOWN", "LOOKING", "FOLLOWING"]);
    expect(await explain(files)).toMatch(/^S3 leads/);
  });

  test("does not lose by its vote in another election", async () => {
    const text = await explain(onlyLogOf(1, "upgrade-3.4.5-to-3.5.9"));
    expect(text).toContain("S1 lower zxid");
    expect(text).not.toContain("S3 lower zxid");
  });

  test("is no second leader after the election of another such server", async () => {
    const logs = listEarlierEnds(readServerLogs("ensemble-restarts"))[1] ?? [];
    expect(await explain(toFiles(logs.filter(({ sid }) => sid === 1)))).toMatch(/^S3 leads/);
  });
});
