/** The fix for differing server lines. test/suites/real/procedures follows its steps on real servers. */
import { expect, test } from "vitest";
import { describeFinding } from "../../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../../src/real-ensembles/diagnose/report/translations.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { compareLanguages } from "../../support/compare-languages.ts";
import { cfg, type LogEntry, logOf } from "../../support/log-builder.ts";
import { diagnoseFiles, type Files } from "../../support/test-rule.ts";

async function fixesOf(files: Files): Promise<string[]> {
  const diagnosis = await diagnoseFiles(files);
  const findings = diagnosis.findings.filter(({ kind }) => kind.startsWith("members-"));
  expect(findings.flatMap((finding) => compareLanguages(finding, diagnosis))).toEqual([]);
  return findings.map((finding) => describeFinding(finding, diagnoseMessagesOf("en"), diagnosis).fix);
}

const savesDataFirst = /check for a split.*Stop all servers.*to a safe place.*lines identical.*Rebuild.*repeat them/s;
const restartsInTurn = /lines identical.*one at a time, and the leader last/s;

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

sampleEach([
  [upTo(3), upTo(4), restartsInTurn],
  [upTo(4), upTo(5), restartsInTurn],
  // Two servers differ, but three of four and four of six must share one.
  [upTo(4), upTo(6), restartsInTurn],
  [upTo(3), upTo(5), savesDataFirst],
  [upTo(3), [1, 2, 4], savesDataFirst],
])("the lists %j and %j get the fix that fits their majorities", async (one, other, expected) => {
  const fixes = await fixesOf({ "a.cfg": cfg(one), "b.cfg": cfg(other) });
  expect([...new Set(fixes)]).toEqual([expect.stringMatching(expected)]);
});

test("lines that differ only in their ports get a rolling restart", async () => {
  const moved = cfg([1], "server.2=zk2:2889:3888", "server.3=zk3:2889:3888");
  const fixes = await fixesOf({ "a.cfg": moved, "b.cfg": cfg(upTo(3)), "c.cfg": cfg(upTo(3)) });
  expect(fixes).toEqual([expect.stringMatching(restartsInTurn)]);
});

test.each([
  ["two other hosts", ["zk1", "new2", "new3"], savesDataFirst],
  ["the full names of their hosts", ["zk1", "zk2.example.com", "zk3.example.com"], restartsInTurn],
  ["one other host", ["zk1", "zk2.example.com", "new3"], restartsInTurn],
])("lines with the same ids and %s get the fix that fits their majorities", async (_, hosts, expected) => {
  const changed = cfg([], ...hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888`));
  expect(await fixesOf({ "a.cfg": cfg(upTo(3)), "b.cfg": changed })).toEqual([expect.stringMatching(expected)]);
});

test.each([
  [4, restartsInTurn],
  [5, savesDataFirst],
])("if the files do not decide the risk, 3 and %i servers are judged by their difference", async (count, expected) => {
  const dynamic = "reconfigEnabled=true";
  const fixes = await fixesOf({ "a.cfg": cfg(upTo(3), dynamic), "b.cfg": cfg(upTo(count), dynamic) });
  expect(fixes).toEqual([expect.stringMatching(expected)]);
});

const ignoring = (...strangers: number[]) => {
  const line = (sid: number): LogEntry => [
    sid,
    `Ignoring notification for sid ${sid} from non-quorum member sid ${sid}`,
  ];
  return { "zk1.log": logOf(1, [0, "LOOKING"], ...strangers.map(line)) };
};

test("a log with one unlisted server gets a rolling restart, after a comparison of the lists", async () => {
  expect(await fixesOf(ignoring(4))).toEqual([
    expect.stringMatching(/replaced by another id.*more than one voting server.*the leader last/s),
  ]);
});

test("a log with two unlisted servers gets the check for a split", async () => {
  expect([...new Set(await fixesOf(ignoring(4, 5)))]).toEqual([expect.stringMatching(savesDataFirst)]);
});

test("unlisted servers are no longer a risk once the server has restarted and follows a leader", async () => {
  const before = ignoring(4, 5)["zk1.log"];
  const restart = logOf(
    1,
    [600, "Reading configuration from: /conf/zoo.cfg"],
    [601, "Starting quorum peer, myid=1"],
    [602, "LOOKING"],
    [603, "FOLLOWING"],
    [604, "Peer state changed: following - broadcast"],
  );
  expect((await diagnoseFiles({ "zk1.log": before })).situation?.maySplit).toBe(true);
  const { findings, situation } = await diagnoseFiles({ "zk1.log": before + restart });
  expect(findings).toContainEqual(expect.objectContaining({ kind: "members-disagree", past: true }));
  expect(situation?.maySplit).toBeUndefined();
});

test.each([
  [5, true],
  [4, false],
])("next to lists of 3 and %i servers, that another fix must wait with its restart is %s", async (count, waits) => {
  const diagnosis = await diagnoseFiles({
    "a.cfg": cfg(upTo(3)).replace("tickTime=2000", "tickTime=3000"),
    "b.cfg": cfg(upTo(count)),
  });
  const other = diagnosis.findings.find(({ kind }) => kind === "ticks-differ") ?? expect.fail("no second finding");
  const { fix } = describeFinding(other, diagnoseMessagesOf("en"), diagnosis);
  expect(fix.startsWith("First follow the fix in this report that checks for a split")).toBe(waits);
});
