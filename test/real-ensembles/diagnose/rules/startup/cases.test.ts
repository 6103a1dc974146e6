import { followerEntries, serverLog, srvr, startEntry, terminal, threeServers } from "../../support/case-inputs.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";
import { withThird, writers } from "../../support/setups.ts";
import { testRule } from "../../support/test-rule.ts";

const standalone: LogEntry = [0, "Either no config or no quorum defined in config, running in standalone mode"];
const abort = (exception: string): LogEntry => [1, "Unexpected exception, exiting abnormally", exception];
const dynamicConfig = {
  "etc/zoo.cfg": "dataDir=/data\ndynamicConfigFile=/data/zoo.cfg.dynamic\ninitLimit=5\nsyncLimit=2\n",
  "data/myid": "2\n",
};
const dynamicServers = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888;2181\n`).join("");
const withoutClientPort = threeServers.replace("clientPort=2181\n", "");
const pathNotFound = ["D:\\zk\\bin>zkServer.cmd", "", "The system cannot find the path specified."];
const begins: LogEntry[] = [startEntry(0, 1), [1, "zookeeper.snapshot.trust.empty : false"]];
const otherServer = { "zk2.log": logOf(2, ...followerEntries, [15, "Peer state changed: following - broadcast"]) };
const lostConnection = "org.apache.curator.CuratorConnectionLossException: KeeperErrorCode = ConnectionLoss";

testRule("stand-alone", {
  valid: [{ name: "the servers form an ensemble", files: terminal(srvr("zk1", "leader"), srvr("zk2", "follower")) }],
  invalid: [
    {
      name: "a server that is in the server list logs that it runs standalone",
      files: serverLog(1, standalone),
      finding: { severity: "error", sids: [1], meant: true },
    },
    {
      name: "two hosts both answer as standalone",
      files: terminal(srvr("zk1", "standalone"), srvr("zk2", "standalone")),
      finding: { severity: "error", sids: [1, 2] },
    },
    {
      name: "a container that the others list has no list",
      files: writers.script("official", withThird({ hosts: [] })),
      finding: { severity: "error", sids: [3], meant: true },
    },
  ],
});

testRule("not-started", {
  valid: [
    {
      name: "a later attempt starts the server",
      files: terminal(...pathNotFound, "$ zkServer.sh start", "Starting zookeeper ... STARTED", srvr("zk1", "leader")),
    },
  ],
  invalid: [
    {
      name: "Windows cannot find the path of the start script",
      files: terminal(...pathNotFound),
      finding: { severity: "error", why: "path", script: "zkServer.cmd", evidence: ["paste.txt:3"] },
    },
  ],
});

testRule("key-store", {
  valid: [
    { name: "the server fails with another I/O error", files: serverLog(1, abort("java.io.IOException: Broken pipe")) },
  ],
  invalid: [
    {
      name: "the password of the key store is wrong",
      files: { "zookeeper-1.log": "Preparing\nkeytool error: java.io.IOException: keystore password was incorrect\n" },
      finding: { severity: "error", sids: [1], evidence: ["zookeeper-1.log:2"] },
    },
  ],
});

testRule("invalid-config", {
  valid: [
    {
      name: "the server reads its configuration and starts",
      files: serverLog(1, [0, "Reading configuration from: /conf/zoo.cfg"], ...followerEntries),
    },
  ],
  invalid: [
    {
      name: "the configuration file is missing",
      files: {
        "zk1.log": logOf(1, [
          0,
          "Invalid config, exiting abnormally",
          "Caused by: java.lang.IllegalArgumentException: /conf/zoo.cfg file is missing",
        ]),
      },
      finding: { severity: "error", sids: [1], problem: "no-file" },
    },
  ],
});

testRule("aborted", {
  valid: [
    { name: "a client loses its connection", files: terminal(lostConnection) },
    {
      name: "a client loses its connection to a stopped server",
      files: terminal(lostConnection, "$ zkServer.sh status", "Error contacting service. It is probably not running."),
    },
    {
      name: "a client times out",
      files: terminal(
        'Exception in thread "main" org.I0Itec.zkclient.exception.ZkTimeoutException: Unable to connect to zookeeper server',
      ),
    },
  ],
  invalid: [
    {
      name: "the server exits with an unknown exception",
      files: serverLog(1, abort("java.lang.IllegalStateException: it broke")),
      finding: { severity: "error", sids: [1] },
    },
    {
      name: "the start script finds no certificate authority",
      files: { "pod.log": "No CA found. Thus exiting.\n" },
      finding: { severity: "error", problem: "authority" },
    },
  ],
});

testRule("cannot-bind", {
  valid: [
    {
      name: "the server binds its ports",
      files: serverLog(1, [0, "My election bind port: zk1/10.0.0.1:3888"], ...followerEntries),
    },
  ],
  invalid: [
    {
      name: "the election port is in use",
      files: serverLog(
        1,
        [0, "My election bind port: zk1/10.0.0.1:3888"],
        [0.1, "Exception while listening", "java.net.BindException: Address already in use"],
      ),
      finding: { severity: "error", sids: [1], port: "election", why: "in-use" },
    },
  ],
});

testRule("no-client-port", {
  valid: [
    {
      name: "the server lines contain the client port",
      files: { "zoo.cfg": withoutClientPort.replaceAll(":3888", ":3888;2181") },
    },
  ],
  invalid: [
    { name: "no line contains a client port", files: { "zoo.cfg": withoutClientPort }, finding: { severity: "error" } },
  ],
});

testRule("empty-dynamic", {
  valid: [
    { name: "the dynamic file lists the servers", files: { ...dynamicConfig, "data/zoo.cfg.dynamic": dynamicServers } },
  ],
  invalid: [
    {
      name: "the dynamic file is empty",
      files: { ...dynamicConfig, "data/zoo.cfg.dynamic": "" },
      finding: { severity: "error", sids: [2], file: "data/zoo.cfg.dynamic" },
    },
  ],
});

testRule("start-unfinished", {
  valid: [
    {
      name: "the server goes on to follow the leader",
      files: { ...serverLog(1, ...begins, [2, "LOOKING"], [3, "FOLLOWING"]), ...otherServer },
    },
  ],
  invalid: [
    {
      name: "one log ends during startup while another continues",
      files: { ...serverLog(1, ...begins), ...otherServer },
      finding: { severity: "warning", sids: [1] },
    },
  ],
});
