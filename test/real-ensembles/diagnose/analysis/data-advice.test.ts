/** `testRule` judges the steps of every rule's cases with the same checker, and cuts.test.ts those of cut recordings. */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { gunzipSync } from "node:zlib";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { makeZxid } from "../../../../src/core/zxid.ts";
import { diagnose } from "../../../../src/library/logs.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { buildDataFiles } from "../../../../src/real-ensembles/lab/data-files.ts";
import "../../../support/seed.ts";
import { sample, sampleRuns } from "../../../support/tiers.ts";
import { followerEntries, leaderEntries, looking, threeServers } from "../support/case-inputs.ts";
import { findUnjustifiedSteps } from "../support/check-data-steps.ts";
import { cfg, type LogEntry, logOf } from "../support/log-builder.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

const en = diagnoseMessagesOf("en");

const cannotLoad = (exception: string): LogEntry => [9, "Unable to load database on disk", exception];
const badChecksum = cannotLoad("java.io.IOException: CRC check failed");
const noRename = cannotLoad("java.io.IOException: Could not rename temporary file /zk/version-2/currentEpoch.tmp");
const noFiles = cannotLoad("java.io.FileNotFoundException: /zk/version-2/log.1 (Too many open files)");
const badDigest: LogEntry = [9, "First digest mismatch on txn: 1,2,4294967301,4,1"];
const missed: LogEntry = [9, "Got zxid 0x100000009 expected 0x100000005"];
const standalone: LogEntry = [0, "Either no config or no quorum defined in config, running in standalone mode"];

/** The logs of S1, S2 and so on. A server without entries has no log. */
function logs(...servers: readonly (readonly LogEntry[])[]): Files {
  return Object.fromEntries(
    servers.flatMap((entries, at) => (entries.length === 0 ? [] : [[`zk${at + 1}.log`, logOf(at + 1, ...entries)]])),
  );
}

/** The srvr output of S1, S2 and so on, at one zxid. The last server leads. */
function counts(...nodes: readonly number[]): Files {
  const answer = (count: number, at: number) =>
    `Zookeeper version: 3.8.0\nZxid: 0x300000006\nMode: ${at === nodes.length - 1 ? "leader" : "follower"}\nNode count: ${count}\n`;
  return Object.fromEntries(nodes.map((count, at) => [`zk${at + 1}/srvr.txt`, answer(count, at)]));
}

/** A data directory with some writes of `epoch`. A currentEpoch of 0 keeps the server from starting. */
function disk(sid: number, writes: number, currentEpoch = 1, epoch = 1): Files {
  const log = Array.from({ length: writes }, (_, at) => makeZxid(epoch, at + 1));
  const files = [...buildDataFiles({ currentEpoch, acceptedEpoch: epoch, snapshot: 0n, log })];
  const named = files.map(([name, bytes]) => [`zk${sid}/version-2/${name}`, Buffer.from(bytes).toString("latin1")]);
  return { [`zk${sid}/myid`]: String(sid), "zoo.cfg": threeServers, ...Object.fromEntries(named) };
}

/** A data directory whose first transaction has a wrong checksum. */
function badLog(sid: number): Files {
  const files = disk(sid, 9);
  const name = `zk${sid}/version-2/log.100000001`;
  const log = String(files[name]);
  return { ...files, [name]: `${log.slice(0, 20)}xxxx${log.slice(24)}` };
}

function judge({ findings, situation }: Pick<Diagnosis, "findings" | "situation">, files: Files): string[] {
  return findings.flatMap((finding) =>
    findUnjustifiedSteps(describeFinding(finding, en, situation && { situation }).fix, finding, files),
  );
}

const compare = (why: string) => ({ action: "compare", why });
const withConfig = (files: Files, ids = [1, 2, 3]) => ({ "zoo.cfg": cfg(ids), ...files });

test.each<[string, Files, object]>([
  ["one log shows a failed checksum", logs([badChecksum]), { action: "replace" }],
  ["the others serve", withConfig(logs([badChecksum], followerEntries, leaderEntries)), { action: "replace" }],
  ["an epoch file cannot be renamed", logs([noRename]), compare("unproven")],
  ["the server has too many open files", logs([noFiles]), compare("unproven")],
  ["no server loads its data", logs([badChecksum], [badChecksum], [badChecksum]), compare("others-unsound")],
  ["the other server is the only one", withConfig(logs([badChecksum]), [1, 2]), compare("others-unsound")],
  ["a second server has no leader", withConfig(logs([badChecksum], [looking])), compare("needed")],
  ["a follower's digest differs", logs([...followerEntries, badDigest]), { action: "replace" }],
  [
    "the leader's digest differs",
    logs(followerEntries, followerEntries, [...leaderEntries, badDigest]),
    compare("leads"),
  ],
  [
    "the digests of both followers differ",
    withConfig(logs([...followerEntries, badDigest], [...followerEntries, badDigest], leaderEntries)),
    compare("others-unsound"),
  ],
  ["a standalone server's digest differs", logs([standalone, badDigest]), compare("alone")],
  [
    "only an older file of the log shows that the server is standalone",
    { "zk1.log.1": logOf(1, standalone), "zk1.log": logOf(1, badDigest) },
    compare("alone"),
  ],
  ["a standalone server has a failed checksum", logs([standalone, badChecksum]), { action: "restore", lost: "log" }],
  ["a standalone server has an unknown error", logs([standalone, noRename]), compare("alone")],
  ["a follower's znode count is the odd one", counts(24, 25, 25), { action: "replace" }],
  ["the leader's znode count is the odd one", counts(25, 25, 24), compare("leads")],
  ["only two servers were asked for their znodes", counts(24, 25), compare("unproven")],
  ["two of five servers agree on their znodes", withConfig(counts(24, 25, 25), [1, 2, 3, 4, 5]), compare("unproven")],
  ["one of three disks is damaged", { ...disk(1, 5, 0), ...disk(2, 5), ...disk(3, 5) }, { action: "replace" }],
  ["the damaged disk has a later epoch", { ...disk(1, 5, 0, 2), ...disk(2, 5), ...disk(3, 5) }, compare("has-more")],
  ["the other disks are empty", { ...disk(1, 5, 0), "zk2/myid": "2", "zk3/myid": "3" }, compare("has-more")],
  ["only one disk is sound", { ...disk(1, 5, 0), ...disk(2, 5, 0), ...disk(3, 5) }, { action: "rebuild", source: 3 }],
  ["the only sound disk is behind", { ...disk(1, 9, 0), ...disk(2, 9, 0), ...disk(3, 5) }, compare("has-more")],
  ["two logs cannot be read to their end", { ...badLog(1), ...badLog(2), ...disk(3, 5) }, compare("others-unsound")],
  ["the damaged disk has more writes", { ...disk(1, 9, 0), ...disk(2, 5), ...disk(3, 5) }, compare("has-more")],
  ["the only sound disk was not given", { ...disk(1, 5, 0), ...disk(2, 5, 0) }, compare("others-unsound")],
])("the advice fits if %s", async (_, files, expected) => {
  const diagnosis = await diagnoseFiles(files);
  expect(diagnosis.findings.find(({ dataAdvice }) => dataAdvice)?.dataAdvice).toEqual(expected);
  expect(judge(diagnosis, files)).toEqual([]);
});

test("a leader whose znode count differs from that of both followers is the one that is reported", async () => {
  const { findings } = await diagnoseFiles(counts(25, 25, 24));
  expect(findings.filter(({ kind }) => kind === "znodes-differ")).toMatchObject([{ sids: [3], nodes: 24, usual: 25 }]);
});

describe("the input justifies every step that removes data", () => {
  const fixtures = join(import.meta.dirname, "../../../../fixtures");
  const recordings = ["logs", "special-logs", "incidents", "disks"].flatMap((group) =>
    readdirSync(join(fixtures, group), { withFileTypes: true }).flatMap((entry) =>
      entry.isDirectory() ? [join(group, entry.name)] : [],
    ),
  );

  test.each(sample(recordings))("in the recording %s", async (name) => {
    const entries = readdirSync(join(fixtures, name), { recursive: true, withFileTypes: true });
    const paths = entries.flatMap((entry) => (entry.isFile() ? [join(entry.parentPath, entry.name)] : []));
    const read = (path: string) => (path.endsWith(".log.gz") ? gunzipSync(readFileSync(path)) : readFileSync(path));
    const bytes = paths.map((path) => [relative(fixtures, path).replace(/\.log\.gz$/, ".log"), read(path)] as const);
    const diagnosis: Diagnosis = JSON.parse(await diagnose(Object.fromEntries(bytes), { format: "json" }));
    const files = Object.fromEntries(bytes.map(([file, content]) => [file, content.toString("latin1")]));
    expect((diagnosis.ensembles ?? [diagnosis]).flatMap((one) => judge(one, files))).toEqual([]);
  });

  test("for any mixture of faults and roles", async () => {
    const fault = fc.constantFrom<LogEntry[]>([], [], [badChecksum], [noRename], [noFiles], [badDigest], [missed]);
    const server = (role: readonly LogEntry[]) =>
      fc.tuple(fc.constantFrom(role, role, role, [], [looking], [standalone]), fault).map((parts) => parts.flat());
    const ensemble = fc.tuple(server(followerEntries), server(followerEntries), server(leaderEntries));
    const inputs = fc.oneof(
      { weight: 4, arbitrary: ensemble.map((servers) => logs(...servers)) },
      fc.array(fc.integer({ min: 24, max: 26 }), { minLength: 2, maxLength: 3 }).map((nodes) => counts(...nodes)),
    );
    const property = fc.asyncProperty(inputs, fc.constantFrom([], [1, 2, 3], [1, 2, 3, 4]), async (input, ids) => {
      fc.pre(Object.keys(input).length > 0);
      const files = ids.length === 0 ? input : withConfig(input, ids);
      expect(judge(await diagnoseFiles(files), files)).toEqual([]);
    });
    await fc.assert(property, { numRuns: sampleRuns(400) });
  });

  test.each<[string, Files]>([
    ["is not shown to be wrong", logs([noFiles])],
    ["is not shown to be wrong", counts(24, 25)],
    ["the leader's data", counts(25, 25, 24)],
    ["a standalone server's data", logs([standalone, badDigest])],
    ["the quorum needs", withConfig(logs([badChecksum], [badChecksum]))],
  ])("and the checker says %s if the steps are forced", async (fault, files) => {
    const { findings } = await diagnoseFiles(files);
    const forced = findings.map((finding) => ({ ...finding, dataAdvice: { action: "replace" } as const }));
    expect(judge({ findings: forced }, files).join("\n")).toContain(fault);
  });
});
