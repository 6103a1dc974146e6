import { expect, test } from "vitest";
import {
  leaderEntries,
  looking,
  myidFiles,
  repeatedRefusals,
  serverLog,
  srvr,
  threeServers,
} from "../../support/case-inputs.ts";
import { cfg, type LogEntry, logOf } from "../../support/log-builder.ts";
import { day, works } from "../../support/long-logs.ts";
import { finding, listed, testWording } from "../../support/near-misses.ts";
import { ensembleOf, serves } from "../../support/small-ensembles.ts";
import { testExplains } from "../../support/test-explains.ts";

const unknown = (seconds: number, peer: number): LogEntry => [
  seconds,
  `Cannot open channel to ${peer} at election address zk${peer}:3888`,
  `java.net.UnknownHostException: zk${peer}`,
];
const cannotResolve = (...peers: number[]) =>
  serverLog(1, looking, ...[1, 20, 40].flatMap((seconds) => peers.map((peer) => unknown(seconds, peer))));
testExplains(
  "old-list",
  "unresolved",
  cannotResolve(4),
  cannotResolve(3, 4),
  serverLog(1, looking, ...repeatedRefusals(4), [41, "Failed to resolve address: alpha"]),
);

const firstLists = (ids: number[], line: string) => ({ ...myidFiles(1, 2, 3), "zk1/zoo.cfg": cfg(ids, line) });
const wrongHost = firstLists([1, 2], "server.3=zk9:2888:3888");
const ledBy = (...hosts: string[]) => ({
  ...wrongHost,
  "status.txt": hosts.map((host) => srvr(host, "leader")).join("\n"),
});
testExplains("two-leaders", "members-differ", ledBy("zk1", "zk2"), ledBy("zk2", "zk3"));
const badLine = "server.3=zk3:2888";
testExplains("bad-server-line", "members-differ", firstLists([1, 2], badLine), firstLists([1], badLine));
const rejects = (sid: number) => ({ ...wrongHost, "zk1.log": logOf(1, [0, `Invalid server id: ${sid}`]) });
testExplains("members-differ", "members-disagree", rejects(3), rejects(4));

const refusal: LogEntry = [2, "Reconfig failed - new configuration must include at least 2 followers"];
const unlisted: LogEntry = [1, "Follower sid: 4 not in the current config 0"];
testExplains(
  "reconfig-refused",
  "no-vote",
  ensembleOf({ 3: serves(3, unlisted, refusal), 4: serves(4) }),
  ensembleOf({ 3: [...serves(3, unlisted, refusal), works(3 * day)], 4: [...serves(4), works(3 * day)] }),
);

const differ = finding("members-differ", { how: "address", id: 3, ids: [3] });
testWording({ ...differ, how: "missing" }, ["does not list S3 ignores the votes"], { how: "role" });
const renamed = { host: "zk3", id: 4, other: 3 };
testWording({ ...differ, how: "id", renamed: [renamed] }, ["中是 server.4，在别处是 server.3。"], {
  renamed: [renamed, { host: "zk2", id: 5, other: 2 }],
});

test.each([
  ["id", "server.4=zk3:2888:3888"],
  ["role", "server.3=zk3:2888:3888:observer"],
  ["address", "server.3=zk9:2888:3888"],
])("the one zoo.cfg with another %s for a server is named", async (how, line) => {
  const files = { "a/zoo.cfg": threeServers, "b/zoo.cfg": cfg([1, 2], line), "c/zoo.cfg": threeServers };
  expect(await listed("members-differ", files)).toMatchObject([{ how, files: ["b/zoo.cfg"] }]);
});

test("a removed server is not told to forget the other removed servers", async () => {
  const callsFifth = (sid: number) => serverLog(sid, looking, ...repeatedRefusals(5));
  expect(await listed("old-list", { ...callsFifth(1), ...callsFifth(4) })).toMatchObject([
    { sids: [1], strangers: [5] },
  ]);
});

test.each([
  ["FOLLOWING", undefined],
  ["OBSERVING", true],
])("an unlisted server counts as an observer only if its own log says so: %s", async (state, expected) => {
  const files = {
    "zk3.log": logOf(3, ...leaderEntries, [0.3, "Follower sid: 4 not in the current config 0"]),
    "zk4.log": logOf(4, [0.1, state]),
    "zk5.log": logOf(5, [0.1, "OBSERVING"]),
  };
  expect((await listed("no-vote", files)).map(({ observes }) => observes)).toEqual([expected]);
});

test("only an id that is unknown after a reconfiguration is reported", async () => {
  const files = serverLog(
    3,
    ...leaderEntries,
    [10, "Invalid server id: 4"],
    [60, "Restarting Leader Election"],
    [120, "Invalid server id: 5"],
  );
  expect(await listed("members-disagree", files)).toMatchObject([{ stranger: 5 }]);
});
