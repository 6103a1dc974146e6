/** With `group.N` lines, a quorum is counted in groups. Those counts say nothing about how many servers may fail. */
import { expect, test } from "vitest";
import { Members } from "../../../../src/real-ensembles/diagnose/facts/membership.ts";
import { run } from "../../../cli/fake-io.ts";
import { cfg, type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

const nine = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const threeGroups = cfg(nine, "group.1=1:2:3", "group.2=4:5:6", "group.3=7:8:9");

const leads: readonly LogEntry[] = [
  [3, "LEADING"],
  [3.2, "Have quorum of supporters, sids: [[2, 3, 4, 5]]; starting up and setting last processed zxid: 0x100000000"],
];

test("two whole groups can lose any further server, but a group of two servers cannot", () => {
  const members = new Members(nine.map((sid) => ({ sid, role: "participant", group: Math.ceil(sid / 3) })));
  expect(members.findNeeded([1, 2, 3, 4, 5, 6])).toEqual([]);
  expect(members.findNeeded([1, 2, 3, 4, 5])).toEqual([4, 5]);
});

test("two whole groups are not called just enough for a quorum", async () => {
  const refusals = [7, 8, 9].map((sid) => refusedEntry(1, sid));
  const joins: LogEntry = [200, "Follower sid: 1 : info : zk1:2888:3888:participant"];
  const log = logOf(3, [0, "LOOKING"], ...refusals, ...leads, joins);
  const { out } = await run(["diagnose", "zoo.cfg", "zk3.log"], { files: { "zoo.cfg": threeGroups, "zk3.log": log } });
  expect(out.replace(/\s+/g, " ")).toContain("S1 to S6 still have a quorum: 2 of the 3 server groups");
});

test("a leader that lost its quorum is not said to need as many servers as groups", async () => {
  const stepsDown: LogEntry = [
    20,
    "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]",
  ];
  const { findings } = await diagnoseTexts({ "zoo.cfg": threeGroups, "zk3.log": logOf(3, ...leads, stepsDown) });
  expect(findings).toMatchObject([{ kind: "quorum-lost", need: 0 }]);
});
