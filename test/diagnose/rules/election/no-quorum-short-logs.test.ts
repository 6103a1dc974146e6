/** Tests logs that end in the first seconds of an election that has no result. */
import { expect, test } from "vitest";
import { heard, logOf, refused, type Said } from "../../support/log-builder.ts";
import { diagnosed } from "../../support/rule-tester.ts";

/** Times at which a server resends its vote, in seconds. Each wait is twice as long as the previous one. */
const asks = [0.2, 0.6, 1.4, 3, 6.2, 12.6];

/** Returns the first seconds of a LOOKING server's log. `more` returns the lines to add before each timeout. */
function beginning(sid: number, times: number, more: (seconds: number) => Said[], zxid = "0x0"): string {
  const begins: Said[] = [
    [0, `Starting quorum peer, myid=${sid}`],
    [0.05, "LOOKING"],
    [0.06, `New election. My id = ${sid}, proposed zxid=${zxid}`],
  ];
  // Pad the log to the length of a typical complete log.
  const start = Array.from({ length: 60 }, (): Said => [0.01, "Client environment:os.name=Linux"]);
  const tries = asks
    .slice(0, times)
    .flatMap((at): Said[] => [...more(at), [at, `Notification time out: ${Math.round(at * 1000) + 200} ms`]]);
  return logOf(sid, ...begins.slice(0, 1), ...start, ...begins.slice(1), ...tries);
}

const kindsOf = async (files: Record<string, string>) =>
  (await diagnosed(files)).findings.filter(({ severity }) => severity !== "note").map(({ kind }) => kind);

test("a majority that refuses connections for some seconds is reported", async () => {
  const lonely = beginning(1, 5, (at) => [refused(at, 2), refused(at, 3)]);
  expect(await kindsOf({ "zk1.log": lonely })).toEqual(["no-quorum"]);
});

test("a quorum that exchanges votes for some seconds without a result is reported", async () => {
  const log = (times: number) => beginning(1, times, (at) => [heard(at, 2), heard(at, 3)]);
  expect(await kindsOf({ "zk1.log": log(5) })).toEqual(["no-quorum"]);
  expect(await kindsOf({ "zk1.log": log(3) })).toEqual([]);
});

const none = "0xffffffffffffffff";
const blank = (at: number, sid: number): Said => {
  const [, text] = heard(at, sid);
  return [at, text.replace("n.zxid:0x0", `n.zxid:${none}`)];
};

test("votes of servers without a database do not count", async () => {
  const log = beginning(1, 2, (at) => [blank(at, 2), blank(at, 3)], none);
  expect((await diagnosed({ "zk1.log": log })).findings).toMatchObject([{ kind: "no-database", sids: [1, 2, 3] }]);
  // The other servers have a database, so they can elect a leader that sends its data to S1.
  expect(await kindsOf({ "zk1.log": beginning(1, 2, (at) => [heard(at, 2), heard(at, 3)], none) })).toEqual([]);
});
