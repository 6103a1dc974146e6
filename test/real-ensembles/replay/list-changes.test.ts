/**
 * fixtures/special-logs/changed-lists has the election lines that ZooKeeper 3.8.0 logged in three runs of `lab`, and
 * each server's last member list. In `grown`, three servers become five. In `half-grown`, S2 keeps the list of three.
 * In `replaced`, S4 replaces S1.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ReplayDocument } from "../../../src/real-ensembles/replay/replay-result.ts";
import { run } from "../../cli/fake-io.ts";
import { slowTest } from "../../support/tiers.ts";

type Files = Record<string, string>;

function readRun(name: string): Files {
  const folder = join(import.meta.dirname, "../../../fixtures/special-logs/changed-lists", name);
  return Object.fromEntries(readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), "utf8")]));
}

const trace = (files: Files, ...flags: string[]) => run(["trace", ...Object.keys(files), ...flags], { files });

async function replay(files: Files, ...flags: string[]) {
  const { code, out } = await trace(files, "--replay", "--json", ...flags);
  return { code, ...(JSON.parse(out) as ReplayDocument) };
}

const grown = readRun("grown");

function editLog(files: Files, sid: number, edit: (log: string) => string): Files {
  const file = `zookeeper-${sid}.log`;
  return { ...files, [file]: edit(files[file] ?? "") };
}

slowTest("after a finished resize, the election with the old list is skipped, and the exit code is 4", async () => {
  const skipped = [{ election: 1, sid: 1, reason: "small-quorum", sids: [1, 2] }];
  expect(await replay(grown)).toMatchObject({ code: 4, elections: 6, all: 7, divergences: [], skipped });
  expect((await trace(grown, "--replay")).out).toMatch(
    /6 elections.*\nElection 1 was skipped, because the member list has changed since. S1 took S1 and S2 for a quorum/,
  );
  expect((await trace(grown, "--replay", "--lang", "zh-CN")).out).toContain("已跳过第 1 次选举");
});

test("a selected election with today's list exits with 0", async () => {
  expect(await replay(grown, "--election", "6")).toMatchObject({ code: 0, elections: 1 });
});

test("a trace of a finished resize has no note about differences", async () => {
  expect((await trace(grown, "--all")).err).not.toContain("--replay");
});

test("a vote from a server that is no longer listed shows a replacement", async () => {
  const { code, divergences, skipped } = await replay(readRun("replaced"));
  expect({ code, divergences }).toEqual({ code: 4, divergences: [] });
  expect(skipped).toMatchObject([1, 3].map((election) => ({ election, reason: "unlisted-voter", sids: [1] })));
});

test("an ignored vote for a server that is listed today shows a change", async () => {
  const { "zookeeper-3.log": log = "", "zoo-3.cfg": config = "" } = readRun("replaced");
  const withoutFirstElection = log
    .slice(log.indexOf("\n", log.indexOf("Have quorum")) + 1)
    .replace(/.*n\.sid:1,.*\n/g, "");
  const { skipped } = await replay({ "zookeeper-3.log": withoutFirstElection, "zoo-3.cfg": config });
  expect(skipped).toContainEqual(expect.objectContaining({ reason: "ignored-voter", sids: [4] }));
});

test("a leader that still has the old list is checked against that list", async () => {
  expect(await replay(readRun("half-grown"))).toMatchObject({ code: 0, divergences: [] });
});

test("a follower's log alone shows a change", async () => {
  const files = { "zookeeper-2.log": grown["zookeeper-2.log"] ?? "", "zoo-2.cfg": grown["zoo-2.cfg"] ?? "" };
  expect(await replay(files)).toMatchObject({ code: 4, skipped: [{ election: 1, sid: 2, reason: "small-quorum" }] });
});

test("without a later restart, a quorum that is too small is a difference", async () => {
  const beforeRestart = editLog(grown, 1, (log) =>
    log.slice(0, log.lastIndexOf("\n", log.lastIndexOf("Starting quorum"))),
  );
  // The log of the next leader would prove that the list has changed.
  const { "zookeeper-5.log": _, ...files } = beforeRestart;
  const { code, skipped } = await replay(files);
  expect({ code, skipped }).toEqual({ code: 1, skipped: undefined });
});

test("a wrong vote after the resize still exits with 1", async () => {
  const wrong = editLog(grown, 4, (log) =>
    log.replace(
      "n.sid:4, n.state:LOOKING, n.leader:5, n.round:0x2",
      "n.sid:4, n.state:LOOKING, n.leader:1, n.round:0x2",
    ),
  );
  const { code, divergences, skipped } = await replay(wrong);
  expect({ code, sid: divergences[0]?.sid, skipped }).toMatchObject({ code: 1, sid: 4, skipped: [{ election: 1 }] });
});
