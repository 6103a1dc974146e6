/** Tests that a one-way connection is reported only if the silent server was running at the time. */

import { expect, test } from "vitest";
import type { Diagnosis } from "../../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../../cli/fake-io.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";

/** Returns the log line for a vote that a server in `state` receives from a peer whose state is `its`. */
const voteLine = (at: number, state: string, from: number, its: string, leader: number, round: number): LogEntry => [
  at,
  `Notification: my state:${state}; n.sid:${from}, n.state:${its}, n.leader:${leader}, n.round:0x${round}, n.peerEpoch:0x1, n.zxid:0x100000000, message format version:0x2, n.config version:0x0`,
];

async function kindsOf(files: Readonly<Record<string, string>>): Promise<string[]> {
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  return (JSON.parse(out) as Diagnosis).findings.map(({ kind }) => kind);
}

/** S3 loses its leader, and receives S1's vote only 18 seconds later. */
const thirdServerLog = logOf(
  3,
  [0, "FOLLOWING"],
  [100, "LOOKING"],
  [100, "New election. My id = 3, proposed zxid=0x100000000"],
  voteLine(100.1, "LOOKING", 3, "LOOKING", 3, 5),
  voteLine(118, "LOOKING", 1, "LOOKING", 1, 1),
  [118.5, "FOLLOWING"],
);

/** Returns the log of S1, which pauses at `until` and resumes with a vote in the given round. */
const buildFirstServerLog = (until: number, round: number) =>
  logOf(
    1,
    [0, "LOOKING"],
    voteLine(0.1, "LOOKING", 1, "LOOKING", 1, 4),
    [1, "FOLLOWING"],
    voteLine(until, "FOLLOWING", 2, "LOOKING", 2, 4),
    [117.8, "LOOKING"],
    [117.8, "New election. My id = 1, proposed zxid=0x100000000"],
    voteLine(117.9, "LOOKING", 1, "LOOKING", 1, round),
    [118.4, "LEADING"],
  );

test("a restarted server counts as down before its start, even without a logged exit", async () => {
  expect(await kindsOf({ "zk1.log": buildFirstServerLog(50, 1), "zk3.log": thirdServerLog })).not.toContain("one-way");
  expect(await kindsOf({ "zk1.log": buildFirstServerLog(50, 5), "zk3.log": thirdServerLog })).toContain("one-way");
  // S1 was still logging for most of the time in which S3 received no vote from it.
  expect(await kindsOf({ "zk1.log": buildFirstServerLog(115, 1), "zk3.log": thirdServerLog })).toContain("one-way");
});
