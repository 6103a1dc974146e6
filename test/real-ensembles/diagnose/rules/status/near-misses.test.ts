import { expect, test } from "vitest";
import { configWith, serverLog, srvr, startEntry, terminal, threeServers } from "../../support/case-inputs.ts";
import { follows, leads, looks } from "../../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, timedOutEntry } from "../../support/log-builder.ts";
import { joins, withoutId, works } from "../../support/long-logs.ts";
import { finding, listed, testVariants, testWording } from "../../support/near-misses.ts";
import { cannotLoad, listProblems, notServing } from "../../support/small-ensembles.ts";
import { testExplains } from "../../support/test-explains.ts";
import { diagnoseFiles, type Files } from "../../support/test-rule.ts";

/** S1 does not serve, although S3 leads. */
const despiteLeader = (...more: Files[]): Files => Object.assign(serverLog(3, ...leads(0, 3)), notServing(1), ...more);
const onHost = (host: string, session: string) => ({ "host.txt": session.replaceAll("$", `[root@${host} ~]#`) });
const unknownHost = {
  "other.txt": "$ echo srvr | nc db 2181\nThis ZooKeeper instance is not currently serving requests\n",
};

const kill = "$ jps\n2311 QuorumPeerMain\n$ kill -9 2311\n$ zkCli.sh\n[zk: localhost:2181(CONNECTING) 0]\n";
testExplains(
  "killed-by-hand",
  "not-serving",
  despiteLeader(onHost("zk1", kill)),
  despiteLeader(onHost("zk2", kill)),
  despiteLeader(onHost("db", kill)),
);
for (const [kind, session] of [
  ["not-running", "$ jps\n2290 Jps\n"],
  ["disk-full", "$ df -h\n/dev/vda1 40G 40G 20K 100% /\n"],
] as const) {
  const seenOn = (host: string) => ({ ...terminal(srvr("zk3", "leader")), ...notServing(1), ...onHost(host, session) });
  testExplains(kind, "not-serving", seenOn("zk1"), seenOn("zk2"), { ...seenOn("zk1"), ...unknownHost });
}

const restarts = (sid: number) => serverLog(sid, ...[0, 65, 130, 195].flatMap((seconds) => joins(seconds, sid)));
testExplains("stopped-outside", "not-serving", despiteLeader(restarts(1)), despiteLeader(restarts(2)));
const corrupt = (sid: number) => serverLog(sid, ...cannotLoad(0));
testExplains("database", "not-serving", despiteLeader(corrupt(1)), despiteLeader(corrupt(2)));
const unidentified = { "server.log": withoutId(...cannotLoad(0)) };
testExplains("database", "not-serving", despiteLeader(unidentified), despiteLeader(unidentified, unknownHost));

/** The leader times out on `sid`, which has reached `phase`. */
function dropped(sid: number, phase: string) {
  const leader = logOf(
    3,
    ...leads(0, 3),
    [1, `Follower sid: ${sid} : info : zk${sid}:2888:3888:participant`],
    [
      30,
      "Unexpected exception causing shutdown while sock still open",
      "java.net.SocketTimeoutException: Read timed out",
    ],
  );
  const follower = serverLog(
    sid,
    ...follows(0, sid, 3).slice(0, -1),
    [1, `Peer state changed: following - ${phase}`],
    works(31),
  );
  return despiteLeader(follower, {
    "zk3.log": leader.replace(/main(?=.*(Follower sid|Unexpected))/g, `LearnerHandler-/10.0.0.${sid}:40000`),
  });
}
testExplains(
  "follower-silent",
  "not-serving",
  dropped(1, "synchronization"),
  dropped(2, "synchronization"),
  dropped(1, "broadcast"),
);

const cannotReach = (peer: number) => serverLog(2, ...[0, 20, 40].map((seconds) => timedOutEntry(seconds, peer)));
testExplains(
  "unreachable",
  "not-serving",
  despiteLeader(cannotReach(1)),
  despiteLeader(cannotReach(4), { "zoo.cfg": cfg([1, 2, 3, 4, 5]) }),
);

test("without a leader, a broken link between other servers comes before the outage that it explains", async () => {
  expect(await listProblems({ ...notServing(1), ...cannotReach(3) })).toEqual([
    "warning unreachable",
    "error not-serving",
  ]);
});

/** Version 3.5 starts despite the value. */
const unready = (version: string) => ({
  ...terminal("$ kubectl get pods", "zk-1  0/1  Running  0  1h"),
  ...serverLog(3, [0, `Server environment:zookeeper.version=${version}`], ...leads(0, 3)),
  ...configWith("sslQuorum=yes"),
});
testExplains("misread-value", "not-ready", unready("3.8.4"), unready("3.5.9"));

test("a note about a server's address does not hide that the server is not serving", async () => {
  const { findings } = await diagnoseFiles(despiteLeader({ "zk1/zoo.cfg": threeServers.replace("zk1:", "0.0.0.0:") }));
  expect(findings).toMatchObject([{ kind: "not-serving" }, { kind: "wildcard-address", severity: "note", sids: [1] }]);
});

const idle = finding("not-serving", { hosts: [], isUp: true });
testWording(idle, ["reports that it is"], { sids: [1, 2] }, { hosts: ["db7"] });
testWording(finding("probed", { ports: ["election"] }), ["没有危害"], { ports: ["client"] });

test("a host that its peers cannot reach is not reported again for not answering, whatever else is wrong", async () => {
  const files = {
    ...terminal("$ echo srvr | nc 10.0.0.3 2181", "Ncat: Connection timed out."),
    ...serverLog(1, timedOutEntry(0, 3), timedOutEntry(20, 3), timedOutEntry(40, 3)),
    ...serverLog(2, ...leads(0, 2)),
    "zoo.cfg": cfg([1, 2, 3, 4]),
  };
  expect((await diagnoseFiles(files)).explained).toMatchObject([{ kind: "no-answer", hosts: ["10.0.0.3"] }]);
});

test("a monitoring tool's complaint about the whitelist names the server that it asked", async () => {
  const files = terminal("exporter: command mntr to zk2:2181 is not allowed, see 4lw.commands.whitelist");
  expect(await listed("command-blocked", files)).toMatchObject([{ sids: [2], commands: ["mntr"], probed: false }]);
});

test("a comma at the end of the whitelist adds no command", async () => {
  expect(await listed("commands-closed", configWith("4lw.commands.whitelist=ruok, conf,"))).toMatchObject([
    { allowed: ["ruok", "conf"] },
  ]);
});

const rejections = (...times: number[]) =>
  times.map((seconds): LogEntry => [seconds, "Exception causing close of session 0x0: ZooKeeperServer not running"]);

test("only the server that keeps rejecting clients is named, with its own restart", async () => {
  const session: LogEntry = [
    1,
    "Established session 0x100000a1b2c0000 with negotiated timeout 30000 for client /10.0.0.9:5000",
  ];
  const files = {
    ...serverLog(1, startEntry(0, 1), ...looks(0, 1), ...rejections(1, 2)),
    ...serverLog(2, session, startEntry(60, 2), ...looks(60, 2), ...rejections(61, 70, 80, 90)),
  };
  expect(await listed("not-serving", files)).toMatchObject([
    { sids: [2], restartedAt: expect.stringContaining("10:01:00") },
  ]);
});

testVariants(
  finding("no-answer", { hosts: ["zk1"], ports: [2181], blocked: false }),
  { left: { sids: [3], need: 2, of: 3 } },
  { blocked: true },
);
testVariants(finding("not-serving", { isUp: true }), { restartedAt: "2026-11-22 10:00:00,000" });
