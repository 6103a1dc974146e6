/** Startup failures that Java, a script, Docker or systemd reports. Each has its own fix. */
import { describe, expect, test } from "vitest";
import type { Finding } from "../../../../../src/real-ensembles/diagnose/model/finding.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import { cfg, type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

/** Returns the kind, the problem and the first evidence line of each finding. */
async function summariseFindings(text: string, file = "pod.log"): Promise<string[]> {
  const { out } = await run(["diagnose", file, "--json"], { files: { [file]: text } });
  const { findings } = JSON.parse(out) as { findings: (Finding & { explained?: true })[] };
  return findings
    .filter(({ explained }) => !explained)
    .map((one) => `${one.kind} ${"problem" in one ? one.problem : ""} :${one.evidence[0]?.line}`);
}

describe("a JVM that does not start", () => {
  sampleEach([
    [
      'java.lang.NullPointerException: Cannot invoke "jdk.internal.platform.CgroupInfo.getMountPoint()" because "anyController" is null\n\tat a.B.c(B.java:1)',
      "aborted cgroups :2",
    ],
    ["Unrecognized VM option 'UseParNewGC'\nError: Could not create the Java Virtual Machine.", "aborted option :2"],
    [
      "Error opening zip file or JAR manifest missing : /opt/agent.jar\nError occurred during initialization of VM",
      "aborted agent :2",
    ],
    [
      'Exception in thread "main" java.lang.reflect.InvocationTargetException\n\tat a.B.c(B.java:1)\nCaused by: java.net.BindException: Address already in use',
      "aborted agent-port :2",
    ],
    [
      'Exception in thread "main" java.lang.ExceptionInInitializerError\nCaused by: java.net.UnknownHostException: mac.local: nodename nor servname provided, or not known',
      "aborted own-name :2",
    ],
    [
      '[0.004s][warning][os,thread] Failed to start thread "GC Thread#0" - pthread_create failed (EPERM) for attributes: detached.\n# There is insufficient memory for the Java Runtime Environment to continue.',
      "out-of-memory  :2",
    ],
    ["nohup: failed to run command '/usr/lib/jvm/bin/java': No such file or directory", "aborted no-java :2"],
    ["错误: 找不到或无法加载主类 org.apache.zookeeper.server.quorum.QuorumPeerMain", "aborted sources :2"],
  ])("is classified: %s", async (text, expected) => {
    expect(await summariseFindings(`ZooKeeper JMX enabled by default\n${text}\n`)).toEqual([expected]);
  });
});

sampleEach([
  ['nohup: 无法运行命令"java": 没有那个文件或目录', "aborted no-java :2"],
  [
    "/opt/zk/bin/zkServer.sh: 第 103 行: java: 未找到命令\nStarting zookeeper ... FAILED TO START",
    "aborted no-java :2",
  ],
  [
    "Starting zookeeper ... /opt/zk/bin/zkServer.sh: 第 149 行:/data/zookeeper_server.pid: 权限不够",
    "disk-failed denied :2",
  ],
  ["mkdir: 无法创建目录“/data/zk”: 权限不够", "disk-failed denied :2"],
  ["/opt/zk/bin/zkEnv.sh: 行 40: 未预期的记号 `(' 附近有语法错误", "aborted shell :2"],
  ["错误：找不到或无法加载主类 org.apache.zookeeper.server.quorum.QuorumPeerMain", "aborted sources :2"],
  ["grep: /opt/zk/bin/../conf/zoo.cfg: 没有那个文件或目录", "invalid-config no-file :2"],
])("a shell error in Chinese is classified: %s", async (text, expected) => {
  const status = "Error contacting service. It is probably not running.";
  expect(await summariseFindings(`$ zkServer.sh start\n${text}\n$ zkServer.sh status\n${status}\n`)).toEqual([
    expected,
  ]);
});

test("a missing java is recognized in Chinese Windows output", async () => {
  const said = "C:\\zk\\bin>zkServer.cmd\n'java' 不是内部或外部命令，也不是可运行的程序\n或批处理文件。\n";
  expect(await summariseFindings(said)).toEqual(["aborted no-java :2"]);
});

test("a class version error means that Java is too old", async () => {
  const thrown = "java.lang.UnsupportedClassVersionError: org/apache/zookeeper/server/quorum/QuorumPeerMain";
  const text = `Exception in thread "main" ${thrown} : Unsupported major.minor version 52.0\n\tat a.B.c(B.java:1)\n`;
  expect(await summariseFindings(text)).toEqual(["aborted old-java :1"]);
});

test.each([
  [
    "Unexpected exception",
    "java.lang.RuntimeException: extendedTypesEnabled is true but Server ID is too large. Cannot be larger than 254",
    "large-id",
  ],
  [
    "Unable to access datadir",
    "org.a.DatadirException: Missing data directory /data/version-2, automatic data directory creation is disabled",
    "missing",
  ],
])("a fatal startup error of the server is classified: %s", async (what, thrown, problem) => {
  const said = `${what}, exiting abnormally`;
  expect(
    await summariseFindings(`2024-03-05 10:00:03,100 [myid:2] - ERROR [main:QuorumPeerMain@99] - ${said}\n${thrown}\n`),
  ).toEqual([`aborted ${problem} :1`]);
});

sampleEach([
  ["zoo1    | exec /docker-entrypoint.sh: exec format error", "aborted cpu :1"],
  ["standard_init_linux.go:228: exec user process caused: no such file or directory", "aborted script :1"],
  ["Fialed to parse name and ordinal of Pod", "aborted ordinal :1"],
  ["No CA found. Thus exiting.", "aborted authority :1"],
  ["Starting zookeeper ... already running as process 1187.", "aborted running :1"],
  ['Conflict. The container name "/zoo1" is already in use by container "5a1c". Remove it.', "aborted name-taken :1"],
  [
    "Mar 14 07:11:31 zk3 systemd[1]: zookeeper.service: start operation timed out. Terminating.",
    "aborted supervisor :1",
  ],
])("an error from Docker, systemd or a script is classified: %s", async (line, expected) => {
  expect(await summariseFindings(`${line}\n`)).toEqual([expected]);
});

slowTest("a script that cannot find zoo.cfg is reported, unless the server starts anyway", async () => {
  const copied = "cp: cannot stat '/opt/zk/conf/zoo_sample.cfg': No such file or directory";
  const searched = "grep: /opt/zk/bin/../conf/zoo.cfg: No such file or directory";
  const answer = "Error contacting service. It is probably not running.";
  expect(await summariseFindings(`${copied}\n`)).toEqual(["invalid-config no-file :1"]);
  expect(await summariseFindings(`$ zkServer.sh status\n${searched}\n${answer}\n`)).toEqual([
    "invalid-config no-file :2",
  ]);
  const alone = "Either no config or no quorum defined in config, running in standalone mode";
  expect(await summariseFindings(`${copied}\n${logOf(1, [0, alone])}`)).toEqual(["stand-alone  :2"]);
  expect(
    await summariseFindings(
      `$ cat /etc/zoo.cfg\ncat: /etc/zoo.cfg: No such file or directory\n${logOf(1, [0, "LOOKING"])}`,
    ),
  ).toEqual([]);
});

test.each([
  ["sed: can't read /opt/zk/conf/zoo.cfg: No such file or directory", "invalid-config no-file :1"],
  ["grep: /conf/zoo.cfg: No such file or directory", "invalid-config no-file :1"],
  ["cat: can't open '/conf/zoo.cfg': No such file or directory", "invalid-config no-file :1"],
])("a missing zoo.cfg explains the invalid configuration: %s", async (searched, expected) => {
  expect(await summariseFindings(`${searched}\nInvalid config, exiting abnormally\n`)).toEqual([expected]);
});

sampleEach([
  ["/usr/bin/run-zk.sh: line 7: /opt/zk-3.4/bin/zkServer.sh: No such file or directory", "aborted program :1"],
  ["/bin/sh: 1: /opt/zk/bin/zkServer.sh: not found", "aborted program :1"],
  ["/usr/bin/run-zk.sh: line 7: /var/zk/data/started.txt: No such file or directory", "aborted missing :1"],
  ["/docker-entrypoint.sh: 30: cannot create /conf/zoo.cfg: Permission denied", "disk-failed denied :1"],
  ["bash: ./zkServer.sh: /bin/bash^M: bad interpreter: No such file or directory", "aborted script :1"],
  ["/usr/bin/env: 'bash\\r': No such file or directory", "aborted script :1"],
  ["/docker-entrypoint.sh: line 31: ZOO_DATA_DIR: unbound variable", "aborted variable :1"],
  ["Command [/usr/local/bin/dub ensure ZOOKEEPER_CLIENT_PORT] FAILED !", "aborted variable :1"],
])("a start script error is one finding, however often it repeats: %s", async (line, expected) => {
  expect(await summariseFindings(`${line}\n`)).toEqual([expected]);
  expect(await summariseFindings(`${line}\n`.repeat(6))).toEqual([expected]);
});

test("the reason for a script failure is taken from the line above", async () => {
  const { out } = await run(["diagnose", "a.txt"], {
    files: {
      "a.txt":
        "ZOOKEEPER_CLIENT_PORT is required.\nCommand [/usr/local/bin/dub ensure ZOOKEEPER_CLIENT_PORT] FAILED !\n",
    },
  });
  expect(out).toContain("failed to start: ZOOKEEPER_CLIENT_PORT is required.");
});

test("a myid file that could not be written is not also reported as missing", async () => {
  const denied = "/usr/bin/gen.sh: line 130: /data/zk/myid: Permission denied";
  const missing = "Caused by: java.lang.IllegalArgumentException: /data/zk/myid file is missing";
  expect(await summariseFindings(`${denied}\nInvalid config, exiting abnormally\n${missing}\n`)).toEqual([
    "disk-failed denied :1",
  ]);
});

test("an already running process explains the failed status check", async () => {
  const text =
    "$ zkServer.sh start\nStarting zookeeper ... already running as process 1187.\n$ zkServer.sh status\nError contacting service. It is probably not running.\n";
  expect(await summariseFindings(text)).toEqual(["aborted running :2"]);
});

describe("a rejected configuration", () => {
  const invalid = (cause: string) => logOf(1, [0, "Invalid config, exiting abnormally", `Caused by: ${cause}`]);

  test("is blamed on the port, although the exception names an address", async () => {
    const exception = "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Address unresolved: ";
    expect(await summariseFindings(invalid(`${exception}zk2:3888 `))).toEqual(["invalid-config port :1"]);
  });

  test("is blamed on an empty myid file if the server id is null", async () => {
    const { out } = await run(["diagnose", "zk1.log"], {
      files: { "zk1.log": invalid("java.lang.IllegalArgumentException: serverid null is not a number") },
    });
    expect(out).toContain("The myid file of S1 is empty.");
  });
});

sampleEach([
  ['zkServer.sh: 81: /opt/zk/bin/zkEnv.sh: Syntax error: "(" unexpected (expecting "fi")', "aborted shell :1"],
  ["Classpath is empty. Please build the project first e.g. by running './gradlew jar'", "aborted sources :1"],
  ["Error: JAVA_HOME is incorrectly set: C:\\Java\\jdk", "aborted no-java :1"],
])("a script that exits early is classified: %s", async (line, expected) => {
  expect(await summariseFindings(`${line}\n`)).toEqual([expected]);
});

test("a rejected configuration is found in the log of an embedding program", async () => {
  const text =
    "2026-11-22 10:00:21,204 ERROR [main] o.a.nifi.controller.StandardFlowService Failed to start\njava.io.IOException: outer\nCaused by: org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException:  does not have the form server_config\n";
  expect(await summariseFindings(text, "nifi-app.log")).toEqual(["invalid-config line :3"]);
});

test("a specific error replaces FAILED TO START", async () => {
  const text = "Starting zookeeper ... FAILED TO START\nUnable to start AdminServer, exiting abnormally\n";
  expect(await summariseFindings(text)).toEqual(["cannot-bind  :2"]);
});

test("an invalid server line is recognized from the message above the exception", async () => {
  const form = "zk1:2888 does not have the form host:port or host:port:port  or host:port:port:type";
  const invalid: LogEntry = [1, "Invalid config, exiting abnormally", "java.lang.ArrayIndexOutOfBoundsException: 1"];
  expect(await summariseFindings(logOf(1, [0, form], invalid))).toEqual(["invalid-config line :1"]);
});

test("several servers that cannot bind to other hosts' addresses are one finding", async () => {
  const cause = "java.net.BindException: Cannot assign requested address (Bind failed)";
  const files = Object.fromEntries(
    [2, 3].map((sid) => [`zk${sid}.log`, logOf(sid, [0, "Exception while listening", cause])]),
  );
  const { out } = await run(["diagnose", ...Object.keys(files)], { files });
  expect(out).toContain("1 problem found");
  expect(out).toMatch(/check\s+the\s+myid\s+files:\s+a\s+server\s+with\s+the\s+wrong\s+id/);
});

sampleEach([
  [
    "Error response from daemon: OCI runtime create failed: exec: executable file not found in $PATH",
    "aborted daemon :1",
  ],
  ["Error response from daemon: No such container: zoo9\nzoo1 exited with code 1", "killed  :2"],
  ["Starting zookeeper ... FAILED TO START", "aborted output :1"],
  ["Invalid maximum heap size: -Xmx1000mm\nError: Could not create the Java Virtual Machine.", "aborted option :1"],
  ['12s  Warning  FailedCreate  statefulset/zk  create Pod zk-0 failed error: pods "zk-0" is forbidden', "killed  :1"],
])("a refusal by the host or the cluster is classified: %s", async (text, expected) => {
  expect(await summariseFindings(`${text}\n`)).toEqual([expected]);
});

sampleEach([
  ["java.io.FileNotFoundException: /conf/zoo.cfg (Is a directory)", "invalid-config folder :1"],
  ["java.io.FileNotFoundException: /conf/zoo.cfg (Permission denied)", "invalid-config unreadable :1"],
  ['java.lang.NumberFormatException: For input string: "tcp://10.96.0.12:2181"', "invalid-config service-link :1"],
  ['java.lang.NumberFormatException: For input string: "10s"', "invalid-config number :1"],
  ['java.lang.NumberFormatException: For input string: "5)"', "invalid-config number :1"],
  ['java.lang.NumberFormatException: For input string: ""', "invalid-config number :1"],
])("a configuration error is classified: %s", async (cause, expected) => {
  expect(await summariseFindings(logOf(1, [0, "Invalid config, exiting abnormally", `Caused by: ${cause}`]))).toEqual([
    expected,
  ]);
});

test("an unavailable protocol family points to preferIPv4Stack", async () => {
  const log = logOf(1, [0, "Exception while listening", "java.net.SocketException: Protocol family unavailable"]);
  const { out } = await run(["diagnose", "zk1.log"], { files: { "zk1.log": log } });
  expect(out).toContain("preferIPv4Stack");
});

sampleEach([
  ['\\Java\\jre8"" was unexpected at this time.', "aborted quotes :1"],
  ["'java' is not recognized as an internal or external command,", "aborted no-java :1"],
  [
    "Starting zookeeper ... /usr/local/bin/zkServer: line 176: /usr/local/var/zk/data/zookeeper_server.pid: No such file or directory",
    "aborted missing :1",
  ],
  ["Could not start ZK at requested port of 2181.  ZK was started at port: 2182.", "cannot-bind  :1"],
])("a startup error on Windows, macOS or HBase is classified: %s", async (line, expected) => {
  expect(await summariseFindings(`${line}\n`)).toEqual([expected]);
});

slowTest("a startup error is a note once the server serves", async () => {
  const below = [
    "a.b.ConfigException: Error processing /zoo.cfg",
    "Caused by: a.b.SomeException: myid file is missing",
  ];
  const missing: LogEntry = [0, "Invalid config, exiting abnormally", ...below];
  const follows: LogEntry[] = [
    [60, "Starting quorum peer, myid=3"],
    [60, "LOOKING"],
    [61, "FOLLOWING"],
    [61, "Peer state changed: following - broadcast"],
  ];
  const severityOf = async (...said: LogEntry[]) => {
    const { out } = await run(["diagnose", "zk3.log", "--json"], { files: { "zk3.log": logOf(3, ...said) } });
    return (JSON.parse(out) as { findings: Finding[] }).findings.map(({ kind, severity }) => `${severity} ${kind}`);
  };
  expect(await severityOf(missing)).toEqual(["error myid-missing"]);
  expect(await severityOf(missing, ...follows)).toEqual(["note myid-missing"]);
  expect(await severityOf(...follows, [90, "Invalid config, exiting abnormally", ...below])).toEqual([
    "error myid-missing",
  ]);
});

test("a duplicate id in concatenated logs explains the port that is in use", async () => {
  const start = (seconds: number): LogEntry => [seconds, "Starting quorum peer, myid=2"];
  const first = logOf(2, start(0), [30, "Notification time out: 12800"]);
  const taken: LogEntry = [
    9,
    "Exception while listening to address /10.0.0.2:3888",
    "java.net.BindException: Address already in use (Bind failed)",
  ];
  expect(await summariseFindings(first + logOf(2, start(8), taken))).toEqual(["duplicate-sid  :1"]);
  // The logs do not overlap, so this is one server that restarted and found its port still in use.
  const again: LogEntry = [41, ...taken.slice(1)] as LogEntry;
  expect(await summariseFindings(first + logOf(2, start(40), again))).toEqual(["cannot-bind  :4"]);
});

test("concatenated logs that overlap in time show a duplicate id", async () => {
  const of = (from: number) =>
    logOf(
      1,
      [from, "Starting quorum peer, myid=1"],
      [from + 1, "LOOKING"],
      [from + 40, "Notification time out: 25600"],
    );
  expect(await summariseFindings(of(0) + of(1) + of(2))).toEqual(["duplicate-sid  :1"]);
  // A small overlap may be a clock that was set back.
  expect((await summariseFindings(of(0) + of(39))).join()).not.toContain("duplicate-sid");
});

test("a missing myid file in /tmp is blamed on the cleanup of /tmp", async () => {
  const missing = (path: string) =>
    run(["diagnose", "a.log"], {
      files: { "a.log": logOf(1, [0, `Caused by: java.lang.IllegalArgumentException: ${path}/myid file is missing`]) },
    });
  expect((await missing("/tmp/zookeeper")).out).toMatch(/cleanup of \/tmp/);
  expect((await missing("/data/zk")).out).not.toContain("/tmp");
});

slowTest("a log that ends during startup is reported if the other logs continue", async () => {
  const starts = logOf(1, [0, "Starting quorum peer, myid=1"], [1, "zookeeper.snapshot.trust.empty : false"]);
  const serves = (sid: number, last: number) =>
    logOf(
      sid,
      [0, "LOOKING"],
      notificationEntry(0.5, 3, "LEADING"),
      [1, "FOLLOWING"],
      [last, "Peer state changed: following - broadcast"],
    );
  const found = async (last: number) => {
    const files = { "zk1.log": starts, "zk2.log": serves(2, last), "zoo.cfg": cfg([1, 2, 3]) };
    return (await diagnoseTexts(files)).findings.map(({ kind, sids }) => `${kind} ${sids}`);
  };
  expect(await found(15)).toEqual(["start-unfinished 1"]);
  expect(await found(6)).toEqual([]);
  // Logs with the same number of lines were probably truncated by the user.
  const outputOf = async (...more: readonly LogEntry[]) => {
    const begins = logOf(
      1,
      [0, "Starting quorum peer, myid=1"],
      [0, "tickTime set to 2000"],
      [0, "initLimit set to 10"],
    );
    const files = {
      "zk1.log": begins + logOf(1, [1, "zookeeper.snapshot.trust.empty : false"], ...more),
      "zk2.log": serves(2, 15),
    };
    return (await run(["diagnose", "zk1.log", "zk2.log"], { files })).out;
  };
  expect(await outputOf([1, "syncLimit set to 5"])).toContain("did not finish starting");
  expect(await outputOf()).not.toContain("did not finish starting");
});

slowTest("the fix names the program that now has the process id from the pid file", async () => {
  const start = "[root@zk1 ~]# zkServer.sh start\nStarting zookeeper ... already running as process 812.\n";
  const rows = {
    ps: "[root@zk1 ~]# ps -ef | grep 812\nroot   812     1  0 Jun23 ?   00:01:10 /usr/bin/python2 -Es /usr/sbin/tuned -l\n",
    java: "[root@zk1 ~]# jps\n812 Kafka\n990 Jps\n",
    own: "[root@zk1 ~]# jps\n812 QuorumPeerMain\n990 Jps\n",
  };
  const fix = async (text: string) => (await run(["diagnose", "a"], { files: { a: start + text } })).out;
  expect(await fix(rows.ps)).toContain('Process 812 is the program "tuned", not ZooKeeper');
  expect(await fix(rows.java)).toContain('Process 812 is the program "Kafka"');
  expect(await fix(rows.own)).not.toContain("not ZooKeeper");
});

test("a path that is parsed as a port means that there are too many arguments", async () => {
  const thrown = 'java.lang.NumberFormatException: For input string: "C:\\zk\\bin\\..\\conf\\zoo.cfg"';
  expect(await summariseFindings(logOf(1, [0, "Invalid arguments, exiting abnormally", thrown]))).toEqual([
    "aborted arguments :1",
  ]);
});
