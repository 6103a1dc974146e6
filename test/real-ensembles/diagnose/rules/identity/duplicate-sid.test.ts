import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { follows, leads, rejoins, starts } from "../../support/ensemble-logs.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

test.each([
  [[1, 2, 3], [3]],
  [[1, 2, 5], []],
])("with the myid files 1, 2 and 2 and the server list %j, the unused ids are %j", async (sids, free) => {
  const config = `dataDir=/data\n${sids.map((sid, at) => `server.${sid}=zk${at + 1}:2888:3888\n`).join("")}`;
  const files = { "zoo.cfg": config, "zk1/myid": "1\n", "zk2/myid": "2\n", "zk3/myid": "2\n" };
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  expect(JSON.parse(out).findings).toContainEqual(expect.objectContaining({ kind: "duplicate-sid", free }));
});

const portInUse = (at: number): LogEntry => [
  at,
  "Exception while listening",
  "java.net.BindException: Address already in use",
];

test.each([
  ["is part of the duplicate while it lasts", [], []],
  ["is a fault of its own after the correction", [starts(600, 2), portInUse(601)], ["cannot-bind 2"]],
])("a taken election port %s", async (_, later, errors) => {
  const waits: LogEntry = [30, "Notification time out: 25600 ms"];
  const { findings } = await diagnoseFiles({
    "ash.log": logOf(2, starts(5, 2), portInUse(6), waits) + logOf(1, starts(60, 1), ...rejoins(61, 1, 3)),
    "birch.log": logOf(2, starts(0, 2), ...follows(1, 2, 3), [90, "Snapshotting: 0x9 to /data/snapshot.9"], ...later),
    "cedar.log": logOf(3, starts(0, 3), ...leads(1, 3)),
  });
  const current = findings.filter(({ severity }) => severity === "error");
  expect(current.map(({ kind, sids }) => `${kind} ${sids}`)).toEqual(errors);
  expect(findings).toContainEqual(expect.objectContaining({ kind: "duplicate-sid", correctedTo: [1], past: true }));
});
