import { describe, expect, test } from "vitest";
import { slowTest } from "../../support/tiers.ts";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../diagnose/support/log-builder.ts";
import { logsOf, traceLogs } from "./support/trace-logs.ts";

/** Returns the kind of outcome and the leader of each election in the logs. */
async function outcomes(logs: Readonly<Record<string, string>>) {
  const { elections } = await traceLogs(logs);
  return elections.map(({ outcome }) => [outcome.kind, "leader" in outcome && outcome.leader]);
}

describe("servers whose log is missing", () => {
  for (const missing of [1, 2, 3, 4, 5]) {
    slowTest(`S${missing} rejoins in the same way with or without its log`, async () => {
      const all = logsOf("rejoin-established");
      const others = Object.entries(all).filter(([file]) => !file.includes(`-${missing}.log`));
      expect(await outcomes(Object.fromEntries(others))).toEqual(await outcomes(all));
    });
  }
});

describe("servers that stay down when the ensemble is restarted", () => {
  const first = (sid: number, leader: number): LogEntry[] => [
    [0, `Starting quorum peer, myid=${sid}`],
    [1, `New election. My id = ${sid}, proposed zxid=0x0`],
    notificationEntry(1.1, sid),
    ...[1, 2, 3].filter((other) => other !== sid).map((other) => notificationEntry(1.2, other, "LOOKING", leader)),
    [2, sid === leader ? "LEADING" : "FOLLOWING"],
  ];
  const again = (sid: 1 | 2): LogEntry[] => [
    [60, `Starting quorum peer, myid=${sid}`],
    [61, `New election. My id = ${sid}, proposed zxid=0x0`],
    notificationEntry(61.1, sid),
    refusedEntry(61.2, 3),
    notificationEntry(61.3, 3 - sid, "LOOKING", 2),
    [62, sid === 2 ? "LEADING" : "FOLLOWING"],
  ];

  test("servers that stay down neither lead nor follow when the next election begins", async () => {
    const { events } = await traceLogs({
      "1.log": logOf(1, ...first(1, 3), ...again(1)),
      "2.log": logOf(2, ...first(2, 3), ...again(2)),
      "3.log": logOf(3, ...first(3, 3)),
    });
    const states = events.filter((event) => event.type === "state");
    const down = states.findIndex(({ sid, to }) => sid === 3 && to === "DOWN");
    const looks = states.findLastIndex(({ sid, from, to }) => sid === 1 && from === "DOWN" && to === "LOOKING");
    expect(down).toBeGreaterThan(0);
    expect(down).toBeLessThan(looks);
  });
});

test("a server that logs why it starts an election is not treated as restarted, even with the same electionEpoch", async () => {
  const givesUp: LogEntry = [
    30,
    "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ 3 ]",
  ];
  const elects = (at: number): LogEntry[] => [
    [at, "LOOKING"],
    [at + 0.1, "New election. My id = 3, proposed zxid=0x0"],
    notificationEntry(at + 0.2, 3),
    notificationEntry(at + 0.3, 1, "LOOKING", 3),
    [at + 0.6, "LEADING"],
  ];
  const { events } = await traceLogs({ "3.log": logOf(3, ...elects(0), givesUp, ...elects(30.1)) });
  const looks = events.filter((event) => event.type === "state" && event.sid === 3 && event.to === "LOOKING");
  expect(looks).toMatchObject([{ from: "DOWN" }, { from: "LEADING", reason: "quorum-lost" }]);
});

test("notifications received just before a server starts LOOKING belong to that election", async () => {
  const log = logOf(
    3,
    [0, "Starting quorum peer, myid=3"],
    notificationEntry(0.2, 2, "LOOKING", 2),
    notificationEntry(0.4, 1, "LOOKING", 2),
    [0.6, "LOOKING"],
    [0.6, "New election. My id = 3, proposed zxid=0x0"],
    notificationEntry(0.7, 3),
    notificationEntry(0.8, 1, "LOOKING", 3),
    [1, "LEADING"],
  );
  expect(await outcomes({ "3.log": log })).toEqual([["elected", 3]]);
});
