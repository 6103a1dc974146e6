/** What `diagnose` says about single degraded runs. `degraded.slow.test.ts` grades them all. */

import { describe, expect, test } from "vitest";
import { diagnose } from "../../../src/index.ts";
import type { Diagnosis } from "../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { follows, leads, starts } from "../../real-ensembles/diagnose/support/ensemble-logs.ts";
import { cfg, logOf, notificationEntry } from "../../real-ensembles/diagnose/support/log-builder.ts";
import { grade } from "./checks.mjs";
import { degrade, readRun } from "./degrade.mjs";

type Files = Record<string, string>;

const filesOf = (run: string, kind: string) => degrade(readRun(`fixtures/incidents/${run}`), kind)?.files as Files;

async function diagnoseFiles(files: Files): Promise<Diagnosis> {
  return JSON.parse(await diagnose(files, { format: "json" }));
}

const diagnoseRun = (run: string, kind: string) => diagnoseFiles(filesOf(run, kind));

describe("logs that begin in the middle of the servers' lives", () => {
  test.each([
    "01-majority-down",
    "21-kill-follower",
    "25-partition-leader",
    "29-rolling-restart",
    "582-crash-loop",
    "662-power-cut",
  ])("give the same incidents and roles as the whole logs of %s", async (run) => {
    const summarize = ({ incidents, service }: Diagnosis) => ({
      service,
      incidents: incidents.map(({ events: _, ...incident }) => incident),
    });
    const aged = await diagnoseRun(run, "aged");
    expect(aged.incidents).not.toEqual([]);
    expect(summarize(aged)).toEqual(summarize(await diagnoseRun(run, "intact")));
  });

  test("show an outage from the end of a role alone, if they have no sessions", async () => {
    const { incidents } = await diagnoseRun("23-pause-leader", "aged-quiet");
    // The probes could not write for 5.9 s.
    expect(incidents).toMatchObject([{ kind: "outage", ms: expect.closeTo(5900, -3) }]);
  });

  test("keep the election of a leader whose log begins as it wins", async () => {
    // S1 wins a few ms before S3 counts the same votes, and never gets a quorum. So S3 takes over from S2.
    const { changes } = await diagnoseRun("741-hasty-restart", "rotated-lost-one");
    expect(changes.at(-1)).toMatchObject({ before: 2, leader: 3 });
  });

  test("do not count an observer that commits sessions as a follower", async () => {
    const files = filesOf("138-observers", "aged");
    const commits = Object.entries(files).map(([name, text]) => [
      name,
      name.endsWith(".log") ? `${text.match(/^.*Committing global session.*\n/m)?.[0]}` : text,
    ]);
    const { service } = await diagnoseFiles(Object.fromEntries(commits));
    expect(service).toMatchObject({ leader: 3, following: [1, 2, 4, 5], observing: [4, 5] });
  });

  test("call no follower missing if the leader's file begins an hour after theirs", async () => {
    const files = filesOf("15-none", "aged");
    const later = (at: string) =>
      new Date(Date.parse(`${at}Z`) + 3_600_000).toISOString().slice(0, 19).replace("T", " ");
    const leader = files["zk3/zookeeper.log"] ?? "";
    files["zk3/zookeeper.log"] = leader.replace(/^\S+ [\d:]+/gm, later).replaceAll("session 0x", "session 0xa");
    expect(await diagnoseFiles(files)).toMatchObject({ incidents: [], service: { leader: 3, missing: [] } });
  });

  test("show no role if the layout omits the class that commits", async () => {
    const files = Object.entries(filesOf("15-none", "aged")).map(([name, text]) => [
      name,
      text.replace(/:\w+SessionTracker@\d+/g, ""),
    ]);
    expect(await diagnoseFiles(Object.fromEntries(files))).toMatchObject({ verdict: { kind: "undecided" } });
  });
});

describe("clocks that differ", () => {
  test.each([
    ["35-term-leader", "zone-8h"],
    ["05-term-leader", "zone-8h"],
    ["17-blocked-election-port", "zone-5.5h"],
    ["25-partition-leader", "aged+skew-40s"],
    ["138-observers", "skew-40s"],
    ["186-split-brain", "skew-40s"],
  ])("do not change the incidents of %s as %s", async (run, kind) => {
    const real = await diagnoseRun(run, "intact");
    const shifted = await diagnoseRun(run, kind);
    const aheadMs = degrade(readRun(`fixtures/incidents/${run}`), kind)?.aheadMs.get(1) ?? 0;
    const timesOf = ({ incidents }: Diagnosis, byMs: number) =>
      incidents.flatMap(({ from, to, ms, events }) => [
        ms,
        ...[from, to ?? from, ...events.map(({ at }) => at)].map((at) => Date.parse(`${at.replace(",", ".")}Z`) - byMs),
      ]);
    expect(shifted.clock).toBe(1);
    expect(timesOf(shifted, aheadMs)).toEqual(timesOf(real, 0).map((ms) => expect.closeTo(ms, -3)));
    const hasTwoLeaders = ({ findings }: Diagnosis) => findings.some((finding) => finding.kind === "two-leaders");
    expect(hasTwoLeaders(shifted)).toBe(hasTwoLeaders(real));
  });

  test("do not stretch the time span of a finding from several logs", async () => {
    for (const kind of ["intact", "zone-8h"])
      expect(await diagnose(filesOf("3163-flapping", kind))).toContain("7 times from 09:40:48 to 09:41:35");
  });

  test("are named in the report, and equal clocks are not", async () => {
    expect(await diagnose(filesOf("35-term-leader", "zone-8h"), { width: 200 })).toContain("by the clock of S1.");
    expect(await diagnose(filesOf("35-term-leader", "intact"))).not.toContain("clock");
  });
});

test("a Notification line that says LOOKING just after the election does not make a follower missing", async () => {
  const joins = follows(1, 1, 3);
  const at = joins.findIndex(([, message]) => message === "FOLLOWING");
  const late = notificationEntry(joins[at]?.[0] ?? 0, 3, "LEADING");
  const { service, verdict } = await diagnoseFiles({
    "zk1.log": logOf(1, starts(0, 1), ...joins.toSpliced(at + 1, 0, late), [9, "Learner received UPTODATE message"]),
    "zk2.log": logOf(2, starts(0, 2), ...follows(1, 2, 3)),
    "zk3.log": logOf(3, starts(0, 3), ...leads(1, 3)),
    "zoo.cfg": cfg([1, 2, 3]),
  });
  expect(service).toMatchObject({ leader: 3, following: [1, 2], missing: [] });
  expect(verdict.kind).toBe("healthy");
});

describe("logs that lack lines", () => {
  test.each([
    ["an excerpt gives only lower bounds", "23-pause-leader", "grep-states"],
    ["a gap that a start reveals is a lower bound", "13-wipe-with-loss", "early-witness"],
    ["a server that has connected since its log was copied is not missing", "821-flapping", "early-victim"],
    ["a leader without a log is the former leader", "05-term-leader", "only-witness"],
    ["a leader counts as one without a log before its log begins", "77-blocked-election-port", "kubectl"],
    ["an error that ended long before logs at level WARN do is not current", "07-term-follower", "warn"],
    ["sessions that a follower replays are no sign of a wrong clock", "2015-term-leader", "kubectl"],
    ["an inferred state is no sign of a wrong clock", "821-flapping", "grep-leader"],
    ["followers do not vouch for the time that only the leader's log covers", "39-pause-follower", "rotated-lost-one"],
    ["no absence spans logs that do not overlap", "25-partition-leader", "aged-quiet+zone-8h"],
    ["a winner that is still looking is not the former leader", "280-full-disk", "aged-quiet+zone-8h"],
  ])("%s (%s as %s)", async (_, run, kind) => {
    expect(await grade(readRun(`fixtures/incidents/${run}`), kind, { diagnose })).toEqual([]);
  });
});

describe("a split brain that has healed", () => {
  test("is not told as an outage if one leader's log is missing", async () => {
    const text = await diagnose(filesOf("186-split-brain", "without-2"), { width: 200 });
    expect(text).toContain("Effect: S3 steps down, and serves no clients until it leads or follows again.\n");
    expect(text).not.toContain("no client is served");
    expect(text).toContain("Warning [quorum-lost]");
  });

  test.each(["186-split-brain", "3114-split-brain"])("has one fix in %s, which removes no file", async (run) => {
    const text = await diagnose(filesOf(run, "intact"), { width: 200 });
    expect(text.match(/Fix: .{7}/g)).toEqual(["Fix: Act now", "Fix: The sam"]);
    expect(text).toContain("ZooKeeper cannot merge the data.");
    expect(text).not.toContain("remove");
    const { findings } = await diagnoseRun(run, "intact");
    expect(findings.slice(0, 2)).toMatchObject([{ kind: "two-leaders" }, { kind: "overwritten" }]);
  });
});
