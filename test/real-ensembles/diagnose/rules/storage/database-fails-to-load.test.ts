/** Tests the exceptions that ZooKeeper throws at startup if its data files are damaged. */
import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const standaloneLine: LogEntry = [0, "Either no config or no quorum defined in config, running in standalone mode"];
const abortLine = (seconds: number, ...below: string[]): LogEntry => [
  seconds,
  "Unexpected exception, exiting abnormally",
  ...below,
];

sampleEach([
  ["java.io.IOException: CRC check failed", "log"],
  ["java.io.IOException: Transaction log: /data/version-2/log.1 has invalid magic number 0 != 1514884167", "log"],
  ["java.io.IOException: CRC corruption in snapshot :  /data/version-2/snapshot.1", "snapshot"],
  ["java.io.IOException: Not able to find valid snapshots in /data/version-2", "snapshot"],
  ["java.io.IOException: Invalid Datatree, unable to find parent /a of path /a/b", "inconsistent"],
  ["java.lang.RuntimeException: Failed to fetch acls for 23", "inconsistent"],
  ["java.lang.RuntimeException: Incorrent format of InputArchive when deserialize DataTree - missing acls", "snapshot"],
  [
    "java.lang.IllegalStateException: Committed proposal cached out of order: 0x500000007 is not the next proposal of 0x500000004",
    "gap",
  ],
  ["java.lang.NegativeArraySizeException: -1191", "snapshot"],
  ["java.io.IOException: Found null in /data/version-2/currentEpoch", "epoch-file"],
])("a load failure is classified: %s", async (thrown, problem) => {
  const { findings } = await diagnoseTexts({ "zk.log": logOf(1, standaloneLine, abortLine(1, thrown)) });
  expect(findings).toMatchObject([
    { kind: "database", problem, alone: true },
    { kind: "stand-alone", severity: "note" },
  ]);
  const member = logOf(1, [0, "Unable to load database on disk", thrown]);
  const [found] = (await diagnoseTexts({ "zk.log": member })).findings;
  expect(found).toMatchObject({ kind: "database", problem });
  expect(found).not.toHaveProperty("alone");
});

test("the outer exception is used if the inner one is not specific", async () => {
  const log = abortLine(
    1,
    "java.io.IOException: Failed to process transaction type: 1 error: KeeperErrorCode = NoNode for /a/b",
    "\tat org.apache.zookeeper.server.persistence.FileTxnSnapLog.fastForwardFromEdits(FileTxnSnapLog.java:354)",
    "Caused by: org.apache.zookeeper.KeeperException$NoNodeException: KeeperErrorCode = NoNode for /a/b",
  );
  expect((await diagnoseTexts({ "zk.log": logOf(1, log) })).findings).toMatchObject([
    { kind: "database", problem: "inconsistent" },
  ]);
});

test("repeated failures for the same reason are one finding", async () => {
  const life = (seconds: number): LogEntry[] => [
    abortLine(seconds, "java.io.EOFException"),
    [seconds + 0.1, "Exiting JVM with code 1"],
  ];
  expect((await diagnoseTexts({ "zk.log": logOf(1, ...life(1), ...life(60)) })).findings).toMatchObject([
    { kind: "database", problem: "cut-short", count: 2 },
  ]);
});

test("a gap in a transaction log is found in a log with only errors", async () => {
  const gap = "Committed proposal cached out of order: 0x500000007 is not the next proposal of 0x500000004";
  const { findings } = await diagnoseTexts({ "zk.log": logOf(1, [0, gap]) });
  expect(findings).toMatchObject([{ kind: "database", problem: "gap", sids: [1] }]);
});
