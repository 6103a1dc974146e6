/** S5 leads five servers. Then S1 and S2 restart with the list 1,2,3, and elect S2. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { broken, looks, losesLeader, starts } from "../../diagnose/support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../../diagnose/support/log-builder.ts";
import { type Logs, traceLogs } from "../../replay/support/trace-logs.ts";

const five = [1, 2, 3, 4, 5];

/** The server starts and votes with `voters`. The last of them wins, with the quorum `quorum`. */
function elects(seconds: number, sid: number, voters: readonly number[], quorum = voters): LogEntry[] {
  const leader = voters.at(-1);
  const role = sid === leader ? "leading" : "following";
  const hasQuorum: LogEntry = [
    seconds + 0.4,
    `Have quorum of supporters, sids: [[${quorum.join(", ")}]]; starting up and setting last processed zxid: 0x100000000`,
  ];
  return [
    starts(seconds, sid),
    ...looks(seconds, sid),
    ...voters.map((from) => notificationEntry(seconds + 0.01, from, "LOOKING", leader)),
    [seconds + 0.25, `Peer state changed: ${role}`],
    [seconds + 0.25, role.toUpperCase()],
    ...(sid === leader ? [hasQuorum] : []),
    [seconds + 0.5, `Peer state changed: ${role} - broadcast`],
  ];
}

function logsWith(later: (sid: number) => LogEntry[]): Logs {
  return Object.fromEntries(
    five.map((sid) => [`zk${sid}.log`, logOf(sid, ...elects(0, sid, five, [3, 4, 5]), ...later(sid))]),
  );
}

function split(sid: number): LogEntry[] {
  if (sid > 2) return [broken(20, 1, sid), broken(21, 2, sid)];
  return elects(30, sid, [1, 2]).toSpliced(4, 0, notificationEntry(30, 3, "FOLLOWING", 5));
}

async function listChanges(logs: Logs) {
  const { events } = await traceLogs(logs);
  return events.flatMap((event) => (event.type === "members" ? `${event.at?.slice(11, 19)} ${event.voters}` : []));
}

test("a shorter list is a split while the omitted leader keeps its quorum", async () => {
  const files = logsWith(split);
  expect(await listChanges(files)).toEqual([]);
  const { out } = await run(["explain", ...Object.keys(files)], { files });
  expect(out).toMatch(/^S2 and S5 are LEADING at the same time/);
  expect(out).not.toContain("not members");
});

test("the split becomes a removal when the omitted leader loses its quorum", async () => {
  const joinsS2 = [
    starts(70, 3),
    ...looks(70, 3),
    notificationEntry(70.01, 1, "FOLLOWING", 2),
    notificationEntry(70.01, 2, "LEADING", 2),
    [70.1, "FOLLOWING"] as const,
  ];
  const afterS3Stops = (sid: number): LogEntry[] => {
    if (sid === 3) return joinsS2;
    if (sid === 4) return [broken(60, 3, 4), losesLeader(61.1), ...looks(61.1, 4)];
    return sid === 5 ? [broken(60, 3, 5), ...looks(61, 5)] : [];
  };
  expect(await listChanges(logsWith((sid) => [...split(sid), ...afterS3Stops(sid)]))).toEqual(["10:01:01 1,2,3"]);
});

test("a shorter list is a removal at once if all servers were killed together", async () => {
  const restarts = (sid: number) => (sid > 2 ? [] : elects(30, sid, [1, 2]).toSpliced(4, 0, refusedEntry(30, 3)));
  expect(await listChanges(logsWith(restarts))).toEqual(["10:00:30 1,2,3"]);
});

test("a shorter list is a removal at once if the new logs begin too late to show the old leader's stop", async () => {
  const restarts = (sid: number) => elects(30, sid, [1, 2]).toSpliced(4, 0, notificationEntry(30, 3));
  const files = {
    "zk1.log": logOf(1, ...restarts(1)),
    "zk2.log": logOf(2, ...restarts(2)),
    "zk5.log": logOf(5, ...elects(0, 5, five, [3, 4, 5])),
  };
  expect(await listChanges(files)).toEqual(["10:00:30 1,2,3"]);
});

test("in the log of one side, the old leader still leads while a follower names it", async () => {
  const joinsS5 = elects(0, 1, five).toSpliced(-3, 0, notificationEntry(0.2, 5, "LEADING"));
  const files = { "zk1.log": logOf(1, ...joinsS5, ...split(1)) };
  const { result } = await traceLogs(files);
  expect(result.servers.find(({ sid }) => sid === 5)).not.toHaveProperty("inferred");
});

test("the new leader's log alone shows the split, if a follower names the old leader", async () => {
  const files = { "zk2.log": logOf(2, ...elects(0, 2, five), ...split(2)) };
  const { out } = await run(["explain", "zk2.log"], { files });
  expect(out).toMatch(/^S2 and S5 are LEADING at the same time/);
});

test("a longer list is a change, although its leader reaches the old leader only later", async () => {
  const atFirst = (sid: number) => (sid > 3 ? [] : elects(0, sid, [1, 2, 3], [1, 3]));
  const cutOff = (sid: number) => (sid === 1 || sid === 3 ? [broken(20, 2, sid)] : elects(30, sid, [2, 4, 5]));
  const healed = (sid: number) => (sid === 5 ? [1, 3].map((from) => notificationEntry(60, from)) : []);
  const logFor = (sid: number) => logOf(sid, ...atFirst(sid), ...cutOff(sid), ...healed(sid));
  const files = Object.fromEntries(five.map((sid) => [`zk${sid}.log`, logFor(sid)]));
  const { events } = await traceLogs(files);
  expect(events.findLast(({ type }) => type === "members")).toMatchObject({ voters: five });
});
