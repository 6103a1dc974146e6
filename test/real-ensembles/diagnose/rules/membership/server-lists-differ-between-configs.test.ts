/** Tests a server whose peers connect to a port on which it does not listen. One finding names the wrong side. */
import { expect, test } from "vitest";
import { cfg, type LogEntry, logOf, refusedEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

/** Returns the configurations of the given servers. S1's file has a different election port for S1. */
const configs = (...sids: readonly number[]) =>
  Object.fromEntries(
    sids.map((sid) => [`zk${sid}-zoo.cfg`, sid === 1 ? cfg([2, 3], "server.1=zk1:2888:3988") : cfg([1, 2, 3])]),
  );
const dropped = (at: number, to: number): LogEntry => [
  at,
  `Have smaller server identifier, so dropping the connection: (myId:1 --> sid:${to})`,
];
const logs = {
  "zk1.log": logOf(
    1,
    [0, "1 is accepting connections now, my election bind port: zk1/10.0.0.1:3988"],
    [1, "LOOKING"],
    ...[2, 5, 12, 25].flatMap((at) => [dropped(at, 2), dropped(at, 3)]),
    [26, "Notification time out: 25600 ms"],
  ),
  "zk2.log": logOf(2, [0, "FOLLOWING"], refusedEntry(2, 1), refusedEntry(12, 1), refusedEntry(25, 1)),
};
const right = "server.1=zk1:2888:3888";

test.each([
  ["most configurations have the other port", [1, 2, 3]],
  ["no peer connects back to the server", [1, 2]],
])("a server's own line is the wrong one if %s", async (_, sids) => {
  const { findings } = await diagnoseTexts({ ...configs(...sids), ...logs });
  expect(findings).toMatchObject([
    { kind: "members-differ", files: ["zk1-zoo.cfg"], right, standing: { without: [1], left: [2, 3] } },
  ]);
});

test("no line is called right without logs, or if the host differs", async () => {
  const [two] = (await diagnoseTexts(configs(1, 2))).findings;
  expect(two).toMatchObject({ kind: "members-differ" });
  expect(two).not.toHaveProperty("right");
  const moved = cfg([2, 3], "server.1=new1:2888:3888");
  const [other] = (await diagnoseTexts({ ...configs(2, 3), "zk1-zoo.cfg": moved })).findings;
  expect(other).not.toHaveProperty("right");
});

test("the logs alone show a port mismatch", async () => {
  expect((await diagnoseTexts(logs)).findings).toMatchObject([{ kind: "unreachable", sids: [2], peer: 1, port: 3988 }]);
});

test("a server that does not serve is reported once if its log says why", async () => {
  const log = logOf(1, [
    0,
    "Exception when following the leader",
    "java.io.IOException: Unreasonable length = 2100000",
  ]);
  const answers = [
    "$ echo srvr | nc zk1 2181",
    "This ZooKeeper instance is not currently serving requests",
    "$ echo srvr | nc zk3 2181",
    "Zookeeper version: 3.6.2, built on 09/04/2020 12:44 GMT",
    "Mode: leader",
    "Node count: 5",
  ];
  const { findings } = await diagnoseTexts({ "zk1.log": log, "srvr.txt": `${answers.join("\n")}\n` });
  expect(findings.map(({ kind }) => kind)).not.toContain("not-serving");
});

test.each([
  ["localhost", 0],
  ["LocalHost", 0],
  ["127.0.0.2", 1],
])("a list with %s beside one with 127.0.0.1 gives %i findings", async (other, count) => {
  const listOn = (host: string) => cfg([], ...[1, 2, 3].map((sid) => `server.${sid}=${host}:288${sid}:388${sid}`));
  const { findings } = await diagnoseTexts({ "a/zoo.cfg": listOn("127.0.0.1"), "b/zoo.cfg": listOn(other) });
  expect(findings.filter(({ kind }) => kind === "members-differ")).toHaveLength(count);
});
