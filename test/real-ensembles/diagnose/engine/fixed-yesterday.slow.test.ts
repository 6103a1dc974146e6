/** After a clean restart, yesterday's errors are over. `testRule` checks the same for each rule's cases. */
import { describe, expect, test } from "vitest";
import { readLogs, recordingFolders } from "../../logs/support/all-recordings.ts";
import { follows, looks, starts } from "../support/ensemble-logs.ts";
import { withRestart } from "../support/fixed-yesterday.ts";
import { type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";
import { diagnoseFiles, judgeNextDay } from "../support/test-rule.ts";

test("the errors of the recordings are over a day later", async () => {
  let judged = 0;
  for (const folder of recordingFolders) {
    const logs = readLogs(folder);
    const before = await diagnoseFiles(logs);
    const isHealthy = before.findings.every(({ severity }) => severity === "note");
    if (isHealthy || !withRestart(logs, "the same file")) continue;
    expect.soft(await judgeNextDay(logs, before), folder).toEqual([]);
    judged++;
  }
  expect(judged).toBeGreaterThan(recordingFolders.length / 2);
});

const startAndServe = (at: number): LogEntry[] => [starts(at + 0.2, 1), ...follows(at + 1, 1, 3)];

/** One run of a server with a wrong setting. The first two are logged before "Starting quorum peer". */
const faultyRuns: Readonly<Record<string, (at: number) => string>> = {
  "observer-votes": (at) =>
    logOf(
      1,
      [at, "Peer type from servers list (PARTICIPANT) doesn't match peerType (OBSERVER). Defaulting to servers list."],
      ...startAndServe(at),
    ),
  "no-client-port": (at) =>
    logOf(1, [at, "clientPort is not set"], starts(at + 0.2, 1)) +
    logOf(1, ...follows(at + 1, 1, 3)).replaceAll("[main:", "[QuorumPeer[myid=1](plain=disabled)(secure=disabled):"),
  loopback: (at) =>
    logOf(
      1,
      starts(at, 1),
      [at + 0.5, "My election bind port: zk1/127.0.1.1:3888"],
      ...looks(at + 1, 1),
      refusedEntry(at + 2, 2),
      refusedEntry(at + 30, 2),
    ),
};

describe.each(Object.entries(faultyRuns))("%s", (kind, faultyRun) => {
  test("is over after a clean restart", async () => {
    const files = { "zk1.log": faultyRun(0) };
    expect(await judgeNextDay(files, await diagnoseFiles(files))).toEqual([]);
  });

  test("stays if the next start has it too", async () => {
    const { findings } = await diagnoseFiles({ "zk1.log": faultyRun(0) + faultyRun(3600) });
    expect(findings).toContainEqual(expect.objectContaining({ kind, severity: "error" }));
  });
});
