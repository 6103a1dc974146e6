/** Tests logs that end in the first seconds of an election that has no result. */
import { expect, test } from "vitest";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

/** Times at which a server resends its vote, in seconds. Each wait is twice as long as the previous one. */
const resendTimes = [0.2, 0.6, 1.4, 3, 6.2, 12.6];

/** Returns the first seconds of a LOOKING server's log. `more` returns the lines to add before each timeout. */
function buildShortLog(sid: number, times: number, more: (seconds: number) => LogEntry[], zxid = "0x0"): string {
  const begins: LogEntry[] = [
    [0, `Starting quorum peer, myid=${sid}`],
    [0.05, "LOOKING"],
    [0.06, `New election. My id = ${sid}, proposed zxid=${zxid}`],
  ];
  // Pad the log to the length of a typical complete log.
  const start = Array.from({ length: 60 }, (): LogEntry => [0.01, "Client environment:os.name=Linux"]);
  const tries = resendTimes
    .slice(0, times)
    .flatMap((at): LogEntry[] => [...more(at), [at, `Notification time out: ${Math.round(at * 1000) + 200} ms`]]);
  return logOf(sid, ...begins.slice(0, 1), ...start, ...begins.slice(1), ...tries);
}

const kindsOf = async (files: Record<string, string>) =>
  (await diagnoseTexts(files)).findings.filter(({ severity }) => severity !== "note").map(({ kind }) => kind);

test("a majority that refuses connections for some seconds is reported", async () => {
  const lonely = buildShortLog(1, 5, (at) => [refusedEntry(at, 2), refusedEntry(at, 3)]);
  expect(await kindsOf({ "zk1.log": lonely })).toEqual(["no-quorum"]);
});

test("a quorum that exchanges votes for some seconds without a result is reported", async () => {
  const log = (times: number) => buildShortLog(1, times, (at) => [notificationEntry(at, 2), notificationEntry(at, 3)]);
  expect(await kindsOf({ "zk1.log": log(5) })).toEqual(["no-quorum"]);
  expect(await kindsOf({ "zk1.log": log(3) })).toEqual([]);
});

const noDatabaseZxid = "0xffffffffffffffff";
const voteWithoutDatabase = (at: number, sid: number): LogEntry => {
  const [, text] = notificationEntry(at, sid);
  return [at, text.replace("n.zxid:0x0", `n.zxid:${noDatabaseZxid}`)];
};

test("votes of servers without a database do not count", async () => {
  const log = buildShortLog(1, 2, (at) => [voteWithoutDatabase(at, 2), voteWithoutDatabase(at, 3)], noDatabaseZxid);
  expect((await diagnoseTexts({ "zk1.log": log })).findings).toMatchObject([{ kind: "no-database", sids: [1, 2, 3] }]);
  // The other servers have a database, so they can elect a leader that sends its data to S1.
  expect(
    await kindsOf({
      "zk1.log": buildShortLog(1, 2, (at) => [notificationEntry(at, 2), notificationEntry(at, 3)], noDatabaseZxid),
    }),
  ).toEqual([]);
});
