import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { logOf } from "../../support/log-builder.ts";
import {
  broadcast,
  broken,
  bug,
  type Case,
  cannotOpen,
  election,
  eof,
  exit,
  failsBeforeId,
  findAll,
  findingsOf,
  handlerFails,
  inSync,
  leaves,
  loaded,
  logText,
  looks,
  maxCnxns,
  repeat,
  reportOn,
  smallerId,
  snapshot,
  start,
  took,
  upToDate,
} from "./lines.ts";

const pause = (ms: number) => `Detected pause in JVM or host machine (eg GC): pause of approximately ${ms}ms`;
const slowFsync = (ms: number) => `fsync-ing the write ahead log in SyncThread:2 took ${ms}ms`;

test("errors that differ only in their numbers, or lack the exception, are counted together", async () => {
  const lines = [bug, `${eof}: 1`, `${eof}: 2`, ""].map((cause) => `Unable to load database on disk\n${cause}`);
  expect(await findingsOf(lines)).toMatchObject([
    { first: { line: 1 }, count: 1 },
    { first: { line: 3 }, count: 3 },
  ]);
});

test("a restart outdates the earlier errors of its own log only", async () => {
  const fails = (peer: number) =>
    `Exception while connecting, id: ${peer}, addr: zk${peer}/10.0.0.${peer}:3888, closing learner connection\njavax.security.sasl.SaslException: GSS initiate failed`;
  const { findings } = await reportOn([fails(1), 5, start, fails(3)], { "zk4.log": logOf(4, [0, fails(5)]) });
  const quoted = findings.flatMap(({ kind, evidence }) => (kind === "sasl-failed" ? evidence : []));
  expect(quoted.map(({ file, line }) => `${file}:${line}`).sort()).toEqual(["zk2.log:4", "zk4.log:1"]);
});

sampleEach([
  ["0x0", true],
  ["0x2", undefined],
])("an empty snapshot after thousands of others shows that a server started afresh: %s", async (zxid, fresh) => {
  const refusal =
    "Refusing session request for client /10.0.0.9:5000 as it has seen zxid 0x500000009 our last zxid is 0x3 client must try another server";
  const earlier = Array.from({ length: 2100 }, (_, index) => snapshot(`0x${index + 1}`));
  const findings = await findAll(
    "client-ahead",
    earlier,
    snapshot(zxid),
    refusal,
    900,
    refusal.replace("5000", "5001"),
  );
  expect(findings.map((finding) => finding.fresh)).toEqual([fresh]);
});

async function findingsSinceFirstMinute(files: Record<string, string>): Promise<unknown> {
  const { out } = await run(["diagnose", ...Object.keys(files), "--json", "--since", "10:01"], { files });
  return JSON.parse(out).findings;
}

test("--since keeps an earlier error that still stops its server", async () => {
  const files = {
    "zk2.log": logText(2, start, `Unable to load database on disk\n${eof}`),
    "zk1.log": logText(1, 120, cannotOpen(2)),
  };
  expect(await findingsSinceFirstMinute(files)).toMatchObject([{ kind: "database", sids: [2] }]);
});

test("--since leaves out earlier events, unless their server has exited", async () => {
  const event = "Quit leading due to voter changed mind";
  const files = { "zk1.log": logText(1, event, exit(1), 120, start, event), "zk2.log": logText(2, event, 120, event) };
  expect(await findingsSinceFirstMinute(files)).toMatchObject([
    { sids: [1], count: 2 },
    { sids: [2], count: 1 },
  ]);
});

sampleEach<Case<number>>([
  ["ten minutes", [601, upToDate], 21],
  ["a longer time", 602, 20],
  ["a start", [2, maxCnxns], 20],
])("elections form a series within one process and ten minutes: %s", async (_, between, elections) => {
  const later = Array.from({ length: 19 }, (_, index) => [602 + index, took("LEADING")]);
  const lines = [1, took("LEADING"), between, took("LEADING"), later];
  expect(await findAll("repeated-elections", lines)).toMatchObject([{ elections }]);
});

sampleEach<Case<number>>([
  ["other lines", ["Peer state changed: following - discovery", broken(1), `shutdown Follower\n${bug}`], 4],
  ["UPTODATE", upToDate, 3],
  ["broadcast", broadcast, 3],
  ["an error after the sync", leaves(eof), 3],
])("broken syncs form a series until one succeeds: %s", async (_, between, count) => {
  const brokenSync = leaves(`${eof}\n${inSync}`);
  // Without a new election, the server still seems to be in sync.
  const lines = ["FOLLOWING", upToDate, brokenSync, 5, between, smallerId(3), repeat(brokenSync, 10, 20, 30)];
  expect(await findAll("cannot-follow", lines)).toMatchObject([{ count }]);
});

test("only the exceptions of quorum threads are counted, without lost connections and strangers", async () => {
  const counted = [leaves(bug), broken(1, bug), handlerFails(bug), `Unexpected exception\n${bug}`];
  const others = [
    broken(1),
    `Exception caught\n${bug}`,
    cannotOpen(1, bug),
    broken(2 ** 32, bug),
    failsBeforeId(bug),
    "Unexpected exception\nEndOfStreamException: Unable to read additional data from client",
  ];
  expect(await findAll("unknown-error", start, counted, repeat(others, 1, 2, 3))).toMatchObject([
    { reason: bug, count: 4 },
  ]);
});

test("pauses and slow writes each have their count and their longest time", async () => {
  expect(await findingsOf(pause(30_000), slowFsync(90_000), pause(20_000))).toMatchObject([
    { kind: "slow-disk", count: 1, longestMs: 90_000 },
    { kind: "paused", count: 2, longestMs: 30_000 },
  ]);
});

sampleEach([
  [20_000, 30_000, 30_000],
  [90_000, 59_000, 90_000],
  [90_000, 60_000, 60_000],
])("of stalls of %i and %i ms, the longer is named unless the later lasts a minute", async (first, second, dataMs) => {
  const lines = [start, loaded("0x0", first), leaves(eof), 100, `Snapshot taken in ${second} ms`];
  expect(await findAll("standstill", lines)).toMatchObject([{ dataMs }]);
});

sampleEach<Case<number[]>>([
  ["LOOKING", [0.5, "shutdown Follower", 5, broken(1), 90, "LOOKING", 95, election()], [90_000]],
  ["New election without LOOKING", [90, election()], []],
  ["a slow snapshot", [70, "Snapshot taken in 19000 ms", 90, looks], [70_000]],
  ["a second role that ends", [1, leaves(eof), 90, looks], [89_000]],
  ["other activity", [70, "FOLLOWING", 90, looks], []],
])("a shutdown lasts from the end of a role to the next election: %s", async (_, lines, durations) => {
  const findings = await findAll("standstill", looks, "FOLLOWING", leaves(eof), lines);
  expect(findings.map(({ ms }) => ms)).toEqual(durations);
});
