/** Tests real ensembles that start as one server, and grow by `reconfig`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { MembersEvent } from "../../../src/core/trace/format/events.ts";
import { run } from "../../cli/fake-io.ts";
import { sample } from "../../support/tiers.ts";
import { cutLogs, readRecording } from "../diagnose/cuts/recording.ts";
import { logsFolder } from "../logs/support/recordings.ts";
import { type Logs, logsOf, traceLogs } from "./support/trace-logs.ts";

async function textOf(command: string, files: Logs, ...flags: string[]): Promise<string> {
  const { out } = await run([command, ...Object.keys(files), ...flags], { files });
  return out.replace(/\s+/g, " ");
}

const jsonOf = async (command: string, files: Logs) => JSON.parse(await textOf(command, files, "--json"));

async function changesIn(logs: Logs): Promise<MembersEvent[]> {
  return (await traceLogs(logs)).events.filter((event) => event.type === "members");
}

const killedLeader = { kind: "server-down", severity: "warning", sids: [1] };

const listsOf = ({ voters, observers = [] }: MembersEvent) => ({ voters, observers });

describe("two observers are added and promoted, and the leader is killed", () => {
  const recording = readRecording("with-promoted-observers");
  const logs = logsOf(recording.name);
  const only = (sid: number, from: Logs = logs): Logs =>
    Object.fromEntries(Object.entries(from).filter(([file]) => file === `zookeeper-${sid}.log`));
  const day = logs["zookeeper-1.log"]?.slice(0, 10);
  const msOf = (time: string) => Date.parse(`${day}T${time}Z`);
  const until = (time: string) => cutLogs(recording, 0, msOf(time));

  /** The commands in .observed.txt, at the leader's "Incremental reconfig" lines. */
  const truth = [
    { time: "07:22:56.889", voters: [1], observers: [2] },
    { time: "07:23:03.355", voters: [1], observers: [2, 3] },
    { time: "07:23:09.475", voters: [1], observers: [3] },
    { time: "07:23:12.604", voters: [1, 2], observers: [3] },
    { time: "07:23:17.844", voters: [1, 2, 3], observers: [] },
  ];
  const trueLists = truth.map(({ time: _, ...lists }) => lists);

  test.each([
    ["all logs show", logs],
    ["the leader's log alone shows", only(1)],
  ])("%s every change", async (_, files) => {
    const changes = await changesIn(files);
    expect(changes.map(listsOf)).toEqual(trueLists);
    expect(changes.filter(({ inferred }) => inferred)).toEqual([]);
  });

  const ends = Array.from({ length: 27 }, (_, second) => msOf("07:22:57.500") + 1000 * second);
  test.each(sample(ends))("logs that end at %i state no wrong list, and no fault but the killed S1", async (endMs) => {
    const all = cutLogs(recording, 0, endMs);
    const alone = [1, 2, 3].map((sid) => only(sid, all)).filter((files) => Object.keys(files).length > 0);
    for (const files of [all, ...alone]) {
      for (const change of (await changesIn(files)).filter(({ inferred }) => !inferred)) {
        const ms = msOf(change.at?.slice(11).replace(",", ".") ?? "");
        expect(truth.findLast(({ time }) => msOf(time) <= ms)).toMatchObject(listsOf(change));
      }
      expect(await textOf("explain", files)).not.toMatch(/no quorum follows|2147483648/);
      expect(await textOf("trace", files, "--all", "-f", "table")).not.toMatch(/cannot write|2147483648/);
      const { findings } = await jsonOf("diagnose", files);
      const problems = findings.filter(({ severity }: { severity: string }) => severity !== "note");
      const isAfterKill = endMs > msOf("07:23:23.000") && problems.length > 0;
      expect(problems).toMatchObject(isAfterKill ? [killedLeader] : []);
    }
  });

  test.each([
    ["all logs", logs],
    ["the log of S2", only(2)],
    ["the log of S3", only(3)],
  ])("%s: two promoted servers of three elect S3", async (_, files) => {
    expect((await jsonOf("explain", files)).answer).toMatchObject({ leader: 3, support: { have: 2, need: 2, of: 3 } });
    expect(await textOf("explain", files)).toContain("Why not the others S1 down S2 same zxid, lower sid (2 < 3)");
    const { service, findings } = await jsonOf("diagnose", files);
    expect([service.leader, service.observing, findings]).toMatchObject([3, undefined, [killedLeader]]);
    expect((await traceLogs(files)).divergences).toEqual([]);
  });

  test("the only outage is the loss of the leader", async () => {
    const table = await textOf("trace", logs, "--all", "-f", "table");
    expect(table.match(/could not write for \d+ ms/g)).toEqual(["could not write for 529 ms"]);
    expect(await textOf("diagnose", logs)).toMatch(/had 1 outage\..* 07:23:23: No client could write for 529 ms\./);
  });

  test("the leader's log alone shows its followers from the time that they connect", async () => {
    const table = await textOf("trace", only(1), "-f", "table");
    expect(table).toContain("S1 starts: S1 becomes the leader. At first, the only voter is S1, so 1 vote is needed.");
    expect(table).toContain(
      "07:22:56: voter S1, observer LEADING unknown unknown S2 by 07:23:00 LEADING OBSERVING unknown",
    );
    expect(table).toContain("07:23:17: members now S1, S2 LEADING FOLLOWING FOLLOWING");
    expect(await textOf("diagnose", only(1))).toContain("S1 leads, and S2 and S3 follow.");
  });

  test.each([
    ["en", "The member list changes: S1 votes, and S2 is an observer.", "S2, S3 added to the ensemble after the"],
    ["zh-CN", "成员发生变更：S1 有投票权，S2 是观察者。", "选举之后才加入集群"],
  ])("the first election is explained by the members of its time in %s", async (language, change, loss) => {
    const text = await textOf("explain", only(1), "--lang", language);
    expect(text).toContain(change);
    expect(text).toContain(loss);
  });

  test("an observer's log cannot tell its removal from its promotion", async () => {
    // The first change adds S3, which this log does not show.
    expect(await changesIn(only(2))).toMatchObject([{ inferred: true }, { inferred: true }, { voters: [1, 2, 3] }]);
    const files = only(2, until("07:23:11.000"));
    expect(await textOf("explain", files)).toContain("The logs do not show the whole new list.");
    expect(await textOf("trace", files, "-f", "table")).toContain("The logs do not show which servers vote after");
  });

  test("a log without its server's start may lack members, so it states no list", async () => {
    const changes = await changesIn(only(1, cutLogs(recording, msOf("07:22:56.600"), Number.POSITIVE_INFINITY)));
    expect(new Set(changes.map(({ inferred }) => inferred))).toEqual(new Set([true]));
  });

  test("a server that was added and has not connected is not counted as a voter", async () => {
    const files = until("07:22:59.000");
    expect(await changesIn(files)).toMatchObject([{ voters: [1], inferred: true }]);
    expect((await jsonOf("explain", files)).answer).toMatchObject({ leader: 1, support: { have: 1, need: 1 } });
  });

  test.each([
    ["was an observer", /$^/, "07:23:12.900", undefined],
    ["is new, and has had time to connect again", /Follower sid: 2 : info|channel to 2 /, "07:23:18.500", undefined],
    [
      "is new, and may still connect again as an observer",
      /Follower sid: 2 : info|channel to 2 /,
      "07:23:12.900",
      true,
    ],
    ["has not connected to the leader", /Follower sid: 2 /, "07:23:18.500", true],
  ])(
    "the leader's log shows the role of a running server that is added, or not, if it %s",
    async (_, unseen, end, inferred) => {
      const lines = until(end)["zookeeper-1.log"]?.split("\n") ?? [];
      const changes = await changesIn({
        "zookeeper-1.log": lines.filter((line) => !line || !unseen.test(line)).join("\n"),
      });
      const added = changes.find(({ at }) => at?.endsWith("07:23:12,692"));
      expect([added?.voters, added?.inferred]).toEqual([[1, 2], inferred]);
    },
  );

  test.each([
    [1, []],
    [3, [2]],
  ])("the log of S%i only guesses that these servers were no members at first: %j", async (sid, guessed) => {
    const [header] = (await traceLogs(only(sid))).lines;
    const servers = header?.type === "trace" ? header.cluster.servers : undefined;
    expect(servers?.filter(({ inferred }) => inferred?.includes("member")).map((one) => one.sid)).toEqual(guessed);
  });

  test("an observer's placeholder is no zxid, even if the configuration lists the server as a voter", async () => {
    const config = [1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888\n`).join("");
    const { lines } = await traceLogs(only(2, until("07:23:02.000")), { config });
    const votes = lines.flatMap((line) => (line.type === "vote" && line.sid === 2 ? [line.vote.leader] : []));
    expect(votes).toEqual([null]);
  });
});

describe("each observer is promoted before the next is added", () => {
  const read = (...files: string[]): Logs =>
    Object.fromEntries(
      files.map((file) => [file, readFileSync(join(logsFolder, "../special-logs/promoted-in-turn", file), "utf8")]),
    );
  const logs = read("zk1.log", "zk2.log", "zk3.log");

  test("the leader has its quorum throughout", async () => {
    expect((await changesIn(logs)).map(({ voters }) => voters.join(""))).toEqual(["1", "1", "12", "12", "12", "123"]);
    expect((await jsonOf("explain", logs)).answer).toMatchObject({ leader: 1, support: { have: 1, need: 1 } });
    expect(await textOf("explain", logs)).not.toContain("could not write");
  });

  test("the leader's log shows that no observer is left", async () => {
    const { service } = await jsonOf("diagnose", read("zk1.log"));
    expect([service.leader, service.observing]).toEqual([1, undefined]);
  });

  test("a server that refused a connection is not down once it accepts one", async () => {
    expect(await textOf("explain", read("zk2.log"))).not.toContain("S3 down");
  });

  test("a promoted server's log shows the next leader with a quorum, and no wrong peerType", async () => {
    const files = read("zk2-until-failover.log");
    const { answer } = await jsonOf("explain", files);
    expect(answer).toMatchObject({ leader: 3, inOffice: true, support: { have: 2, need: 2 } });
    expect((await jsonOf("diagnose", files)).findings).toMatchObject([killedLeader]);
  });
});
