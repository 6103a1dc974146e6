/** What `diagnose` says about the end of logs that are incomplete. `runs.slow.test.ts` does so for recorded runs. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { runIn } from "../../cli/fake-io.ts";
import { follows, leads, looks, losesLeader, starts } from "../../real-ensembles/diagnose/support/ensemble-logs.ts";
import {
  cfg,
  type LogEntry,
  logOf,
  notificationEntry,
  refusedEntry,
} from "../../real-ensembles/diagnose/support/log-builder.ts";
import { diagnoseTexts } from "../../real-ensembles/diagnose/support/rule-tester.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

function diagnoseLogs(logs: Readonly<Record<number, readonly LogEntry[]>>) {
  const texts = Object.entries(logs).map(([sid, entries]) => [`zk${sid}.log`, logOf(Number(sid), ...entries)]);
  return diagnoseTexts({ ...Object.fromEntries(texts), "zoo.cfg": cfg([1, 2, 3]) });
}

const follower = (sid: number) => [starts(0, sid), ...follows(1, sid, 3)];
const leader = [starts(0, 3), ...leads(1, 3)];
const timeout = (seconds: number): LogEntry => [seconds, "Notification time out: 60000 ms"];
const timedOut = "java.net.SocketTimeoutException: Read timed out";

test("a leader whose log does not show that its follower left no longer counts as leading", async () => {
  const { service, findings } = await diagnoseLogs({
    1: [...follower(1), losesLeader(8), ...looks(8, 1), timeout(30)],
    3: leader,
  });
  expect(service).toMatchObject({ leader: null, isSeen: false });
  expect(findings).toContainEqual(expect.objectContaining({ kind: "no-quorum", looking: [1] }));
});

test("a leader no longer counts as leading once its follower has elected a server without a log", async () => {
  const { service } = await diagnoseLogs({ 1: [...follower(1), losesLeader(5), ...follows(5, 1, 2)], 3: leader });
  expect(service).toMatchObject({ leader: null, following: [1] });
});

test("a server that logs while one peer's connections are refused still follows", async () => {
  const refusals = [0.2, 5, 20].map((seconds) => refusedEntry(seconds, 1));
  const { service, findings } = await diagnoseLogs({
    1: follower(1),
    2: [starts(0, 2), ...looks(0.1, 2), ...refusals],
    3: leader,
  });
  expect(service).toMatchObject({ leader: 3, following: [1], missing: [2] });
  expect(findings.map(({ kind }) => kind)).not.toContain("server-down");
});

test("a server without a log is not down if another peer heard from it later", async () => {
  const refused = [...follower(1), refusedEntry(2, 2)];
  const vote: LogEntry = [80, notificationEntry(80, 2)[1].replace("my state:LOOKING", "my state:LEADING")];
  const later: LogEntry = [90, "Snapshotting: 0x100000006 to /data/version-2/snapshot.100000006"];
  const unheard = await diagnoseLogs({ 1: refused, 3: [...leader, later] });
  expect(unheard).toMatchObject({ service: { following: [1] }, findings: [{ kind: "server-down", sids: [2] }] });
  const heard = await diagnoseLogs({ 1: refused, 3: [...leader, vote, later] });
  expect(heard).toMatchObject({ service: { following: [1, 2] }, findings: [] });
});

sampleEach([
  ["javax.net.ssl.SSLHandshakeException: Remote host terminated the handshake", []],
  ["java.net.SocketException: Broken pipe", []],
  ["java.net.ConnectException: Connection refused", [2]],
])("after %s, these peers count as gone: %j", async (cause, gone) => {
  const failure = (seconds: number): LogEntry => [seconds, refusedEntry(seconds, 2)[1], cause];
  const { service } = await diagnoseLogs({ 1: [...follower(1), failure(20), failure(40)], 3: leader });
  expect([1, 2].filter((sid) => !service.following.includes(sid))).toEqual(gone);
});

test("a silent server is missing since the start of its absence, not since the timeout", async () => {
  const { service, incidents } = await diagnoseLogs({
    1: [...follower(1), losesLeader(60, timedOut), ...follows(60, 1, 2)],
    2: [...follower(2), losesLeader(60, timedOut), ...leads(60, 2)],
    3: leader,
  });
  expect(service).toMatchObject({ missing: [3], missingSince: "2026-11-22 10:00:50,000" });
  expect(incidents).toContainEqual(expect.objectContaining({ kind: "absence", from: service.missingSince }));
});

describe("if some logs were copied earlier", () => {
  test("their roles do not outlast an election that another log shows", async () => {
    const later = [...follower(1), losesLeader(5), ...follows(5, 1, 2)];
    const { service } = await diagnoseLogs({ 1: later, 2: follower(2), 3: leader });
    expect(service).toMatchObject({ leader: null, isSeen: false });
  });

  test("followers do not follow a leader that has stepped down since", async () => {
    const { service } = await diagnoseLogs({ 1: follower(1), 2: follower(2), 3: [...leader, ...looks(30, 3)] });
    expect(service).toMatchObject({ leader: null, following: [] });
  });

  test("a leader does not lead if it missed the loss of one follower for long", async () => {
    const left = [...follower(1), losesLeader(8), ...looks(8, 1), timeout(30)];
    expect((await diagnoseLogs({ 1: left, 2: follower(2), 3: leader })).service.isSeen).toBe(false);
  });

  slowTest("the followers of a leader that was cut off are not safe to stop", async () => {
    const folder = "fixtures/incidents/2005-partition-leader";
    const read = (file: string) => gunzipSync(readFileSync(join(folder, file))).toString();
    const untilServing = (sid: number) => read(`zk${sid}/zookeeper.log.gz`).replace(/(?<=- broadcast\n).*/s, "");
    const { situation } = await diagnoseTexts({
      "zk1.log": untilServing(1),
      "zk2.log": untilServing(2),
      "zk3.log": read("zk3/zookeeper.log.gz"),
      "zoo.cfg": readFileSync(join(folder, "zk3/zoo.cfg"), "utf8"),
    });
    expect(situation?.spare).toEqual([3]);
  });
});

test("a leader without a log is not down if a follower got in sync with it after the refusals", async () => {
  const files = ["zookeeper-1.log", "zookeeper-3.log"];
  const { out } = await runIn("fixtures/logs/swapped-ports", ["diagnose", ...files, "--json"]);
  expect(JSON.parse(out)).toMatchObject({ findings: [], service: { following: [1] } });
});
