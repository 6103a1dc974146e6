import { followerEntries, serverLog, srvr, startEntry, terminal } from "../../support/case-inputs.ts";
import { type LogEntry, logOf, refusedEntry } from "../../support/log-builder.ts";
import { withThird, writers } from "../../support/setups.ts";
import { testRule } from "../../support/test-rule.ts";

const running = ["$ zkServer.sh start", "Starting zookeeper ... STARTED", "$ jps", "2311 QuorumPeerMain", "2400 Jps"];
const notServing = ["$ zkServer.sh status", "Error contacting service. It is probably not running."];
const lostConnection = "org.apache.curator.CuratorConnectionLossException: KeeperErrorCode = ConnectionLoss";
const paste = (...lines: readonly string[]) => ({ "paste.txt": `${lines.join("\n")}\n` });
const onHost = (host: string, lines: readonly string[]) =>
  lines.map((line) => line.replace("$ ", `[root@${host} ~]# `));
const noMemory = "# There is insufficient memory for the Java Runtime Environment to continue.";
const composeLog = `zoo_1   | ${logOf(1, [0, "Either no config or no quorum defined in config, running in standalone mode"]).trim()}`;
const restarts = (...times: readonly number[]) =>
  times.flatMap((seconds): LogEntry[] => [startEntry(seconds, 2), [seconds + 1, "LEADING"]]);
const gcPause = (ms: number) =>
  `[2023-05-04T10:11:02.315+0800] GC(12) Pause Full (Allocation Failure) 349M->349M(349M) ${ms}.487ms`;
const unit = (...lines: readonly string[]) => terminal("[Service]", ...lines);
const jps = (...rows: readonly string[]) => ({
  "jps-zk1.txt": "2311 QuorumPeerMain\n2398 Jps\n",
  "jps-zk2.txt": [...rows, "2290 Jps\n"].join("\n"),
});
const laterLine: LogEntry = [
  900,
  "fsync-ing the write ahead log in SyncThread:1 took 1200ms which will adversely effect operation latency.",
];

testRule("ended", {
  valid: [
    {
      name: "the JVM crash is that of another container",
      files: paste(composeLog, "kafka_1 | #  SIGBUS (0x7) at pc=0x00007f2b1d0a1c3e, pid=1, tid=35"),
    },
  ],
  invalid: [
    {
      name: "the JVM crashes",
      files: { "zk.out": "#  SIGBUS (0x7) at pc=0x00007f2b1d0a1c3e, pid=1, tid=35\n" },
      finding: { severity: "error", code: null, evidence: ["zk.out:1"] },
    },
  ],
});

testRule("out-of-memory", {
  valid: [{ name: "another container runs out of memory", files: paste(composeLog, `kafka_1 | ${noMemory}`) }],
  invalid: [
    {
      name: "the JVM of the server cannot allocate memory",
      files: paste("kafka_1 | waiting", `zoo_1   | ${noMemory}`),
      finding: { severity: "error", sids: [1], evidence: ["paste.txt:2"] },
    },
  ],
});

testRule("neighbour", {
  valid: [
    { name: "the container that fails is ZooKeeper", files: paste("kafka_1 | waiting", `zoo_1   | ${noMemory}`) },
  ],
  invalid: [
    {
      name: "another container runs out of memory",
      files: paste(composeLog, `kafka_1 | ${noMemory}`),
      finding: { severity: "warning", name: "kafka_1", evidence: ["paste.txt:2"] },
    },
  ],
});

testRule("stopped-outside", {
  valid: [{ name: "the server is restarted once", files: serverLog(2, ...restarts(0, 65)) }],
  invalid: [
    {
      name: "the server restarts every minute without logging an error",
      files: serverLog(2, ...restarts(0, 65, 130, 195)),
      finding: { severity: "error", sids: [2], starts: 4, withinMs: 195_000 },
    },
  ],
});

testRule("killed", {
  valid: [
    { name: "the container that exits is not ZooKeeper", files: paste(composeLog, "kafka exited with code 137") },
  ],
  invalid: [
    {
      name: "the container exits with an error code",
      files: paste("zoo1 exited with code 1"),
      finding: { severity: "error", sids: [1], by: "itself" },
    },
    {
      name: "Kubernetes kills the pod for its memory use",
      files: paste("zk-0  0/1  OOMKilled  5 (2m ago)  1d"),
      finding: { severity: "error", sids: [1], by: "memory", restarts: 5 },
    },
  ],
});

testRule("killed-by-hand", {
  valid: [
    {
      name: "the killed process is another program",
      files: paste(...running, "900 Bootstrap", "$ kill -9 900", ...notServing),
    },
    { name: "the server is started again", files: paste(...running, "$ kill 2311", ...running, ...notServing) },
    {
      name: "the server is started again as a service",
      files: paste(...running, "$ kill 2311", "$ sudo systemctl restart zookeeper", ...notServing),
    },
    { name: "nothing shows that the server is missed", files: paste(...running, "$ kill 2311") },
    {
      name: "the signal only asks for a thread dump",
      files: paste(...running, "$ kill -3 2311", "$ kill -s QUIT 2311", ...notServing),
    },
    {
      name: "the signal only tests whether the process exists",
      files: paste(...running, "$ kill -0 2311", ...notServing),
    },
  ],
  invalid: [
    {
      name: "the server is killed by its process id",
      files: paste(...running, "$ kill -9 2311", ...notServing),
      finding: { severity: "error", pid: "2311", port: null, evidence: ["paste.txt:6"] },
      explains: ["not-serving"],
    },
    {
      name: "the server is killed to free its port",
      files: paste(
        ...running,
        "$ lsof -i:8080",
        "java    2311  dev   67u  IPv6 0x3f1c      0t0  TCP *:http-alt (LISTEN)",
        "$ kill -9 `lsof -t -i:8080`",
        lostConnection,
      ),
      finding: { severity: "error", pid: "2311", port: 8080 },
      explains: ["client-log"],
    },
    {
      name: "the unknown owner of the AdminServer port is killed",
      files: paste(...running, "$ fuser -k 8080/tcp", ...notServing),
      finding: { severity: "error", pid: null, port: 8080 },
      explains: ["not-serving"],
    },
    {
      name: "the server is killed on Windows",
      files: paste(
        ...running,
        "C:\\> netstat -ano | findstr 2181",
        "  TCP  0.0.0.0:2181  0.0.0.0:0  LISTENING  2311",
        "C:\\> taskkill /PID 2311 /F",
        lostConnection,
      ),
      finding: { severity: "error", pid: "2311", port: 2181 },
      explains: ["client-log"],
    },
    {
      name: "all Java processes are killed",
      files: paste(...running, "$ killall -9 java", ...notServing),
      finding: { severity: "error", pid: null, port: null },
      explains: ["not-serving"],
    },
    {
      name: "one server is killed while the others serve",
      files: paste(
        ...onHost("zk1", [...running, "$ kill -9 2311", ...notServing]),
        ...onHost("zk2", ["$ zkServer.sh status", "Mode: leader"]),
        ...onHost("zk3", ["$ zkServer.sh status", "Mode: follower"]),
      ),
      finding: { severity: "warning", sids: [1] },
      explains: ["not-serving"],
    },
  ],
});

testRule("server-down", {
  valid: [
    {
      name: "the peer still refuses connections when the log ends",
      files: { "zk1.log": logOf(1, refusedEntry(0, 3), refusedEntry(20, 3)) },
    },
  ],
  invalid: [
    {
      name: "a peer refuses connections for a while",
      files: { "zk1.log": logOf(1, refusedEntry(0, 3), refusedEntry(20, 3), laterLine) },
      finding: { severity: "note", sids: [3] },
    },
  ],
});

const loggedPause = (seconds: number, ms: number) =>
  [seconds, `Detected pause in JVM or host machine (eg GC): pause of approximately ${ms} ms`] as const;

testRule("paused", {
  valid: [
    {
      name: "a garbage collection is short",
      files: { ...serverLog(1, ...followerEntries), "paste.txt": `${srvr("zk1", "follower")}\n${gcPause(215)}\n` },
    },
  ],
  invalid: [
    {
      name: "a garbage collection takes seconds",
      files: { "gc.log": `${gcPause(6215)}\n` },
      finding: { severity: "warning", longestMs: 6215 },
    },
    {
      name: "a short pause follows a long one",
      files: serverLog(1, ...followerEntries, loggedPause(20, 9000), loggedPause(30, 1200)),
      finding: { severity: "warning", longestMs: 9000 },
    },
  ],
});

testRule("not-running", {
  valid: [
    { name: "jps lists a server on every host", files: jps("2211 QuorumPeerMain") },
    {
      name: "jps lists a process that it cannot identify",
      files: paste(
        "[root@zk1 ~]# jps",
        "2311 QuorumPeerMain",
        "2398 Jps",
        "[root@zk2 ~]# jps",
        "2211 -- process information unavailable",
        "2290 Jps",
      ),
    },
  ],
  invalid: [
    {
      name: "jps lists no server on one host",
      files: jps(),
      finding: { severity: "error", sids: [2], evidence: ["jps-zk2.txt:1"] },
    },
    {
      name: "a container has exited",
      files: writers.inspect("official", withThird({ isRunning: false })),
      finding: { severity: "error", sids: [3], containers: { names: ["cedar"], why: "state" } },
    },
    {
      name: "a Deployment has no replica",
      files: writers.deployments("official", withThird({ isRunning: false })),
      finding: { severity: "error", sids: [3], containers: { names: ["cedar"], why: "replicas" } },
    },
  ],
});

testRule("unit-returns", {
  valid: [
    {
      name: "the unit starts the server in the foreground",
      files: unit("ExecStart=/opt/zk/bin/zkServer.sh start-foreground"),
    },
    {
      name: "the unit expects the command to fork",
      files: unit("Type=forking", "ExecStart=/opt/zk/bin/zkServer.sh start"),
    },
  ],
  invalid: [
    {
      name: "a systemd unit of type simple starts the server in the background",
      files: unit("ExecStart=/opt/zk/bin/zkServer.sh start"),
      finding: { severity: "error", by: "systemd", evidence: ["paste.txt:2"] },
    },
  ],
});

testRule("open-files", {
  valid: [
    {
      name: "the listener fails for another reason",
      files: serverLog(1, [
        9,
        "Exception while listening to address zk1/10.0.0.1:3888",
        "java.net.SocketException: Socket closed",
      ]),
    },
  ],
  invalid: [
    {
      name: "the server runs out of file descriptors",
      files: serverLog(
        1,
        [0, "Error accepting new connection: Too many open files"],
        [
          9,
          "Exception while listening to address zk1/10.0.0.1:3888",
          "java.net.SocketException: Too many open files (Accept failed)",
        ],
      ),
      finding: { severity: "error", sids: [1] },
      explains: ["cannot-bind"],
    },
  ],
});

testRule("supervised", {
  valid: [
    {
      name: "Monit finds the server running",
      files: paste("[UTC May  6 07:08:09] info     : 'zookeeper' process is running with pid 2311"),
    },
  ],
  invalid: [
    {
      name: "Monit finds the server down",
      files: paste("[UTC May  6 07:08:09] error    : 'zookeeper' process is not running"),
      finding: { severity: "error", by: "Monit", problem: "down" },
    },
  ],
});
