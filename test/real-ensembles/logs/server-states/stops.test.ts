import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { broken, follows, leads, starts } from "../../diagnose/support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../../diagnose/support/log-builder.ts";

/** S3 leads, and S1 and S2 follow. Then they log `later`. Returns each stop in the trace as "S1 10:01:00". */
async function stopsIn(later: Readonly<Record<number, readonly LogEntry[]>>, sids = [1, 2, 3]): Promise<string[]> {
  const logs = sids.map((sid) => {
    const joined = sid === 3 ? leads(0, 3) : follows(0, sid, 3);
    return [`zk${sid}.log`, logOf(sid, starts(0, sid), ...joined, ...(later[sid] ?? []))];
  });
  const files = Object.fromEntries(logs);
  const { out } = await run(["trace", ...Object.keys(files), "--all", "--json"], { files });
  const events = out.trim().split("\n");
  const stops = events.map((line) => JSON.parse(line)).filter(({ type, to }) => type === "state" && to === "DOWN");
  return stops.map(({ sid, at }) => `S${sid} ${at.slice(11, 19)}`);
}

test("a follower stops when a peer loses its connection, and not at its next start", async () => {
  expect(await stopsIn({ 1: [starts(300, 1)], 3: [broken(60, 1, 3)] })).toEqual(["S1 10:01:00"]);
});

test("a follower whose log ends has stopped if it closed its connection", async () => {
  expect(await stopsIn({ 3: [broken(60, 1, 3)] })).toEqual(["S1 10:01:00"]);
});

test("a reset connection does not prove that a server whose log ends has stopped", async () => {
  expect(await stopsIn({ 3: [broken(60, 1, 3, "java.net.SocketException: Connection reset")] })).toEqual([]);
});

test("a server that logs the end of the connection itself has not stopped", async () => {
  const closed = broken(59.9, 3, 1, "java.net.SocketException: Socket closed");
  expect(await stopsIn({ 1: [closed], 3: [broken(60, 1, 3)] })).toEqual([]);
});

test("a server whose log ends has not stopped if it votes later", async () => {
  expect(await stopsIn({ 3: [broken(60, 1, 3), notificationEntry(61, 1, "FOLLOWING", 3)] })).toEqual([]);
});

test("a closed connection does not prove that a server without a log has stopped", async () => {
  expect(await stopsIn({ 3: [broken(60, 1, 3)] }, [2, 3])).toEqual([]);
});

test("refusals prove nothing if the server logs between them", async () => {
  const refusals = [refusedEntry(60, 1), refusedEntry(80, 1)];
  expect(await stopsIn({ 2: refusals })).toEqual(["S1 10:01:00"]);
  expect(await stopsIn({ 1: [notificationEntry(70, 3, "LEADING")], 2: refusals })).toEqual([]);
});

test.each<[string, LogEntry[]]>([
  ["still leads", []],
  ["has become LOOKING", [[59, "LOOKING"]]],
])("a follower whose next line is a restart stops together with a leader that %s", async (_, ofLeader) => {
  const later = { 1: [starts(300, 1)], 2: [...follows(30, 2, 3), refusedEntry(60, 3)], 3: ofLeader };
  expect(await stopsIn(later)).toEqual(["S3 10:01:00", "S1 10:01:00"]);
});
