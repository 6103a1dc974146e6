/** Tests that a problem with several symptoms is reported once. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { cfg, type LogEntry, logOf, notificationEntry, refusedEntry, timedOutEntry } from "../support/log-builder.ts";

/**
 * Returns the kinds of the findings that are reported as problems. Omits notes, and findings that another one explains.
 */
async function kindsOf(files: Record<string, string>): Promise<string[]> {
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings } = JSON.parse(out) as { findings: { kind: string; severity: string; explained?: true }[] };
  return findings.filter(({ severity, explained }) => severity !== "note" && !explained).map(({ kind }) => kind);
}

/** Returns the text output of `diagnose`, with each paragraph joined into one line. */
async function diagnosisOf(files: Record<string, string>): Promise<string> {
  const { out } = await run(["diagnose", ...Object.keys(files)], { files });
  return out.replace(/\n(?! *\n)\s*/g, " ");
}

test("servers that a log shows as missing are not also reported for not responding", async () => {
  const log = logOf(
    1,
    [0, "LOOKING"],
    notificationEntry(0.1, 2),
    timedOutEntry(5, 3),
    timedOutEntry(5, 4),
    timedOutEntry(30, 3),
    timedOutEntry(30, 4),
  );
  const asked = [1, 2, 3, 4].map((id) => {
    const said = id < 3 ? "This ZooKeeper instance is not currently serving requests" : "Ncat: Connection timed out.";
    return `$ echo srvr | nc zk${id} 2181\n${said}\n`;
  });
  const files = { "zoo.cfg": cfg([1, 2, 3, 4]), "zk1.log": log, "asked.txt": asked.join("") };
  expect(await kindsOf(files)).toEqual(["no-quorum", "even-ensemble"]);
});

test("a reconfiguration that fails without a quorum explains the crashing pod", async () => {
  const pods = `$ kubectl get pods
NAME          READY   STATUS             RESTARTS      AGE
zookeeper-0   0/1     Running            0             3h
zookeeper-1   0/1     CrashLoopBackOff   5 (41s ago)   6m
`;
  const script = `Error performing zookeeper reconfiguration:
org.apache.zookeeper.KeeperException$NewConfigNoQuorum: KeeperErrorCode = NewConfigNoQuorum
\tat org.apache.zookeeper.KeeperException.create(KeeperException.java:110)
`;
  const log = logOf(
    1,
    [0, "LOOKING"],
    refusedEntry(0.1, 2),
    refusedEntry(0.1, 3),
    refusedEntry(20, 2),
    refusedEntry(20, 3),
  );
  const files = { "pods.txt": pods, "zookeeper-0.log": log, "zookeeper-1.log": script };
  expect(await kindsOf(files)).toEqual(["reconfig-refused"]);
});

test("a missing password for the server's own SASL login is reported only as a failed start", async () => {
  const log = logOf(
    1,
    [0, "No password found for user: null"],
    [
      0.1,
      "Unexpected exception, exiting abnormally",
      "java.io.IOException: Could not configure server because SASL configuration did not allow the  ZooKeeper server to authenticate itself properly: javax.security.auth.login.LoginException: No password provided",
    ],
  );
  expect(await kindsOf({ "zk.log": log })).toEqual(["aborted"]);
});

test("the same mistake in every zoo.cfg is one finding, even with different paths", async () => {
  const file = (id: number) => cfg([1, 2, 3]).replace("/data", `C:\\tools\\zk${id}`);
  const files = { "a/zoo.cfg": file(1), "b/zoo.cfg": file(2), "c/zoo.cfg": file(3) };
  const log = logOf(2, [
    0,
    "Unexpected exception, exiting abnormally",
    "java.lang.IllegalArgumentException: C:\toolszk2\\myid file is missing",
  ]);
  expect(await kindsOf(files)).toEqual(["misread-value"]);
  expect(await kindsOf({ ...files, "b/zk.log": log })).toEqual(["misread-value"]);
});

test("a duplicate server line explains the id that is not in the list", async () => {
  const twice = cfg([1, 2, 3]).replace("server.3", "server.2");
  const log = logOf(3, [
    0,
    "Unexpected exception, exiting abnormally",
    "java.lang.RuntimeException: My id 3 not in the peer list",
  ]);
  expect(await kindsOf({ "zoo.cfg": twice, "zk3.log": log })).toEqual(["id-twice"]);
});

test("a space after a port in a server line is reported, unless the version accepts it", async () => {
  const blank = cfg([1, 2, 3]).replace("server.2=zk2:2888:3888", "server.2=zk2:2888:3888 ");
  expect(await kindsOf({ "zoo.cfg": blank })).toEqual(["misread-value"]);
  expect(await kindsOf({ "zoo.cfg": blank.replace("/data", "/opt/zookeeper-3.4.14/data") })).toEqual([]);
  expect(await kindsOf({ "zoo.cfg": cfg([1, 2, 3]).replace("clientPort=2181", "clientPort=2181 ") })).toEqual([]);
});

slowTest("a server id that is taken from the pod name is reported as not a number", async () => {
  const set = (path: string) => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: coord }
spec:
  serviceName: coord
  replicas: 3
  selector: { matchLabels: { app: coord } }
  template:
    metadata: { labels: { app: coord } }
    spec:
      containers:
        - name: zk
          image: zookeeper:3.9
          env:
            - name: ZOO_MY_ID
              valueFrom: { fieldRef: { fieldPath: "${path}" } }
`;
  expect(await kindsOf({ "set.yaml": set("metadata.name") })).toContain("myid-not-number");
  const label = set("metadata.labels['apps.kubernetes.io/pod-index']");
  expect(await kindsOf({ "set.yaml": label })).toEqual(["no-server-list"]);
});

test("an epoch mismatch in both the files and the log is one finding", async () => {
  const log = logOf(
    1,
    [
      0,
      "Unable to load database on disk",
      "java.io.IOException: The accepted epoch, 3 is less than the current epoch, 5",
    ],
    [0.1, "Unexpected exception, exiting abnormally", "java.lang.RuntimeException: Unable to run quorum server "],
  );
  const files = { "version-2/currentEpoch": "5", "version-2/acceptedEpoch": "3" };
  expect(await kindsOf({ ...files, "zk1.log": log })).toEqual(["database"]);
});

test("the pods of a Deployment are reported only for their duplicate id", async () => {
  const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: { name: coord }
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: main
          image: zookeeper:3.8
          env:
            - { name: ZOO_MY_ID, value: "1" }
            - name: ZOO_SERVERS
              value: server.1=coord:2888:3888;2181 server.2=coord:2888:3888;2181 server.3=coord:2888:3888;2181
`;
  expect(await kindsOf({ "coord.yaml": deployment })).toEqual(["duplicate-sid"]);
});

/**
 * Builds the zoo.cfg and myid files of three hosts. Each argument has the ids in a host's server lines, and its myid.
 */
function buildHostFiles(...lists: readonly (readonly [ids: readonly number[], own: number])[]): Record<string, string> {
  const all = lists.flatMap(([ids, own], at) => {
    const lines = ids.map((id, host) => `server.${id}=host${"abc"[host]}:2888:3888`);
    return [
      [`${"abc"[at]}/zoo.cfg`, cfg([], ...lines)],
      [`${"abc"[at]}/myid`, `${own}\n`],
    ];
  });
  return Object.fromEntries(all) as Record<string, string>;
}

slowTest("duplicate ids in the server lines explain the duplicate myid files", async () => {
  expect(await kindsOf(buildHostFiles([[1, 1, 1], 1], [[1, 1, 1], 1], [[1, 1, 1], 1]))).toEqual(["id-twice"]);
  expect(await kindsOf(buildHostFiles([[1, 2, 2], 1], [[1, 2, 2], 2], [[1, 2, 2], 2]))).toEqual(["id-twice"]);
  // Here the server lines are right, and only the myid files are wrong.
  expect(await kindsOf(buildHostFiles([[1, 2, 3], 1], [[1, 2, 3], 2], [[1, 2, 3], 2]))).toEqual(["duplicate-sid"]);
});

slowTest("a server with a different id in one file is one finding", async () => {
  const moved = buildHostFiles([[1, 2, 3], 1], [[1, 2, 3], 2], [[1, 2, 4], 4]);
  expect(await kindsOf(moved)).toEqual(["members-differ"]);
  expect(await diagnosisOf(moved)).toMatch(
    /^Host hostc is listed as server\.4 in c\/zoo\.cfg, but as server\.3 in the other files\./,
  );
  // The third zoo.cfg numbers the servers from 0.
  expect(await kindsOf(buildHostFiles([[1, 2, 3], 1], [[1, 2, 3], 2], [[0, 1, 2], 2]))).toEqual(["members-differ"]);
  // The third zoo.cfg has no server line for that host's own id.
  const log = logOf(3, [0, "Invalid configuration", "java.lang.RuntimeException: My id 3 not in the peer list"]);
  const lost = { ...buildHostFiles([[1, 2, 3], 1], [[1, 2, 3], 2], [[1, 2, 4], 3]), "c/zk.log": log };
  expect(await kindsOf(lost)).toEqual(["members-differ"]);
});

slowTest("different ports in one configuration explain two leaders", async () => {
  const leads = (sid: number, sids: string) =>
    logOf(sid, [0, "LOOKING"], [1, "LEADING"], [1.2, `Have quorum of supporters, sids: [[${sids}]]; starting up`]);
  const own = (id: number) => [`h${id}/zoo.cfg`, cfg([1, 2, 3])] as const;
  const ids = [1, 2, 3].map((id) => [`h${id}/myid`, `${id}\n`] as const);
  const files = {
    ...Object.fromEntries([...ids, ...[1, 2, 3].map(own)]),
    "h3/zoo.cfg": cfg([1, 2, 3]).replaceAll(":2888:3888", ":2889:3889"),
    "h2/zk.log": leads(2, "1, 2"),
    "h3/zk.log": leads(3, "1, 3"),
  };
  expect(await kindsOf(files)).toEqual(["two-leaders"]);
  const output = await diagnosisOf(files);
  expect(output).toContain("The reason is that the ports in the server lines of h3/zoo.cfg differ");
  // The followers of S3 have its writes too, so new folders for S3 alone would leave different znodes.
  expect(output).toMatch(/Fix: Stop the clients now\..* On every server, move the version-2 folders/);
  expect(output).not.toContain("empty dataDir");
  expect(output).toContain("identical on all servers, including the ports. Do not start any server yet.");
  // With only two configurations that disagree, the program cannot know which one is right.
  const even = { "h2/zoo.cfg": files["h2/zoo.cfg"] ?? "", "h3/zoo.cfg": files["h3/zoo.cfg"] };
  const logs = { "h2/zk.log": files["h2/zk.log"], "h3/zk.log": files["h3/zk.log"] };
  expect(await diagnosisOf({ ...even, ...logs })).toContain("Choose the server whose data you want to keep");
});

test("a deleted data folder in /tmp explains the missing myid file in the next log", async () => {
  const gone = "java.io.FileNotFoundException: /tmp/zk/version-2/log.9 (No such file or directory)";
  const restarted = (folder: string) =>
    logOf(7, [
      70,
      "Invalid config, exiting abnormally",
      `Caused by: java.lang.IllegalArgumentException: ${folder}/myid file is missing`,
    ]).replace("[myid:7]", "[myid:]");
  const ended = logOf(2, [0, "LOOKING"], [1, "FOLLOWING"], [60, "Severe unrecoverable error, exiting", gone]);
  expect(await kindsOf({ "before.log": ended, "after.log": restarted("/tmp/zk") })).toEqual(["disk-failed"]);
  expect(await kindsOf({ "before.log": ended, "after.log": restarted("/srv/zk") })).toContain("myid-missing");
});

test("a pending StatefulSet pod explains why the names of later pods do not resolve", async () => {
  const pending = (pod: string) => `$ kubectl describe pod ${pod}
Name:    ${pod}
Events:
  Warning  FailedScheduling  4m  default-scheduler  0/1 nodes are available: 1 node(s) didn't match pod anti-affinity rules
`;
  const unknown = (seconds: number, id: number): LogEntry => [
    seconds,
    `Cannot open channel to ${id} at election address zk-${id - 1}.zk-hs:3888`,
    `java.net.UnknownHostException: zk-${id - 1}.zk-hs`,
  ];
  const calls = [1, 9, 18, 27].flatMap((at) => [unknown(at, 2), unknown(at, 3)]);
  const log = logOf(1, [0, "LOOKING"], ...calls);
  expect(await kindsOf({ "pod.txt": pending("zk-1"), "zk1.log": log })).toEqual(["killed"]);
  expect(await kindsOf({ "pod.txt": pending("zk-2"), "zk1.log": log })).toContain("unresolved");
});

slowTest("a refusal at the address that the server listens on points to a proxy in front of it", async () => {
  const bound = (id: number): LogEntry => [0, `My election bind port: zoo${id}/10.0.3.${id}:3888`];
  const call = (at: number, id: number): LogEntry => [
    at,
    `Cannot open channel to ${id} at election address zoo${id}/10.0.3.${id}:3888`,
    "java.net.ConnectException: Connection refused",
  ];
  const log = (id: number, ...others: number[]) =>
    logOf(id, bound(id), [0.1, "LOOKING"], ...[1, 9, 20].flatMap((at) => others.map((other) => call(at, other))));
  const files = { "zk1.log": log(1, 2, 3), "zk2.log": log(2, 1, 3), "zk3.log": log(3, 1, 2) };
  const output = await diagnosisOf(files);
  expect(output).toContain("My election bind port: zoo2/10.0.3.2:3888");
  expect(output).toContain("In Docker Swarm, the cause is the virtual IP address of the service");
  const open = Object.entries(files).map(([file, text]) => [file, text.replace(/zoo\d\/10\S*$/m, "0.0.0.0:3888")]);
  expect(await diagnosisOf(Object.fromEntries(open))).not.toContain("Swarm");
});

test("other pods are not counted as ZooKeeper servers, and each pod is reported once", async () => {
  const list = `NAME                READY   STATUS             RESTARTS   AGE
pinot-server-0      0/1     CrashLoopBackOff   6          31m
pinot-zookeeper-0   0/1     ImagePullBackOff   0          6m2s
pinot-zookeeper-1   1/1     Running            0          31m
pinot-zookeeper-2   0/1     ImagePullBackOff   0          34m
`;
  const described = `Name:    pinot-zookeeper-0
Events:
  Warning  Failed  2m  kubelet  Failed to pull image "zookeeper:3.8.4x": not found
`;
  const output = await diagnosisOf({ "pods.txt": list, "describe.txt": described });
  expect(output).toMatch(
    /^Servers pinot-zookeeper-0 and pinot-zookeeper-2 were never started: their image cannot be pulled\./,
  );
  expect(output).toContain("1 problem found");
});

test("an IPv6 greeting error explains the broken connections", async () => {
  const broken = "org.apache.zookeeper.server.quorum.QuorumCnxManager$InitialMessage$InitialMessageException: ";
  const turned = [1, 2, 3].map((at): LogEntry => [at, `${broken}Badly formed address: fd15:0:0:0:0:0:0:2:3888`]);
  const lost = [1, 2, 3].map((at): LogEntry => [at, "Connection broken for id 1, my id = 2", "java.io.EOFException"]);
  const files = {
    "zk1.log": logOf(1, [0, "LOOKING"], ...turned, [20, "Notification time out: 12800"]),
    "zk2.log": logOf(2, [0, "LOOKING"], ...lost, [20, "Notification time out: 12800"]),
  };
  expect(await kindsOf(files)).toEqual(["bad-greeting"]);
});

test("a refused monitoring command is only a note if the ensemble is serving", async () => {
  const quorum = "Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x100000000";
  const files = {
    "zk1.log": logOf(1, [0, "LOOKING"], [1, "LEADING"], [1.2, quorum]),
    "zk2.log": logOf(2, [0, "LOOKING"], [1, "FOLLOWING"]),
    "telegraf.txt": 'unexpected line in mntr response: "mntr is not executed because it is not in the whitelist."\n',
  };
  const { code, out } = await run(["diagnose", ...Object.keys(files)], { files });
  expect(code).toBe(0);
  expect(out).toContain("refuse the four-letter word mntr");
});

slowTest("a pending volume claim is reported as a pod that never started", async () => {
  const claims = `$ kubectl get pvc
NAME        STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
data-zk-0   Bound     pvc-1    10Gi       RWO            gp2            41m
data-zk-1   Pending                                      gp3            41m
`;
  expect(await diagnosisOf({ "pvc.txt": claims })).toMatch(/^Server (?:S2|zk-1) was never started/);
  const { code } = await run(["diagnose", "pvc.txt"], { files: { "pvc.txt": claims.replace("Pending", "Bound  ") } });
  expect(code).toBe(2);
});

slowTest("several ids that are not in the list are one finding", async () => {
  const ends = (id: number) =>
    logOf(
      10 * id,
      [0, `Server environment:host.name=zk${id}`],
      [
        1,
        "Unexpected exception, exiting abnormally",
        `java.lang.RuntimeException: My id ${10 * id} not in the peer list`,
      ],
    );
  const files = { "zoo.cfg": cfg([1, 2, 3]), "a.log": ends(1), "b.log": ends(2), "c.log": ends(3) };
  expect(await kindsOf(files)).toEqual(["not-in-list"]);
  expect(await diagnosisOf(files)).toContain("S10, S20 and S30 are not in the server list");
});

sampleEach([
  ["zk3/10.0.0.3:3888", true],
  ["/0.0.0.0:3888", true],
  ["ListenerHandler-zk3/10.0.0.3:3888", true],
  ["LearnerHandler-/10.0.0.2:45250", false],
])("the death of thread %s explains missing callbacks: %s", async (thread, isCause) => {
  const died: LogEntry = [0, `Thread Thread[${thread},5,main] died`, "java.lang.NegativeArraySizeException"];
  const dropped = [100, 110, 130, 170].map(
    (at): LogEntry => [at, "Have smaller server identifier, so dropping the connection: (3, 1)"],
  );
  const files = {
    "zoo.cfg": cfg([1, 2, 3]),
    "zk1.log": logOf(1, [99, "LOOKING"], notificationEntry(99.5, 2, "FOLLOWING", 3), ...dropped),
    "zk3.log": logOf(3, [0, "LEADING"], died, [180, "Follower sid: 2 : info : zk2:2888:3888:participant"]),
  };
  expect(await kindsOf(files)).toEqual(isCause ? ["ended"] : ["ended", "wildcard-address"]);
});

test("a connection that the leader closes after initLimit is not blamed on a proxy", async () => {
  const tries = [0, 45, 90];
  const follower = tries.flatMap((at): LogEntry[] => [
    [at, "LOOKING"],
    notificationEntry(at + 0.1, 3, "LEADING"),
    [at + 0.2, "FOLLOWING"],
    [at + 0.3, "Peer state changed: following - synchronization - snap"],
    [at + 40, "Exception when following the leader", "java.io.EOFException"],
  ]);
  const leader = tries.flatMap((at): LogEntry[] => [
    [at + 0.3, "Follower sid: 1 : info : zk1:2888:3888:participant"],
    [at + 20, "Unexpected exception in LearnerHandler: ", "java.net.SocketTimeoutException: Read timed out"],
  ]);
  const named = logOf(3, [0, "LEADING"], ...leader).replaceAll("[main:", "[LearnerHandler-/10.0.0.1:39638:");
  const output = await diagnosisOf({ "zk1.log": logOf(1, ...follower), "zk3.log": named });
  expect(output).toMatch(
    /\n Leader S3 dropped S1: synchronization did not finish within the initLimit timeout.* Error \[follower-silent\], /,
  );
  expect(output).not.toContain("proxy");
});

test("a line is quoted only once if a file and several logs show the same problem", async () => {
  const fails = (at: number) =>
    logOf(2, [
      at,
      "Unable to load database on disk",
      "java.io.IOException: The current epoch, b, is older than the last zxid, 51539608305",
    ]);
  const data = { "data/version-2/currentEpoch": "11", "data/version-2/snapshot.c000002f1": "" };
  const output = await diagnosisOf({ "6.log": fails(0), "7.log": fails(100), "8.log": fails(300), ...data });
  expect(output.match(/currentEpoch:1/g)).toHaveLength(1);
  expect(output).toMatch(/\d\.log:1 +Unable to load database/);
});

test("each out-of-memory episode of the same process is counted", async () => {
  const died = (at: number): LogEntry => [
    at,
    "Thread Thread[CommitProcWorkThread-1,5,main] died",
    "java.lang.OutOfMemoryError: Java heap space",
  ];
  const files = {
    "zk3.log": logOf(3, [0, "LEADING"], died(60), died(60.5), [61, "LOOKING"], [62, "LEADING"], died(400)),
  };
  expect(await diagnosisOf(files)).toMatch(/ran out of memory 2 times.* from 10:01:00 to 10:06:40/);
});

test("a read-only disk is not reported as a permission problem at the next start", async () => {
  const log = logOf(
    3,
    [
      0,
      "Severe unrecoverable error, exiting",
      "java.io.FileNotFoundException: /data/version-2/snapshot.7 (Read-only file system)",
    ],
    [0.1, "Exiting JVM with code 10"],
    [
      11,
      "Unable to access datadir, exiting abnormally",
      "org.apache.zookeeper.server.persistence.FileTxnSnapLog$DatadirException: Cannot write to data directory /data/version-2",
    ],
    [11.1, "Exiting JVM with code 3"],
  );
  const output = await diagnosisOf({ "zk3.log": log });
  expect(output).toContain("its disk is read-only");
  expect(output).not.toContain("chown");
});

test("an invalid configuration explains why its server refuses connections", async () => {
  const wrong = cfg([1, 2, 3]).replace("zk3:2888:3888", "zk3:2888:3888 # this one");
  const calls = logOf(
    1,
    [0, "LOOKING"],
    notificationEntry(0.1, 2),
    refusedEntry(0.2, 3),
    [0.4, "FOLLOWING"],
    refusedEntry(30, 3),
  );
  expect(await kindsOf({ "zk1.log": calls, "zk3/zoo.cfg": wrong, "zk3/myid": "3" })).toEqual(["misread-value"]);
});

test("a single container with id 1 is not assumed to be part of an ensemble", async () => {
  const log = logOf(1, [0, "Either no config or no quorum defined in config, running in standalone mode"]);
  const compose = (id: number) =>
    `services:\n  zookeeper:\n    image: zookeeper:3.9.3\n    environment:\n      ZOO_MY_ID: ${id}\n`;
  expect(await kindsOf({ "zk.log": log, "docker-compose.yml": compose(1) })).toEqual([]);
  expect(await kindsOf({ "zk.log": log, "docker-compose.yml": compose(2) })).toEqual(["stand-alone"]);
});

test("a log named *.txt is read even if its folder has a configuration", async () => {
  const files = {
    "given/zoo.cfg": cfg([1, 2, 3]),
    "given/first.txt": logOf(
      1,
      [0, "LOOKING"],
      timedOutEntry(5, 2),
      timedOutEntry(5, 3),
      timedOutEntry(60, 2),
      timedOutEntry(60, 3),
    ),
  };
  const { code, out } = await run(["diagnose", "given"], { files, directories: ["given"] });
  expect([code, out]).toEqual([1, expect.stringContaining("first.txt:")]);
});

test("the configurations of two ensembles on the same hosts are distinguished by their ports", async () => {
  const logs = (name: string, port: number) =>
    [1, 2].map((sid) => {
      const start: LogEntry[] = [
        [sid + port / 1e4, `Starting quorum peer, myid=${sid}`],
        [4, `My election bind port: zk${sid}/10.0.0.${sid}:${port}`],
      ];
      return [
        `${name}-${sid}.log`,
        logOf(sid, ...start, [5 + port / 1e4, "LOOKING"], notificationEntry(7 + port / 1e4, 3 - sid), [
          9,
          sid === 1 ? "FOLLOWING" : "LEADING",
        ]),
      ];
    });
  const other = cfg([1, 2, 3]).replaceAll("888", "999");
  const files = Object.fromEntries([
    ...logs("hbase", 3888),
    ...logs("kafka", 3999),
    ["zoo.cfg", cfg([1, 2, 3])],
    ["zookeeper.properties", other],
  ]);
  const output = await diagnosisOf(files);
  expect(output).toContain("2 ensembles");
  expect(output).not.toContain("different ports");
  expect(output).not.toContain("ports in the server lines");
});
