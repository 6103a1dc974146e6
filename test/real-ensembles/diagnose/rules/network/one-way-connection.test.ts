/** Tests servers that seem to be disconnected in one direction, including a peer that simply sent no vote. */
import { expect, test } from "vitest";
import { findingsOf, type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";

const retryLine: LogEntry = [
  52,
  "Unexpected exception, tries=1, connecting to zk2/10.0.0.2:2888",
  "java.net.SocketTimeoutException: connect timed out",
];
const firstAttemptLine: LogEntry = [
  42,
  "Unexpected exception, tries=0, connecting to zk2/10.0.0.2:2888",
  ...retryLine.slice(2),
] as LogEntry;

/** Returns the log of a server that follows S2, but whose connections to S2's quorum port time out. */
function buildBlockedFollowerLog(sid: number, ...meanwhile: readonly LogEntry[]): string {
  return logOf(
    sid,
    [30, "LOOKING"],
    notificationEntry(30.1, 2),
    notificationEntry(30.1, sid, "LOOKING", 2),
    [31, "FOLLOWING"],
    firstAttemptLine,
    ...meanwhile,
    retryLine,
    [75, "Exception when following the leader", "java.net.SocketTimeoutException: connect timed out"],
    [75.1, "LOOKING"],
  );
}

test("a quorum port that times out is reported at once if the leader's votes arrive", async () => {
  expect(await findingsOf({ "zk1.log": buildBlockedFollowerLog(1, notificationEntry(45, 2)) })).toEqual([
    "error cannot-follow [1] zk1.log:10",
  ]);
  // Without a later vote from the leader, the leader may simply be down.
  expect(await findingsOf({ "zk1.log": buildBlockedFollowerLog(1) })).toEqual([]);
});

const frequentVoteTimes = [0.1, 1, 3, 7, 13, 20, 27, 34, 41];
const sparseVoteTimes = [0.1, 1, 3, 7, 24, 41];

/** Returns the log of a LOOKING server that receives its own vote at `sent`, and `other`'s vote at `came`. */
function buildLookingLog(sid: number, sent: readonly number[], other: number, came: readonly number[]): string {
  const votes = [
    ...sent.map((at) => notificationEntry(at, sid)),
    ...came.map((at) => notificationEntry(at + 0.01, other)),
  ];
  const waits: LogEntry[] = [[13.5, "Notification time out: 800 ms"]];
  return logOf(sid, [0, "LOOKING"], ...[...votes, ...waits].sort(([a], [b]) => a - b));
}

test("a peer is not reported as unheard while its own log shows that it sent no vote", async () => {
  const kinds = async (sent: readonly number[]) =>
    (
      await findingsOf({
        "1.log": buildLookingLog(1, frequentVoteTimes, 2, sparseVoteTimes),
        "2.log": buildLookingLog(2, sent, 1, frequentVoteTimes),
      })
    ).filter((one) => one.includes("one-way"));
  expect(await kinds(frequentVoteTimes)).toHaveLength(1);
  expect(await kinds(sparseVoteTimes)).toEqual([]);
});
