import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { type LogEntry, logOf, notificationEntry } from "../support/log-builder.ts";
import { diagnoseFiles, testRule } from "../support/test-rule.ts";

const repeat = (times: number, periodS: number, entries: (at: number) => LogEntry[]) =>
  Array.from({ length: times }, (_, index) => entries(index * periodS)).flat();

const joinLeader = (at: number): LogEntry[] => [
  [at, "LOOKING"],
  [at, "New election. My id = 1, proposed zxid=0x0"],
  notificationEntry(at, 2, "FOLLOWING", 3),
  notificationEntry(at, 3, "LEADING"),
  [at + 0.1, "FOLLOWING"],
  [at + 0.2, "Getting a diff from the leader 0x0"],
];

const throwing =
  (exception: string) =>
  (at: number): LogEntry[] => [...joinLeader(at), [at + 1, "Unexpected exception", exception]];
const crash = throwing("java.lang.NullPointerException");

const breakingOff =
  (method: string) =>
  (at: number): LogEntry[] => [
    ...joinLeader(at),
    [
      at + 25,
      "Exception when following the leader",
      "java.io.EOFException",
      `\tat org.apache.zookeeper.server.quorum.${method}(Learner.java:366)`,
    ],
  ];

const elected = (at: number): LogEntry[] => [[at, "LEADING - LEADER ELECTION TOOK - 15000 MS"]];

const log = (...entries: LogEntry[]) => ({ "zk1.log": logOf(1, ...entries) });

testRule("unknown-error", {
  valid: [
    {
      name: "a stranger keeps connecting to the election port",
      files: log(
        ...joinLeader(0),
        ...repeat(4, 2, (at) => [
          [
            at + 1,
            "Connection broken for id 188978561024, my id = 1, error = ",
            "java.io.IOException: Received packet with invalid packet: 0",
          ],
        ]),
      ),
    },
    { name: "an exception in the election thread occurs only twice", files: log(...repeat(2, 2, crash)) },
    { name: "the same exception occurs once an hour", files: log(...repeat(3, 3600, crash)) },
    { name: "the exception is a lost connection", files: log(...repeat(4, 2, throwing("java.io.EOFException"))) },
  ],
  invalid: [
    {
      name: "an exception repeats in the election thread",
      files: log(...repeat(4, 2, crash)),
      finding: { severity: "warning", sids: [1], count: 4, reason: "java.lang.NullPointerException", repeats: true },
    },
  ],
});

test.each([4, 150])("of %i exceptions that repeat, the three that occurred last are reported", async (count) => {
  const exceptionOf = (n: number) => `java.lang.IllegalStateException: ${"z".repeat(n + 1)}`;
  const order = [...Array(count).keys(), 0];
  const entries = order.flatMap((n, at) => repeat(3, 2, (seconds) => throwing(exceptionOf(n))(6 * at + seconds)));
  const { findings } = await diagnoseFiles(log(...entries));
  const reasons = findings.flatMap((one) => (one.kind === "unknown-error" ? [one.reason] : []));
  expect(reasons.sort()).toEqual(order.slice(-3).map(exceptionOf).sort());
});

test("a repeated exception is a resolved note once the server has stayed in sync", async () => {
  const files = log(...repeat(4, 2, crash), ...joinLeader(10), [300, "Snapshotting: 0x5 to /data/snapshot.5"]);
  expect((await diagnoseFiles(files)).findings).toMatchObject([
    { kind: "unknown-error", severity: "note", past: true },
  ]);
});

testRule("repeated-elections", {
  valid: [
    { name: "an excerpt shows the ends of three elections", files: log(...repeat(3, 35, elected)) },
    { name: "an excerpt shows the end of an election every five minutes", files: log(...repeat(8, 300, elected)) },
    {
      name: "each election in an excerpt follows a start",
      files: log(...repeat(8, 35, (at) => [[at, "Starting quorum peer"], ...elected(at + 1)])),
    },
  ],
  invalid: [
    {
      name: "only the lines LEADER ELECTION TOOK show the elections",
      files: log(...repeat(8, 35, elected)),
      finding: { severity: "error", sids: [1], elections: 8, withinMs: 245_000, endsOnly: true },
    },
  ],
});

test("a loop of elections that lasts longer than ten minutes is counted from its start", async () => {
  const { findings } = await diagnoseFiles(log(...repeat(19, 35, elected)));
  expect(findings).toMatchObject([{ kind: "repeated-elections", severity: "error", elections: 19, withinMs: 630_000 }]);
});

testRule("cannot-follow", {
  valid: [
    {
      name: "the leader is lost after each synchronization",
      files: log(...repeat(3, 52, breakingOff("Follower.followLeader"))),
    },
  ],
  invalid: [
    {
      name: "a synchronization keeps breaking off in a log without phases",
      files: log(...repeat(3, 52, breakingOff("Learner.syncWithLeader"))),
      finding: { severity: "error", sids: [1], leader: 3, cause: "closed", count: 3, repeats: true },
    },
  ],
});

describe("the report gives the count and period", () => {
  sampleEach([
    ["an exception", repeat(4, 2, crash), "4 times, every 2 s on average: java.lang.NullPointerException."],
    ["an election", repeat(8, 35, elected), "8 times, every 35 s on average."],
    ["a synchronization", repeat(3, 52, breakingOff("Learner.syncWithLeader")), "3 times, every 52 s on average."],
  ])("of %s", async (_, entries, expected) => {
    const { out } = await run(["diagnose", "zk1.log"], { files: log(...entries) });
    expect(out.replaceAll(/\s+/g, " ")).toContain(expected);
  });
});
