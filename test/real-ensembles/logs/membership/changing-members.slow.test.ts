/** Compares `diagnose`, `explain` and `trace` with what was recorded while real ensembles shrank and replaced a server. */
import { describe, expect, test } from "vitest";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { ofKind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { run } from "../../../cli/fake-io.ts";
import { sample } from "../../../support/tiers.ts";
import { cutLogs, readRecording } from "../../diagnose/cuts/recording.ts";
import { follows, leads, looks, starts } from "../../diagnose/support/ensemble-logs.ts";
import { logOf, notificationEntry } from "../../diagnose/support/log-builder.ts";
import { readSpecialLogs } from "../../diagnose/support/special-logs.ts";
import { type Logs, logsOf, textOf, traceLogs } from "../../replay/support/trace-logs.ts";
import { readLogs, recordingFolders, serverOf } from "../support/all-recordings.ts";

const [byReconfig, byRestarts] = ["with-reconfigured-members", "with-restarted-members"];

interface Moment {
  readonly name: string;
  readonly action: string;
  /** Undefined while the servers have different lists. */
  readonly voters: readonly number[] | undefined;
  readonly serving: readonly number[];
  readonly leader: number;
  readonly logs: Logs;
}

function readMoments(name: string): Moment[] {
  const recording = readRecording(name);
  const notes = textOf(name, ".observed.txt").matchAll(/^(\S+Z) (.*); voters (\S+)\n((?:server.*\n)+)/gm);
  return Array.from(notes, ([, time = "", action = "", voters = "", answers = ""]) => {
    const serving = Array.from(answers.matchAll(/server (\d): .*Mode/g), ([, sid]) => Number(sid));
    const logs = cutLogs(recording, 0, Date.parse(time));
    // With a spare voter, a server is reported as down only after a minute, so the logs go on with a routine line.
    const later = new Date(Date.parse(time) + 120_000).toISOString().replace("T", " ").replace(".", ",").slice(0, -1);
    for (const sid of serving)
      logs[`zookeeper-${sid}.log`] += `${later} [myid:${sid}] - INFO  [PurgeTask:Purge@1] - Purge task completed.\n`;
    return {
      name,
      action,
      voters: voters === "mixed" ? undefined : voters.split(",").map(Number),
      serving,
      leader: Number(/server (\d): .*leader/.exec(answers)?.[1]),
      logs,
    };
  });
}

const moments = [byReconfig, byRestarts].flatMap(readMoments);

function momentOf(name: string, action: string): Moment {
  const moment = moments.find((one) => one.name === name && one.action === action);
  if (!moment) throw new Error(`${name} has no moment "${action}"`);
  return moment;
}

const only = (logs: Logs, sids: readonly number[]): Logs =>
  Object.fromEntries(Object.entries(logs).filter(([file]) => sids.includes(serverOf(file))));

async function print(command: string, files: Logs, ...flags: string[]): Promise<string> {
  return (await run([command, ...Object.keys(files), ...flags], { files })).out.replace(/\s+/g, " ");
}

const diagnose = async (files: Logs): Promise<Diagnosis> => JSON.parse(await print("diagnose", files, "--json"));

/** The counts of voters that a diagnosis states as facts. */
function statedCounts({ findings }: Diagnosis): { have: number; of: number }[] {
  const standings = findings.flatMap((one) => ("standing" in one && one.standing?.without.length ? one.standing : []));
  return standings.flatMap(({ support: { have, of, guessed } }) => (guessed ? [] : { have, of }));
}

async function listsIn(logs: Logs, config?: string): Promise<string[]> {
  const { header, events } = await traceLogs(logs, { config });
  const first = header.cluster.servers.filter(({ member }) => member !== false).map(({ sid }) => sid);
  const changes = events.flatMap((one) => (one.type === "members" ? (one.inferred ? "?" : one.voters.join("")) : []));
  return [first.join(""), ...changes];
}

describe.each(sample(moments))("$name: $action", ({ voters, serving, leader, logs }) => {
  test.each([
    ["all logs", logs],
    ["the logs of today's members", only(logs, voters ?? serving)],
  ])("all commands agree with the servers, given %s", async (_, files) => {
    const diagnosis = await diagnose(files);
    const { service } = diagnosis;
    expect(service).toMatchObject({ leader, isSeen: true, following: serving.filter((sid) => sid !== leader) });
    expect(JSON.parse(await print("explain", files, "--json")).answer.leader).toBe(leader);
    expect((await traceLogs(files)).result.leader).toBe(leader);
    if (!voters) return;
    const down = voters.filter((sid) => !serving.includes(sid));
    expect(service.missing.filter((sid) => !service.mayBeRemoved?.includes(sid))).toEqual(down);
    const count = { have: serving.length, of: voters.length };
    expect(statedCounts(diagnosis)).toEqual(statedCounts(diagnosis).map(() => count));
    const reported = ofKind("server-down", diagnosis.findings).filter(({ standing }) => !standing.mayBeRemoved);
    expect(reported.flatMap(({ sids }) => sids).sort()).toEqual(down);
    expect([voters.join(""), "?"]).toContain((await listsIn(files)).at(-1));
  });

  test.each(serving)("the log of S%i alone shows no other leader or count", async (sid) => {
    const files = only(logs, [sid]);
    const diagnosis = await diagnose(files);
    expect([leader, null]).toContain(diagnosis.service.leader);
    expect([leader, null]).toContain((await traceLogs(files)).result.leader);
    if (voters) for (const { of } of statedCounts(diagnosis)) expect(of).toBe(voters.length);
  });
});

const configOf = (sids: readonly number[]) =>
  `dataDir=/data\nclientPort=2181\ninitLimit=10\nsyncLimit=4\n${sids.map((sid) => `server.${sid}=127.0.0.1:2280${sid}:2380${sid}\n`).join("")}`;

describe("a trace has each member list in turn", () => {
  test.each([
    [byReconfig, ["12345", "?", "123", "1236", "236"]],
    [byRestarts, ["12345", "123", "236"]],
  ])("%s", async (name, lists) => {
    expect(await listsIn(logsOf(name))).toEqual(lists);
    expect(await listsIn(only(logsOf(name), [2, 3, 6]))).toEqual(lists);
    expect(await listsIn(logsOf(name), configOf([2, 3, 6]))).toEqual(lists);
  });

  test("each server's votes are checked against the list that it had then", async () => {
    const replay = JSON.parse(await print("trace", logsOf(byRestarts), "--replay", "--json"));
    expect(replay).toMatchObject({ agrees: true, elections: 12, unknown: 0 });
  });

  test("without the new leader's log, a quorum of its unproven list is not called a difference", async () => {
    const { "zookeeper-6.log": _, ...logs } = logsOf(byRestarts);
    expect(JSON.parse(await print("trace", logs, "--replay", "--json"))).toMatchObject({ agrees: true, unknown: 2 });
  });

  test("a removed leader whose log ends at once is not said to lead", async () => {
    const { result } = await traceLogs(logsOf(byReconfig));
    expect(result.servers.filter(({ state, inferred }) => state === "LEADING" && !inferred)).toMatchObject([
      { sid: 6 },
    ]);
  });
});

describe("the logs leave the members open", () => {
  test.each([
    [byReconfig, "removed 5", [1, 2, 3, 4]],
    [byReconfig, "removed and killed 1", [2, 3, 6]],
    [byRestarts, "restarted 2 with the list 1,2,3", [1, 2, 3, 4, 5]],
  ])("%s, %s: the report asks for zoo.cfg, and counts once it has it", async (name, action, voters) => {
    const { logs, serving } = momentOf(name, action);
    const report = await print("diagnose", logs);
    expect(report).toMatch(/may have been removed from the ensemble\. To check that, add the leader's zoo\.cfg/);
    const unconditional = report.replace("If the list is unchanged, the next failure stops the ensemble.", "");
    expect(unconditional).not.toMatch(/tolerate|next failure|voting servers are up/);
    expect(await print("diagnose", logs, "--lang", "zh-CN")).toContain("可能已被移出集群");
    const { service } = await diagnose({ ...logs, "zoo.cfg": configOf(voters) });
    expect(service.missing).toEqual(voters.filter((sid) => !serving.includes(sid)));
    expect(service.mayBeRemoved).toBeUndefined();
  });

  test("no fix says to start a server that may have been removed, without a condition", async () => {
    const { logs } = momentOf(byReconfig, "removed and killed 1");
    const report = await print("diagnose", logs);
    expect(report).toContain("If the leader's server list still has S1, start S1");
    expect(report).not.toContain("Start S1");
    const chinese = await print("diagnose", logs, "--lang", "zh-CN");
    expect(chinese.replaceAll(" ", "")).toContain("列表中仍有S1，就启动S1");
    expect(await print("diagnose", momentOf(byRestarts, "killed 3").logs)).toContain("Start S3");
  });

  test.each(sample(moments))("$name, $action: the serving servers' logs give no such fix either", async (moment) => {
    const logs = only(moment.logs, moment.serving);
    const { findings } = await diagnose(logs);
    const doubtful = findings.flatMap((one) => ("standing" in one ? (one.standing?.mayBeRemoved ?? []) : []));
    const report = await print("diagnose", logs);
    expect(doubtful.filter((sid) => report.includes(`Start S${sid}`))).toEqual([]);
  });

  test("a leader that goes on with two of five possible voters still leads", async () => {
    const { logs } = momentOf(byReconfig, "removed 5");
    const line = (time: string, text: string) => `2026-12-29 ${time},000 [myid:4] - INFO  [main:Some@1] - ${text}\n`;
    const closed = [1, 2].map((sid) => line("23:00:00", `Synchronously closing socket to learner ${sid}.`)).join("");
    const later = line("23:05:00", "Follower sid: 3 : info : 127.0.0.1:22803:23803:participant");
    const files = { ...logs, "zookeeper-4.log": logs["zookeeper-4.log"] + closed + later };
    expect((await traceLogs(files)).result.leader).toBe(4);
    const { service, incidents } = await diagnose(files);
    expect(service).toMatchObject({ leader: 4, isSeen: true });
    expect(incidents.filter(({ kind, to }) => kind === "outage" && to === null)).toEqual([]);
  });
});

describe("earlier outages", () => {
  test.each([byReconfig, byRestarts])(
    "%s: the stop of a leader that was removed later stays the cause",
    async (name) => {
      for (const config of [{}, { "zoo.cfg": configOf([2, 3, 6]) }]) {
        const { incidents } = await diagnose({ ...logsOf(name), ...config });
        expect(incidents[0]).toMatchObject({ kind: "outage", sids: [5], cause: "stopped" });
      }
    },
  );

  test("only those that had too few of the voters of their time say so", async () => {
    const { incidents } = await diagnose(momentOf(byRestarts, "killed 1").logs);
    const outages = incidents.filter(({ kind }) => kind === "outage");
    const summaries = outages.map(({ sids, hadTooFew }) => `${sids.join("")}${hadTooFew ? " too few" : ""}`);
    expect(summaries).toEqual(["5", "45", "145 too few", "245 too few", "3"]);
  });
});

test.each([
  ["lasts if a server votes as LOOKING from the end of its log to the end of all logs", 60, true],
  ["may be over if those votes end earlier", 45, false],
])("an outage %s", async (_, lastVote, lasts) => {
  const files = {
    "zk1.log": logOf(1, ...follows(0, 1, 3), starts(20, 1), ...looks(20, 1), [35, "Notification time out: 12800"]),
    "zk3.log": logOf(3, ...leads(0, 3), ...looks(20, 3), notificationEntry(lastVote, 1), [
      60,
      "Notification time out: 400",
    ]),
  };
  const { incidents } = await diagnose(files);
  expect(incidents.filter(({ kind }) => kind === "outage").map(({ to }) => to === null)).toEqual([lasts]);
  expect((await print("diagnose", files)).includes("Earlier, the ensemble had 1 outage")).toBe(!lasts);
});

test("the zoo.cfg of a removed and stopped server neither counts nor differs", async () => {
  const { logs } = momentOf(byRestarts, "killed 3");
  const configs = [1, 2, 3, 4, 5, 6].map((sid) => [`zoo-${sid}.cfg`, textOf(byRestarts, `zoo-${sid}.cfg`)]);
  const diagnosis = await diagnose({ ...logs, ...Object.fromEntries(configs) });
  expect(ofKind("members-differ", diagnosis.findings)).toEqual([]);
  expect(statedCounts(diagnosis)).toEqual([{ have: 2, of: 3 }]);
});

test.each([
  ["shrunk", 2],
  ["replaced", 4],
])("%s: a crash hours after the change leaves no server to spare", async (name, sid) => {
  const logs = readSpecialLogs(name);
  const { findings } = await diagnose(logs);
  const standing = { support: { have: 2, need: 2, of: 3 } };
  expect(ofKind("server-down", findings)).toMatchObject([{ sids: [sid], severity: "warning", standing }]);
  expect((await traceLogs(logs)).result.leader).toBe(3);
});

const changesMembers = /reconfig|-members?$|members-disagree|left-behind|promoted|unlisted|split-brain|swapped-ids/;

test.each(sample(recordingFolders.filter((folder) => !changesMembers.test(folder))))(
  "a server that is only down, hung or cut off is not taken for removed: %s",
  async (folder) => {
    const logs = readLogs(folder);
    expect(await print("diagnose", logs, "--json")).not.toContain("mayBeRemoved");
    expect(await listsIn(logs)).toHaveLength(1);
  },
);
