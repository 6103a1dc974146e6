import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { makeZxid } from "../../../../../src/core/zxid.ts";
import { diagnose } from "../../../../../src/library/logs.ts";
import { buildDataFiles } from "../../../../../src/real-ensembles/lab/data-files.ts";
import { runIn } from "../../../../cli/fake-io.ts";
import { disks, readFolder, truth } from "../../../data-directories/data-files/helpers.ts";
import { followerEntries } from "../../support/case-inputs.ts";
import { cfg, logOf } from "../../support/log-builder.ts";
import { diagnoseFiles, type Files, testRule } from "../../support/test-rule.ts";

function filesOf(...directories: string[]): Record<string, string> {
  const entries = directories.flatMap((directory) => [
    [`${directory}/myid`, readFileSync(join(disks, directory, "myid"), "latin1")],
    ...[...readFolder(directory)].map(([name, bytes]) => [
      `${directory}/version-2/${name}`,
      Buffer.from(bytes).toString("latin1"),
    ]),
  ]);
  return Object.fromEntries(entries);
}

testRule("data-hole", {
  valid: [
    { name: "old files were purged", files: filesOf("single-servers/purged") },
    {
      name: "the logs cover a half-written snapshot",
      files: { ...filesOf("two-empty-epoch-4/zk1"), "two-empty-epoch-4/zk1/version-2/snapshot.400000005": "ZKSN" },
    },
  ],
  invalid: [
    {
      name: "the older writes are only in a snapshot that was not written completely",
      files: filesOf("snapshot-hole/zk3"),
      finding: { severity: "error", sids: [3], after: "0x0", upTo: "0x400000005" },
    },
    {
      name: "a log in the middle is missing",
      files: filesOf("single-servers/log-gap"),
      finding: { severity: "error", after: "0x10000005e", upTo: "0x100000070", stopsNewerReleases: true },
    },
    {
      name: "a snapshot from the start of an epoch is damaged",
      files: { ...filesOf("two-empty-epoch-4/zk1"), "two-empty-epoch-4/zk1/version-2/snapshot.400000000": "ZKSN" },
      finding: { severity: "warning", basis: "inferred" },
    },
  ],
});

const withoutMyids = (files: Record<string, string>) =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !name.endsWith("myid")));

const withoutLogs = (files: Record<string, string>) =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !name.includes("/log.")));

/** A server in epoch 2, which has one write. */
function serverWith(sid: number, snapshot: bigint, writesOfEpoch1: number): Record<string, string> {
  const log = [...Array.from({ length: writesOfEpoch1 }, (_, at) => makeZxid(1, at + 1)), makeZxid(2, 1)];
  const files = [...buildDataFiles({ currentEpoch: 2, acceptedEpoch: 2, snapshot, log })];
  const named = files.map(([name, bytes]) => [`zk${sid}/version-2/${name}`, Buffer.from(bytes).toString("latin1")]);
  return { [`zk${sid}/myid`]: String(sid), ...Object.fromEntries(named) };
}

testRule("newest-data", {
  valid: [
    { name: "there is one directory", files: filesOf("one-wiped/zk1") },
    { name: "two directories have the same id", files: filesOf("one-wiped/zk1", "two-empty-epoch-4/zk1") },
    {
      name: "every dataLogDir was left out",
      files: withoutLogs(filesOf("leader-ahead/zk1", "leader-ahead/zk2", "leader-ahead/zk3")),
    },
  ],
  invalid: [
    {
      name: "the servers' transaction logs have the same file names but different contents",
      files: filesOf("one-wiped/zk1", "one-wiped/zk2", "one-wiped/zk3"),
      finding: { severity: "note", sids: [1], zxid: "0x10000000f", withoutData: ["one-wiped/zk2"] },
    },
    {
      name: "another server has the same zxid, but a hole",
      files: filesOf("snapshot-hole/zk1", "snapshot-hole/zk2", "snapshot-hole/zk3"),
      finding: { severity: "note", sids: [1, 2], incomplete: ["snapshot-hole/zk3"] },
    },
    {
      name: "a server with a lower zxid has writes that the newest lacks",
      files: filesOf("five-diverged/zk1", "five-diverged/zk2", "five-diverged/zk5"),
      finding: { severity: "warning", sids: [2], diverged: ["five-diverged/zk5"] },
    },
    {
      name: "the newest snapshot is from a later epoch, and may be that of an empty server",
      files: { ...filesOf("one-wiped/zk1"), ...serverWith(2, makeZxid(2), 0) },
      finding: { severity: "note", sids: [2], diverged: ["one-wiped/zk1"] },
    },
    {
      name: "another server has the same zxid, but lacks the end of an epoch",
      files: { ...serverWith(1, 0n, 9), ...serverWith(2, 0n, 5) },
      finding: { severity: "note", sids: [1], diverged: [] },
    },
    {
      name: "every start order loses the newest writes",
      files: filesOf("ahead-in-old-epoch/zk1", "ahead-in-old-epoch/zk2", "ahead-in-old-epoch/zk3"),
      finding: { severity: "warning", sids: [2] },
    },
    {
      name: "the ids are unknown",
      files: withoutMyids(filesOf("leader-ahead/zk1", "leader-ahead/zk2")),
      finding: { severity: "note", sids: [], directories: ["leader-ahead/zk2"] },
    },
  ],
});

const withFile = (name: string, text: string) => ({
  ...filesOf("one-wiped/zk1"),
  [`one-wiped/zk1/version-2/${name}`]: text,
});
const wholeLog = filesOf("one-wiped/zk1")["one-wiped/zk1/version-2/log.100000001"] ?? "";

testRule("data-caveat", {
  valid: [{ name: "the last record is incomplete", files: filesOf("single-servers/last-record-cut") }],
  invalid: [
    {
      name: "there is no transaction log",
      files: filesOf("single-servers/after-snap"),
      finding: { severity: "note", caveat: "no-logs" },
    },
    {
      name: "records follow a zeroed sector",
      files: withFile("log.100000001", `${wholeLog.slice(0, 512)}${"\0".repeat(512)}${wholeLog.slice(1024)}`),
      finding: { severity: "warning", caveat: "unread-records" },
    },
    {
      name: "a snapshot is half-written",
      files: withFile("snapshot.100000003", "ZKSN"),
      finding: { severity: "note", caveat: "skipped-snapshot" },
    },
    {
      name: "a log has a suffix",
      files: withFile("log.100000001.bak", "ZKLG".padEnd(16, "\0")),
      finding: { severity: "note", caveat: "suffix" },
    },
    {
      name: "currentEpoch.tmp has the epoch",
      files: { ...withFile("currentEpoch.tmp", "1"), "one-wiped/zk1/version-2/currentEpoch": "0" },
      finding: { severity: "note", caveat: "temporary-epoch" },
    },
    {
      name: "only ZooKeeper 3.4 would repair the epoch",
      files: { ...withFile("updatingEpoch", ""), "one-wiped/zk1/version-2/currentEpoch": "0" },
      finding: { severity: "note", caveat: "updating-epoch" },
    },
  ],
});

async function findProblems(...paths: string[]) {
  const { code, out, err } = await runIn(disks, ["diagnose", ...paths, "--json"]);
  const findings: { kind: string; severity: string }[] = JSON.parse(out).findings;
  return { code, err, kinds: findings.filter(({ severity }) => severity !== "note").map(({ kind }) => kind) };
}

test.each(truth.filter(({ start }) => start === "alone"))("$input, on which a real server $real", async (row) => {
  const kinds = row.real === "refuses" ? ["database"] : [];
  if (["single-servers/log-gap", "single-servers/snap-sync-bit-flip"].includes(row.input)) kinds.push("data-hole");
  expect(await findProblems(row.input)).toEqual({ code: kinds.length > 0 ? 1 : 4, err: "", kinds });
});

test.each(["ahead-in-old-epoch", "five-diverged", "higher-epoch", "reused-zxids"])(
  "every start order of %s loses writes, which is a problem",
  async (input) => {
    expect(await findProblems(input)).toEqual({ code: 1, err: "", kinds: ["newest-data"] });
  },
);

test.each(["one-wiped", "leader-ahead", "observers", "two-wiped", "ahead-in-old-epoch/zk1 ahead-in-old-epoch/zk2"])(
  "%s does not show that every order loses writes",
  async (input) => {
    expect(await findProblems(...input.split(" "))).toEqual({ code: 4, err: "", kinds: [] });
  },
);

test("the warning about the next start hides no other problem", async () => {
  const mntr = "zk_version\t3.8.0\nzk_server_state\tleader\nzk_synced_followers\t1\nzk_quorum_size\t3\n";
  const kindsOf = async (files: Files) => (await diagnoseFiles(files)).findings.map(({ kind }) => kind);
  const alone = await kindsOf({ "mntr.txt": mntr });
  expect(alone).not.toEqual([]);
  const withDisks = await kindsOf({
    ...filesOf("ahead-in-old-epoch/zk1", "ahead-in-old-epoch/zk2", "ahead-in-old-epoch/zk3"),
    "mntr.txt": mntr,
  });
  expect(withDisks.toSorted()).toEqual([...alone, "newest-data"].sort());
});

async function findSuggestion(folder: string, ...paths: string[]): Promise<string[]> {
  const { out } = await runIn(folder, ["diagnose", ...paths]);
  return /^ +zk-elect (explain .*)/m.exec(out)?.[1]?.split(" ") ?? [];
}

test("the note on the newest data suggests explain on the same arguments", async () => {
  expect(await findSuggestion(disks, "observers")).toEqual(["explain", "observers"]);
  expect(await findSuggestion(disks, "one-wiped/zk1", "one-wiped/zk2", "one-wiped/zk3")).toEqual([
    "explain",
    "one-wiped/zk1",
    "one-wiped/zk2",
    "one-wiped/zk3",
  ]);
});

test.each([
  ["a pattern", ["one-wiped/zk*/version-2/*"]],
  ["single files", Object.keys(filesOf("one-wiped/zk1", "one-wiped/zk3"))],
])("the suggested command works if diagnose was given %s", async (_, paths) => {
  const suggestion = await findSuggestion(disks, ...paths);
  expect(suggestion).toEqual(["explain", "one-wiped/zk1/version-2", "one-wiped/zk3/version-2"]);
  expect(await runIn(disks, suggestion)).toMatchObject({ code: 0 });
});

test("the suggested command reads a piped archive from the pipe again", async () => {
  const archive = execFileSync("tar", ["cf", "-", "one-wiped"], { cwd: disks });
  expect((await runIn(disks, ["diagnose", "-"], archive)).out).toMatch(/^ +zk-elect explain -$/m);
});

test("a merged copy of dataDir and dataLogDir is only a note if the server serves", async () => {
  const files = { ...filesOf("one-wiped/zk1"), "one-wiped/zk1/zoo.cfg": `${cfg([1, 2, 3])}dataLogDir=/txn\n` };
  const findDatabase = async (logs: Files) => {
    const { findings } = await diagnoseFiles({ ...files, ...logs });
    return findings.filter(({ kind }) => kind === "database");
  };
  expect(await findDatabase({})).toMatchObject([{ severity: "error", assumesLayout: true }]);
  const logs = { "zk1.log": logOf(1, ...followerEntries) };
  expect(await findDatabase(logs)).toMatchObject([{ severity: "note", assumesLayout: true }]);
});

test("beside a log, the suggested command still reads the disks and the member list", async () => {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-suggestion-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(join(disks, "observers"), folder, { recursive: true });
  const log = "2026-01-01 10:00:00,000 [myid:2] - INFO  [QuorumPeer[myid=2]:QuorumPeer@1] - LOOKING\n";
  writeFileSync(join(folder, "zk2/zookeeper.log"), log);
  const { quorums } = JSON.parse((await runIn(folder, [...(await findSuggestion(folder, ".")), "--json"])).out);
  expect(quorums.map(({ servers }: { servers: number[] }) => servers.join("+")).sort()).toEqual(["1+2", "1+3", "2+3"]);
});

test("a gap into a new epoch does not stop newer releases", async () => {
  const { findings } = JSON.parse((await runIn(disks, ["diagnose", "cut-snapshot", "--json"])).out);
  const hole = findings.find(({ kind }: { kind: string }) => kind === "data-hole");
  expect(hole).toMatchObject({ sids: [3], after: "0x10000000c", upTo: "0x300000001" });
  expect(hole).not.toHaveProperty("stopsNewerReleases");
});

test("no report quotes a snapshot or a transaction log", async () => {
  const log = Buffer.from(readFolder("single-servers/middle-record-bad-crc").get("log.100000071") ?? []).toString(
    "latin1",
  );
  const [znode = "no znode"] = /\/[a-z][\w/-]{3,}/.exec(log) ?? [];
  expect(log).toContain(znode);
  for (const command of ["diagnose", "explain", "simulate"]) {
    const { out, err } = await runIn(disks, [
      command,
      "single-servers/middle-record-bad-crc",
      "one-wiped/zk1",
      "snapshot-hole/zk3",
      "--json",
    ]);
    expect(out + err).not.toContain(znode);
  }
});

test.each(["single-servers/kill9-gz", "single-servers/kill9-snappy"])("the library reads %s", async (input) => {
  const entries = Object.entries(filesOf(input)).map(([name, text]) => [name, Buffer.from(text, "latin1")]);
  const report = await diagnose({ ...Object.fromEntries(entries), "other/myid": "9" }, { format: "json" });
  expect(JSON.parse(report).findings).toMatchObject([{ kind: "newest-data", zxid: "0x10000019e" }]);
});

test.each([
  ["3.8.5", [{ isLastLog: true }]],
  ["3.9.2", [{ isLastLog: true }]],
  ["3.9.3", []],
])("an empty last log is reported for release %s only if that release refuses it", async (release, expected) => {
  const log = logOf(1, [0, `Server environment:zookeeper.version=${release}-abc, built on 2025`], ...followerEntries);
  const { findings } = await diagnoseFiles({
    ...serverWith(1, 0n, 3),
    "zk1/version-2/log.200000002": "",
    "zk1.log": log,
  });
  expect(findings.filter(({ kind }) => kind === "database")).toMatchObject(expected);
});
