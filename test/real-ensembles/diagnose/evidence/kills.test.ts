import { expect, test } from "vitest";
import { readManualKills } from "../../../../src/real-ensembles/diagnose/evidence/processes/process-lists.ts";
import { readSystemKills } from "../../../../src/real-ensembles/diagnose/evidence/processes/system-kills.ts";
import { logLine, on, paste } from "./paste.ts";

const crashing = (pod: string, restarts = 7) => `${pod} 0/1 CrashLoopBackOff ${restarts} 1h`;
const running = (pod: string) => `${pod} 1/1 Running 0 1h`;
const described = (code: number, restarts: number) => [
  "Name: zk-1",
  "  Name: data",
  `  Exit Code: ${code}`,
  "  Ready: False",
  `  Restart Count: ${restarts}`,
];
const failedUnit = "   Active: failed (Result: exit-code)";
const started = "systemd[1]: Started ZooKeeper";
const hash = "5d9c7b6f4d-x2k8p";

test.each<[string, string[], object[]]>([
  [
    "a pod list",
    [running("zk-0"), crashing("zk-1"), crashing("kafka-0"), crashing("pinot-server-0")],
    [{ by: "itself", sid: 2, restarts: 7, code: null, pod: { ensemble: { ready: 1, of: 2 } } }],
  ],
  ["a list without ZooKeeper's name", [crashing("server-0")], [{ sid: 1, pod: { ensemble: null } }]],
  [
    "a filtered list",
    ["$ kubectl get pods -n qa | grep Crash", crashing("zk-0"), crashing("zk-1")],
    [{ pod: { namespace: "qa", ensemble: null } }, { sid: 2 }],
  ],
  [
    "two namespaces",
    [crashing("qa zk-0"), running("qa zk-1"), crashing("dev zk-0", 6)],
    [{ restarts: 7, pod: { ensemble: { namespace: "qa", of: 2 } } }, { restarts: 6 }],
  ],
  ["a longer pod name", [crashing("zk-prod-1"), crashing("zk-exporter-1")], [{ sid: 2 }]],
  ["Deployments from 0", [running(`zk-0-${hash}`), crashing(`zk-1-${hash}`)], [{ sid: 2 }]],
  ["Deployments from 1", [running("zoo-0"), crashing(`zk-1-${hash}`)], [{ sid: 1 }]],
  [
    "Deployments without an id",
    [crashing(`zookeeper-${hash}`), crashing(`zoo-web-${hash}`)],
    [{ sid: undefined, name: `zookeeper-${hash}` }],
  ],
  ["a replaced pod", [crashing("zk-0"), running("zk-0")], []],
  ["the lists of two commands", [crashing("zk-0"), "$ kubectl get pods", running("zk-0")], [{ sid: 1 }]],
  ["a volume claim", ["data-zk-1 Pending"], [{ by: "pending", name: "zk-1" }]],
  [
    "a pod that often restarts",
    [running("zk-0"), running("zk-1"), ...described(14, 5)],
    [{ sid: 2, code: 14, restarts: 5, evidence: { line: 5 }, pod: { name: "zk-1" } }],
  ],
  ["a pod that rarely restarts", described(137, 4), []],
  [
    "an indented description that is cut off",
    ["  Name: zk-1", "  Exit Code: 137"],
    [{ by: "signal", sid: 2, restarts: null }],
  ],
  ["another pod's description", ["Name: kafka", "Reason: OOMKilled"], []],
  ["a pod in a command", ["$ kubectl describe pod zk-2", "Reason: OOMKilled"], [{ by: "memory", sid: 3 }]],
  [
    "a host's kernel",
    [on("zk1", "dmesg"), "Out of memory: Killed process 7 (java)"],
    [{ by: "memory", name: undefined }],
  ],
  [
    "several reasons",
    [crashing("zk-0"), "pod/zk-0 OOMKilled", "pod/zk-0 OOMKilled", "pod/zk-0 Liveness probe failed"],
    [{ by: "memory", restarts: 7, evidence: { line: 2 } }],
  ],
  ["Compose", ["zoo1 | no myid", "zoo2 | fine", "zoo1 exited with code 2"], [{ sid: 1, code: 2, said: { line: 1 } }]],
  [
    "container lists",
    [
      "abc img Exited (137) 2 hours ago zoo1",
      "zoo2 img Restarting (1) 5 seconds ago",
      "zoo3 /run.sh Exit 127",
      "abc nginx Exited (1) 2 hours ago web",
    ],
    [
      { by: "signal", sid: 1 },
      { by: "itself", sid: 2 },
      { by: "uncalled", sid: 3 },
    ],
  ],
  ["a container with a random name", ["abc zookeeper Exited (1) 2 hours ago sad_cat"], [{ name: undefined }]],
  [
    "docker inspect",
    ['"OOMKilled": true,', '"Name": "/zoo2",', '"ExitCode": 137,', '"Name": "/web",'],
    [{ by: "memory", sid: 2 }],
  ],
  ["docker inspect with a format", ["$ docker inspect -f x zoo3", '"ExitCode": 137'], [{ sid: 3 }]],
  [
    "emulation and a crash",
    [
      "WARNING: The requested image's platform (linux/amd64) does not match the detected host platform",
      "qemu: uncaught target signal 11",
    ],
    [{ by: "emulated" }, { by: "crashed" }],
  ],
  [
    "systemd units",
    ["● nginx.service - Web", failedUnit, "  ● zk.service - Server", failedUnit, started],
    [{ unit: "zk", evidence: { line: 4 } }],
  ],
  ["a stop", [started, "systemd[1]: Stopped ZooKeeper", "text"], [{ by: "stopped", unit: "zookeeper" }]],
  ["a stop and a start", ["systemd[1]: Stopped ZooKeeper", started], []],
  ["a server's own log line", [`${logLine} OOMKilled`], []],
])("each server gets the system's best reason for its exit: %s", (_, lines, kills) => {
  expect(readSystemKills(paste(...lines))).toMatchObject(kills);
});

const jps = ["$ jps", "41 Kafka", "42 QuorumPeerMain"];
const killByPort = (port: number) => `$ kill $(lsof -t -i:${port})`;
const noResponse = "Error contacting service";

test.each<[string, string[], object]>([
  ["its process id", [...jps, "$ lsof -i:9092", "java 41", on("zk2", "kill -9 42")], { sid: 2, pid: "42", port: null }],
  ["an id from a port lookup", ["$ lsof -i:8080", "java 42", ...jps, "$ kill 42"], { pid: "42", port: 8080 }],
  [
    "a port that it holds",
    [...jps, "$ lsof -i:7000", "java 42", "$ lsof -i:9092", killByPort(7000)],
    { pid: "42", port: 7000 },
  ],
  ["its default port", [...jps, killByPort(8080)], { pid: null, port: 8080 }],
  ["its name", ["$ pkill -f zookeeper"], { sid: undefined, pid: null, port: null }],
  ["the name java", [...jps, "$ killall java"], { pid: null }],
])("a user has killed a server by %s, if it then stays down", (_, lines, kill) => {
  expect(readManualKills(paste(...lines, "$ zkServer.sh status", noResponse))).toMatchObject([kill]);
  for (const below of [["$ ls"], [noResponse, "Mode: follower"], [on("zk3", "zkServer.sh status"), noResponse]])
    expect(readManualKills(paste(...lines, ...below))).toEqual([]);
});

test.each([
  ["another process", [...jps, "$ kill 41"]],
  ["a thread dump", [...jps, "$ kill -3 42"]],
  ["another port", [...jps, killByPort(9092)]],
  ["a port that another process holds", [...jps, "$ lsof -i:8080", "java 41", killByPort(8080)]],
  ["a host without a started server", ["$ killall java"]],
])("a kill is not blamed for %s", (_, lines) => {
  expect(readManualKills(paste(...lines, noResponse))).toEqual([]);
});
