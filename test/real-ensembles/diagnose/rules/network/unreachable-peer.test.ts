import { join } from "node:path";
import { expect, test } from "vitest";
import { type LogEntry, logOf, notificationEntry, refusedEntry, timedOutEntry } from "../../support/log-builder.ts";
import { diagnoseFolder, diagnoseTexts } from "../../support/rule-tester.ts";

const attemptTimes = [0.5, 20, 40, 60, 80, 100];

test.each([
  ["refused", refusedEntry],
  ["timed out", timedOutEntry],
])("a running peer whose connections are %s is reported once, and not as down", async (_, call) => {
  const waits = [1, 2, 5, 11, 23, 49].map((second): LogEntry => [second, `Notification time out: ${second * 1000}`]);
  const first = logOf(1, [0, "LOOKING"], notificationEntry(0.1, 1), ...waits);
  const led: LogEntry[] = [
    [2, "LEADING"],
    [3, "Have quorum of supporters, sids: [[2, 3]]; starting up and setting last processed zxid: 0x100000000"],
  ];
  const calls = (sid: number, ...said: readonly LogEntry[]) =>
    logOf(sid, ...[...said, ...attemptTimes.map((second) => call(second, 1))].sort(([a], [b]) => a - b));
  const files = {
    "zk1.log": first,
    "zk2.log": calls(
      2,
      [0, "LOOKING"],
      notificationEntry(1, 3),
      [2, "FOLLOWING"],
      [3, "Getting a diff from the leader 0x0"],
    ),
    "zk3.log": calls(3, [0, "LOOKING"], notificationEntry(1, 2), ...led),
  };
  const { findings, service } = await diagnoseTexts(files);
  expect(findings).toMatchObject([{ kind: "unreachable", peers: [1], peerRuns: true }]);
  expect(service).toMatchObject({ leader: 3, following: [2], missing: [1], missingSince: null });
});

test("a host name that does not resolve is reported for every server that failed to resolve it", async () => {
  const { findings } = await diagnoseFolder(join(import.meta.dirname, "../../../../../fixtures/logs/unresolved-host"));
  expect(findings).toMatchObject([{ kind: "unresolved", sids: [1, 2], peers: [3] }]);
});
