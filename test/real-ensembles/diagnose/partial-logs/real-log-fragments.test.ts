/** Tests excerpts of real logs: the last lines, one server's log, only warnings, or lines that match a pattern. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { property, seededBy } from "../../../support/property-runs.ts";
import { sample, sampleEach, sampleRuns, slowTest } from "../../../support/tiers.ts";
import "../../../support/seed.ts";
import { type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";

const folder = join(import.meta.dirname, "../../../../fixtures/logs");

// The recordings in the first two lists end with a leader and followers. Those in the third end with no client served.
const healthyRecordings = [
  "all-at-once-debug",
  "cold-start-sequential",
  "debug-staggered",
  "ensemble-restarts",
  "lagging-follower",
];
const moreHealthyRecordings = [
  "five-strimzi",
  "rejoin-established",
  "restarted-ensemble",
  "three-confluent",
  "time-zones",
];
const leaderlessRecordings = [
  "cut-in-halves",
  "hierarchical",
  "no-quorum",
  "rolling-upgrade-without-snapshot",
  "swapped-ids",
];

/** Logs of killed leaders, as "recording index". Such a log ends as if the ensemble were healthy. */
const killedLeaders: ReadonlySet<string> = new Set(["hierarchical 5", "hierarchical 8"]);

type LineSelector = (lines: readonly string[]) => readonly string[];

const keepLinesMatching =
  (pattern: RegExp): LineSelector =>
  (lines) =>
    lines.filter((line) => pattern.test(line));

const arbitrarySelector = fc.oneof(
  fc.constant<LineSelector>((lines) => lines),
  fc.integer({ min: 5, max: 1000 }).map(
    (count): LineSelector =>
      (lines) =>
        lines.slice(-count),
  ),
  fc
    .constantFrom(/\b(?:WARN|ERROR)\b/, /LEADING/, /LOOKING|FOLLOWING|LEADING/, /QuorumPeer/, /Notification/, /LOOKING/)
    .map(keepLinesMatching),
);

/** Returns the exit code for an excerpt of a recording. If `only` is given, only the log at that index is used. */
async function exitCodeOf(name: string, change: LineSelector, only: number | undefined): Promise<number> {
  const names = readdirSync(join(folder, name)).filter((file) => file.endsWith(".log"));
  const chosen = only === undefined ? names : [names[only % names.length] ?? ""];
  const files: Record<string, string> = {};
  for (const file of chosen) {
    const lines = readFileSync(join(folder, name, file), "utf8")
      .trimEnd()
      .split("\n");
    const left = change(lines);
    if (left.length > 0) files[file] = `${left.join("\n")}\n`;
  }
  // The script of this recording restarts S1 four times, which rightly looks like a crash loop.
  const ignored = name === "lagging-follower" ? ["--ignore", "stopped-outside"] : [];
  const args = ["diagnose", ...Object.keys(files), ...ignored];
  return Object.keys(files).length === 0 ? 4 : (await run(args, { files })).code;
}

const arbitraryLogIndex = fc.option(fc.nat(8), { nil: undefined });

test.for(sample([...healthyRecordings, ...moreHealthyRecordings], 4))(
  "no excerpt from the healthy ensemble %s causes a false alarm",
  property,
  async (name) => {
    const cuts = fc.property(arbitrarySelector, arbitraryLogIndex, async (change, only) => {
      expect([0, 4]).toContain(await exitCodeOf(name, change, only));
    });
    await fc.assert(cuts, { ...sampleRuns(4), ...seededBy(name) });
  },
);

test.for(sample(leaderlessRecordings))(
  "no excerpt from %s, which has no leader, is called healthy",
  property,
  async (name) => {
    const cuts = fc.property(arbitrarySelector, arbitraryLogIndex, async (change, only) => {
      fc.pre(only === undefined || !killedLeaders.has(`${name} ${only}`));
      expect(await exitCodeOf(name, change, only)).not.toBe(0);
    });
    await fc.assert(cuts, { ...sampleRuns(8), ...seededBy(name) });
  },
);

slowTest("lines that were selected by one word are inconclusive", async () => {
  for (const name of [...healthyRecordings, ...moreHealthyRecordings])
    expect([name, await exitCodeOf(name, keepLinesMatching(/election/), undefined)]).toEqual([name, 4]);
});

sampleEach([
  ["joined-between-epochs", /Notification/, 0],
  ["ensemble-restarts", /Notification/, 2],
  ["ensemble-restarts", /LOOKING$/, undefined],
  ["lagging-follower", /LOOKING/, 0],
  ["cold-start-sequential", /time ?out/i, undefined],
])("selected lines that omit the election result are inconclusive: %s %s", async (name, sought, only) => {
  expect(await exitCodeOf(name, keepLinesMatching(sought), only)).toBe(4);
});

const keepLinesUntil =
  (time: string): LineSelector =>
  (lines) => {
    const end = lines.findIndex((line) => /^\d{4}-/.test(line) && line.slice(11, 23) > time);
    return end < 0 ? lines : lines.slice(0, end);
  };

sampleEach([
  ["the former leader has just restarted", "3.5.8-seq3-leader-killed", "06:10:03,715", undefined],
  ["one server stops and the others restart", "lagging-follower", "20:46:24,477", undefined],
  ["the third of five servers has just started", "cold-start-sequential", "09:53:35,970", undefined],
  ["the first of five servers has just started", "cold-start-sequential", "09:53:33,000", 0],
])("logs that were copied during startup cause no false alarm: %s", async (_, name, time, only) => {
  expect([0, 4]).toContain(await exitCodeOf(name, keepLinesUntil(time), only));
});

test("the first lines of each log are inconclusive while a peer is still unreachable", async () => {
  const startOf = (sid: number, ...said: readonly LogEntry[]) =>
    logOf(sid, [0, `Starting quorum peer, myid=${sid}`], [0.1, "LOOKING"], refusedEntry(0.2, 1), ...said).replace(
      /WARN /g,
      "INFO ",
    );
  const files = {
    "zk2.log": startOf(2, [1, "FOLLOWING"], [2, "Peer state changed: following - broadcast"]),
    "zk3.log": startOf(...([3, [1, "LEADING"]] as const), [
      2,
      "Have quorum of supporters, sids: [[2, 3]]; starting up and setting last processed zxid: 0x100000000",
    ]),
  };
  const doubtIn = async (logs: Record<string, string>) => {
    const { out } = await run(["diagnose", ...Object.keys(logs), "--json"], { files: logs });
    return (JSON.parse(out) as { verdict: object }).verdict;
  };
  expect(await doubtIn(files)).toMatchObject({ kind: "undecided", doubt: { why: "awaited", sids: [1] } });
  // One log goes on for minutes, so the logs were not cut to their first lines.
  const longer = `${files["zk2.log"]}${logOf(2, [300, "Something"]).replace("WARN ", "INFO ")}`;
  expect(await doubtIn({ ...files, "zk2.log": longer })).toEqual({ kind: "problems" });
});
