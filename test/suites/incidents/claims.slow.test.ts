/** What `diagnose` may and may not claim about recorded incidents. `runs.slow.test.ts` checks every run in general. */

import { expect, test } from "vitest";
import { diagnose } from "../../../src/index.ts";
import type { Diagnosis } from "../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { ofKind } from "../../../src/real-ensembles/diagnose/model/finding.ts";
import { degrade, readRun } from "./degrade.mjs";

async function diagnoseRun(name: string, kind = "intact") {
  const { files } = degrade(readRun(`fixtures/incidents/${name}`), kind);
  const json: Diagnosis = JSON.parse(await diagnose(files, { format: "json" }));
  const shown = json.findings.filter((finding) => !("explained" in finding && finding.explained));
  const text = (await diagnose(files, { format: "text" })).replace(/\s+/g, " ");
  expect(text).toMatch(/problems? found|Inconclusive/);
  return { ...json, findings: shown, text };
}

test.each(["intact", "aged", "no-cfg"])("as %s, a healed split brain comes first, and is no outage", async (kind) => {
  const { findings, incidents, text } = await diagnoseRun("186-split-brain", kind);
  expect(findings[0]).toMatchObject({
    kind: "two-leaders",
    severity: "error",
    leaders: [2, 3],
    ended: { sids: [1, 3] },
  });
  expect(incidents.filter(({ kind }) => kind === "outage")).toEqual([]);
  expect(text).toContain("S2 and S3 were leaders at the same time for 27 s");
  expect(text).toContain("S1 and S3 may hold the only copy of some acknowledged writes.");
  expect(text).toContain("S2 leads");
});

test.each(["without-1", "without-3"])(
  "as %s, no outage is claimed while the older of two leaders served",
  async (kind) => {
    const { incidents } = await diagnoseRun("186-split-brain", kind);
    expect(incidents.filter((one) => one.kind === "outage")).toEqual([]);
  },
);

test("of two servers that lost the same writes, only the one with more data is restored", async () => {
  const { findings } = await diagnoseRun("186-split-brain");
  expect(ofKind("overwritten", findings)).toMatchObject([{ sids: [3], had: "0x100000309" }]);
});

test("writes are lost if a leader makes a quorum drop newer data", async () => {
  const { findings } = await diagnoseRun("741-hasty-restart");
  expect(ofKind("overwritten", findings)).toMatchObject([
    { sids: [1], leader: 3, had: "0x2000001b3", taken: "0x200000185", heldBy: [1, 2] },
  ]);
});

test("while a quiet leader may still lead, there is no claim of a lost quorum, and it is not spare", async () => {
  const { findings, situation, text } = await diagnoseRun("517-blocked-restart", "early-witness");
  expect(text).toContain("These logs do not show a leader with a quorum.");
  expect(findings).toMatchObject([{ kind: "no-quorum", perhaps: [2, 3] }]);
  expect(text).not.toContain("No quorum");
  expect(text).toContain("S2 and S3 may have a leader without S1.");
  expect(situation?.spare).toEqual([1]);
});

test.each(["intact", "aged"])("as %s, a leader that logs while connections time out still leads", async (kind) => {
  const { findings, service, situation } = await diagnoseRun("517-blocked-restart", kind);
  expect(service).toMatchObject({ leader: 2, following: [3], missing: [1] });
  expect(findings).toMatchObject([{ kind: "unreachable", sids: [1], peers: [2, 3], peerRuns: true }]);
  expect(situation?.spare).toEqual([1]);
});

test("a stop is not the cause of an absence that lasts long after the restart", async () => {
  const { incidents } = await diagnoseRun("517-blocked-restart");
  expect(incidents).toMatchObject([{ kind: "absence", sids: [1], to: null, cause: null }]);
});

test("a full disk is a warning once its server serves again, and its incidents do not deny a known cause", async () => {
  const { findings, text } = await diagnoseRun("280-full-disk");
  expect(ofKind("disk-failed", findings)).toMatchObject([{ sids: [2], severity: "warning" }]);
  expect(text).toContain("S2 could not write its files: its disk was full.");
  expect(text).not.toContain("Cause:");
});

test("a disk that stays full is one finding, although it also ended a thread", async () => {
  const { findings } = await diagnoseRun("3121-full-disk");
  expect(ofKind("disk-failed", findings)).toMatchObject([{ sids: [2], severity: "error", runs: true }]);
});

test("logs at level WARN do not prove that a peer was running", async () => {
  const { findings, text } = await diagnoseRun("01-majority-down", "warn");
  expect(ofKind("unreachable", findings).filter(({ peerRuns }) => peerRuns)).toEqual([]);
  expect(ofKind("other-epoch", findings)).toMatchObject([{ severity: "note" }]);
  expect(text).not.toMatch(/are running|Fix: .*version-2/);
});

test("a vote without data in an earlier election is no sign of lost writes", async () => {
  const { findings } = await diagnoseRun("821-flapping", "grep-leader");
  expect(ofKind("overwritten", findings)).toEqual([]);
});

test("a peer that restarted at an unknown time is not said to have run without voting", async () => {
  const { findings } = await diagnoseRun("01-majority-down", "grep-states");
  expect(ofKind("one-way", findings)).toEqual([]);
});

test.each(["warn", "early-victim"])("as %s, a timeout during synchronization is not called syncLimit", async (kind) => {
  const { findings } = await diagnoseRun("2013-slow-snapshot", kind);
  expect(ofKind("follower-silent", findings)).toMatchObject([{ isLimitUnknown: true }]);
});

test("a follower that its leader names by id and by address counts once", async () => {
  const { findings } = await diagnoseRun("09-pause-follower", "aged");
  expect(ofKind("follower-silent", findings)).toMatchObject([{ followers: [1], hosts: [] }]);
});

test("digests that differ only for transactions that a log repeats are no finding", async () => {
  // All three servers load zxid 0x10000016b with the same digest.
  expect(ofKind("digest", (await diagnoseRun("3170-power-cut")).findings)).toEqual([]);
  const { files } = degrade(readRun("fixtures/incidents/3170-power-cut"), "intact");
  const goesOn = files["zk1/zookeeper.log"].replace("Last value:4294967522", "Last value:4294967600");
  const { findings } = JSON.parse(await diagnose({ ...files, "zk1/zookeeper.log": goesOn }, { format: "json" }));
  expect(ofKind("digest", findings)).toMatchObject([{ sids: [1], severity: "error" }]);
});
