/** Tests servers that were ended from outside. Their own logs do not show the reason. */
import { expect, test } from "vitest";
import type { Finding } from "../../../../../src/real-ensembles/diagnose/model/finding.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import { cfg, logOf, refusedEntry } from "../../support/log-builder.ts";

async function summariseFindings(text: string): Promise<string[]> {
  const { out } = await run(["diagnose", "all.txt", "--json"], { files: { "all.txt": text } });
  const { findings } = JSON.parse(out) as { findings: (Finding & { explained?: true })[] };
  return findings
    .filter(({ explained }) => !explained)
    .map((one) =>
      one.kind === "killed" ? `${one.by} [${one.sids}] ${one.restarts} :${one.evidence[0]?.line}` : one.kind,
    );
}

const describePodOutput = (reason: string, event: string) =>
  `Name:         zk-1\nContainers:\n    Last State:     Terminated\n      Reason:       ${reason}\n      Exit Code:    137\n    Restart Count:  12\nEvents:\n  Warning  Unhealthy  2m (x90 over 3h)  kubelet  ${event}\n`;

sampleEach([
  ["kubectl describe", describePodOutput("OOMKilled", "Liveness probe failed: "), "memory [2] 12 :4"],
  [
    "a failed liveness probe",
    describePodOutput("Error", "Liveness probe failed: command timed out"),
    "probe [2] 12 :8",
  ],
  ["repeated exits on SIGTERM", describePodOutput("Error", "").replace("137", "143"), "probe [2] 12 :5"],
  [
    "an exit with code 1",
    describePodOutput("Error", "Back-off restarting failed container").replace("137", "1"),
    "itself [2] 12 :5",
  ],
  [
    "kubectl get pods",
    "NAME   READY   STATUS      RESTARTS      AGE\nzk-0   0/1     OOMKilled   5 (2m ago)    1d\n",
    "memory [1] 5 :2",
  ],
  ["Kubernetes events", "2m  Warning  Unhealthy  pod/zk-2  Liveness probe failed: timeout\n", "probe [3] null :1"],
  ["docker compose", "zoo3 exited with code 137\n", "signal [3] null :1"],
  [
    "a pending pod",
    "NAME   READY   STATUS    RESTARTS   AGE\nzk-1   0/1     Pending   0          9m\nkafka-0   0/1   Pending   0   9m\n",
    "pending [2] null :2",
  ],
  [
    "a pod that keeps restarting",
    "NAME   READY   STATUS    RESTARTS   AGE\nzk-0   1/1     Running   7    9d\nzk-1   0/1     Running   322   19h\n",
    "itself [2] 322 :3",
  ],
  [
    "a pod in which one of two containers crashes",
    "NAME   READY   STATUS             RESTARTS   AGE\nzk-0   2/2     Running            62         3h\nzk-1   1/2     CrashLoopBackOff   61         3h\n",
    "itself [2] 61 :3",
  ],
  ["supervisord", "INFO exited: zookeeper (exit status 1; not expected)\n", "itself [] null :1"],
  ["docker ps", "1a4d  zookeeper:3.8  2 minutes ago  Restarting (1) 9 seconds ago   zoo2\n", "itself [2] null :1"],
  ["the kernel's OOM killer", "[ 99.1] Out of memory: Killed process 4711 (java) total-vm:9kB\n", "memory [] null :1"],
  [
    "systemd",
    "Nov 22 10:00:00 zk1 systemd[1]: zookeeper.service: Main process exited, code=killed, status=9/KILL\n",
    "signal [] null :1",
  ],
])("the reason why a server is down is detected: %s", async (_, text, expected) => {
  expect(await summariseFindings(text)).toEqual([expected]);
});

sampleEach([
  ["zoo1 exited with code 139", "crashed [1] null :1"],
  ["zk-0   0/1   CrashLoopBackOff   4   9m\nName: zk-0\n      Exit Code:    134", "crashed [1] 4 :3"],
  ["zookeeper.service: Main process exited, code=dumped, status=11/SEGV", "crashed [] null :1"],
  ["zoo1 exited with code 127", "uncalled [1] null :1"],
  ["1a4d  zookeeper:3.8  2 minutes ago  Restarting (126) 9 seconds ago   zoo2", "uncalled [2] null :1"],
  ["zoo1 exited with code 143", "stopped [1] null :1"],
  ["zoo1 exited with code 1", "itself [1] null :1"],
])("a container's exit code gives the reason: %s", async (text, expected) => {
  expect(await summariseFindings(`${text}\n`)).toEqual([expected]);
});

test("ZooKeeper's own exit codes and a container's last message are reported", async () => {
  const { out } = await run(["diagnose", "a.txt"], {
    files: { "a.txt": "zoo1  | no secret is there\nzoo1  | \tat a.B.c(B.java:1)\nzoo1 exited with code 3\n" },
  });
  expect(out.replace(/\s+/g, " ")).toContain("exit code 3 means that dataDir cannot be used");
  expect(out).toContain("no secret is there");
  expect(out).not.toContain("B.java");
});

test("an image for another CPU explains a crash", async () => {
  const warning = (name: string) =>
    `${name}The requested image's platform (linux/amd64) does not match the detected host platform (linux/arm64/v8)\n`;
  expect(await summariseFindings(`${warning("zoo1 ")}zoo1 exited with code 139\n`)).toEqual(["emulated [1] null :1"]);
  expect(await summariseFindings(`${warning("kafka ")}zoo1 exited with code 139\n`)).toEqual(["crashed [1] null :2"]);
  const { code, out } = await run(["diagnose", "a.txt"], { files: { "a.txt": warning("WARNING: ") } });
  expect([code, out.includes("under emulation")]).toEqual([4, true]);
});

test("an image for another CPU does not explain a kill for lack of memory", async () => {
  const warning =
    "zoo1 The requested image's platform (linux/amd64) does not match the detected host platform (linux/arm64/v8)\n";
  expect(await summariseFindings(`${describePodOutput("OOMKilled", "")}${warning}`)).toContain("memory [2] 12 :4");
});

test("an exit long ago is not reported", async () => {
  const log = logOf(2, [0, "LOOKING"]);
  expect(await summariseFindings(`${describePodOutput("Error", "").replace("12", "1")}\n${log}`)).toEqual([]);
});

test("what killed a pod explains why it keeps restarting", async () => {
  const pods = "zk-0   1/1     Running   0   96m\nzk-1   0/1   CrashLoopBackOff   15   96m\n";
  const event = "Events:\n  Warning  Unhealthy  5m10s (x40 over 96m)  kubelet  Liveness probe failed:\n";
  expect(await summariseFindings(pods)).toEqual(["itself [2] 15 :2"]);
  expect(await summariseFindings(pods + event)).toEqual(["probe [2] null :4"]);
  // If several pods keep restarting, the event may belong to any of them.
  expect(await summariseFindings(pods.replace("1/1     Running   0", "0/1     Running   14") + event)).toEqual([
    "probe [] null :4",
    "itself [1,2] 15 :1",
  ]);
});

test("a kill that names no server belongs to the server whose log is in the same file", async () => {
  const log = logOf(2, [0, "Starting quorum peer, myid=2"], [1, "LOOKING"]);
  expect(await summariseFindings(`${log}Memory cgroup out of memory: Killed process 9 (java) total-vm:9kB\n`)).toEqual([
    "memory [2] null :3",
  ]);
});

test("a server's own log explains its exit if the log is given", async () => {
  const log = logOf(2, [
    0,
    "Invalid config, exiting abnormally",
    "Caused by: java.lang.IllegalArgumentException: /data/myid file is missing",
  ]);
  expect(await summariseFindings(`${log}zoo2 exited with code 2\n`)).toEqual(["myid-missing"]);
});

test("a killed server explains why others cannot reach it", async () => {
  const log = logOf(1, refusedEntry(0, 2), refusedEntry(30, 2));
  expect(await summariseFindings(`${describePodOutput("OOMKilled", "")}\n${log}`)).toEqual(["memory [2] 12 :4"]);
});

sampleEach([
  ["zk-0   0/1   ImagePullBackOff   0   14m", "image [1] null :1"],
  ["Error response from daemon: manifest for bitnami/zookeeper:3.8 not found: manifest unknown", "image [] null :1"],
  ["zk-2   0/1   CreateContainerConfigError   0   14m", "setup [3] null :1"],
  ["Name:   zk-1\n  Warning  FailedMount  2m  kubelet  Unable to attach or mount volumes", "volume [2] null :2"],
  [
    "Apr 02 09:13:01 zk2 systemd[1]: zookeeper.service: Main process exited, code=exited, status=1/FAILURE",
    "itself [] null :1",
  ],
])("a server that never ran or keeps exiting is reported: %s", async (text, expected) => {
  expect(await summariseFindings(`${text}\n`)).toEqual([expected]);
});

sampleEach([
  ["zk-1   0/1   Evicted   0   3h", "evicted [2] null :1"],
  ["zk-2   1/1   Unknown   0   5d", "node [3] null :1"],
  ["  Process: 1822 ExecStart=/opt/zk/bin/zkServer.sh start (code=exited, status=203/EXEC)", "unit [] null :1"],
  ["gave up: zookeeper entered FATAL state, too many start retries too quickly", "itself [] null :1"],
  ["   Active: failed (Result: exit-code) since Tue 2026-11-24 10:00:00 UTC", "itself [] null :1"],
])("a message from a cluster or a supervisor is reported: %s", async (text, expected) => {
  expect(await summariseFindings(`${text}\n`)).toEqual([expected]);
});

const stopped = "Jan 10 10:12:40 zk2 systemd[1]: Stopped Apache ZooKeeper.\n";

sampleEach([
  ["systemctl stop", stopped, ["stopped [2] null :1"]],
  ["systemctl restart", `${stopped}Jan 10 10:12:41 zk2 systemd[1]: Started Apache ZooKeeper.\n`, []],
  ["systemctl status", "● zookeeper.service - ZooKeeper\n   Active: inactive (dead)\n", ["stopped [2] null :2"]],
  [
    "systemctl status of another unit is ignored",
    `● kafka.service - Kafka\n   Active: inactive (dead)\n${stopped}`,
    ["stopped [2] null :3"],
  ],
  ["docker ps -a", "1a2b  zookeeper:3.8  2 days ago  Exited (143) 5 hours ago  zoo2\n", ["stopped [2] null :1"]],
])("a server that was stopped normally is down until it is started: %s", async (_, text, expected) => {
  expect(await summariseFindings(text + logOf(2, [0, "LOOKING"]))).toEqual(expected);
});

const addLineNumbers = (text: string) =>
  text
    .split("\n")
    .map((line, at) => `${String(at + 1).padStart(6)}\t${line}`)
    .join("\n");

sampleEach<[string, (text: string) => string | Uint8Array]>([
  ["quoted", (text) => text.replace(/^/gm, "> ")],
  ["indented", (text) => text.replace(/^(?=.)/gm, "    ")],
  ["with line numbers", addLineNumbers],
  ["in UTF-16 with Windows line endings", (text) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le")],
])("a kill is found in copied text: %s", async (_, copied) => {
  const text = "zoo1  | 2026-11-22 10:00:00,000 [myid:1] - INFO  [main:Some@1] - LOOKING\nzoo3 exited with code 137\n";
  const { out } = await run(["diagnose", "all.txt", "--json"], { files: { "all.txt": copied(text) } });
  expect(JSON.parse(out).findings).toContainEqual(expect.objectContaining({ kind: "killed", sids: [3] }));
});

const state = (end: string) => `"State": {\n  "Status": "exited",\n  ${end}\n},\n`;

sampleEach([
  ["docker inspect", `[{\n${state('"OOMKilled": true,')}"Name": "/zoo2",\n}]`, "memory [2] null :4"],
  [
    "docker inspect of two containers",
    `${state('"ExitCode": 0')}"Name": "/zoo1",\n${state('"ExitCode": 137')}"Name": "/zoo3",\n`,
    "signal [3] null :8",
  ],
  [
    "docker inspect with a format",
    `$ docker inspect --format '{{json .State}}' zoo3\n{"OOMKilled":true,"ExitCode":137}\n`,
    "memory [3] null :2",
  ],
  ["docker ps -a", "1a2b  zookeeper:3.8  2 hours ago  Exited (137) 5 minutes ago  app-zoo-2\n", "signal [2] null :1"],
  ["docker compose ps", "zoo2  zookeeper:3.8  zoo2  2 hours ago  Exited (1) 5 minutes ago\n", "itself [2] null :1"],
  ["kubectl get pods -A", "kafka   zk-1   0/1   OOMKilled   14 (2m ago)   3d\n", "memory [2] 14 :1"],
  [
    "indented output of kubectl describe",
    describePodOutput("OOMKilled", "").replace(/^/gm, "    "),
    "memory [2] 12 :4",
  ],
  [
    "a pod name with several words before its number",
    describePodOutput("OOMKilled", "").replace("zk-1", "zk-prod-1"),
    "memory [2] 12 :4",
  ],
  [
    "a pod without a number",
    describePodOutput("OOMKilled", "").replace("zk-1", "zk-7d9f8b6c5-x2k9z"),
    "memory [] 12 :4",
  ],
])("a container is matched to its server: %s", async (_, text, expected) => {
  expect(await summariseFindings(text)).toEqual([expected]);
});

test("other containers are not servers", async () => {
  const kafka = "1a2b  confluentinc/cp-kafka  2 hours ago  Exited (137) 5 minutes ago  kafka\n";
  expect(await summariseFindings(kafka + logOf(2, [0, "LOOKING"]))).toEqual([]);
});

test("a container that was killed weeks ago is not reported", async () => {
  const row = (ago: string) =>
    `5f1d7a2ec001   zookeeper:3.8   "/docker-entrypoint.…"   8 months ago   Exited (137) ${ago} ago   zk1\n`;
  expect(await summariseFindings(row("3 days"))).toEqual(["signal [1] null :1"]);
  const up = '9d4471bc7a52   zookeeper:3.8   "/docker-entrypoint.…"   2 hours ago   Up 2 hours   2181/tcp   zk2\n';
  expect(await summariseFindings(row("6 months") + up)).toEqual([]);
});

sampleEach([
  ["docker-compose ps", "zoo2   /docker-entrypoint.sh zkSe ...   Exit 1    \n", "itself [2] null :1"],
  ["docker-compose ps, killed", "zoo2   /docker-entrypoint.sh zkSe ...   Exit 137  \n", "signal [2] null :1"],
  [
    "docker compose ps -a",
    'zoo2   zookeeper:3.9   "/docker-entrypoint.…"   zoo2   2 minutes ago   Exited (1) 2 minutes ago   \n',
    "itself [2] null :1",
  ],
])("a row that starts with the container name is read: %s", async (_, row, expected) => {
  expect(await summariseFindings(row)).toEqual([expected]);
});

const pods = (...rows: string[]) => `NAME   READY   STATUS   RESTARTS   AGE\n${rows.join("\n")}\n`;

async function diagnosePodList(text: string): Promise<string> {
  const { out } = await run(["diagnose", "pods.txt"], { files: { "pods.txt": text } });
  return out.replace(/\s+/g, " ");
}

slowTest("a list with one Deployment per server shows what is left of the ensemble", async () => {
  const text = pods(
    "web-6d5f7c8b9d-x7k2p    1/1   Running            200   26h",
    "my-zk-1-8964b55b4-kf6hg 0/1   OOMKilled          177   26h",
    "my-zk-2-55f6744d9f-t9blr 1/1  Running            0     26h",
    "my-zk-3-7d4fd5fb-pv42c  0/1   ImagePullBackOff   0     26h",
  );
  expect(await summariseFindings(text)).toEqual(["memory [1] 177 :3", "image [3] null :5"]);
  expect(await diagnosePodList(text)).toContain(
    "1 of the 3 servers is ready, and a quorum needs 2. No client is served.",
  );
  // Pods that are numbered from 0 are also reported by name.
  expect(await diagnosePodList(text.replace("zk-3", "zk-0"))).toContain("Server my-zk-0 was never started");
});

test("ensembles in two namespaces are separated, and the commands name the pod", async () => {
  const rows = ["dev  zk-0  1/1  Running  0  9h", "dev  zk-1  1/1  Running  7  9h", "prod  zk-0  1/1  Running  0  9h"];
  const text = pods(...rows, "prod  zk-1  0/1  CrashLoopBackOff  97 (2m ago)  9h");
  expect(await diagnosePodList(text)).toMatch(
    /97 times.* 1 of the 2 servers in prod is ready, and a quorum needs both/,
  );
  expect(await diagnosePodList(text)).toContain("kubectl logs --previous zk-1 -n prod");
});

test("a list of only the failing pods does not give the size of the ensemble", async () => {
  const text = pods("zk-1  0/1  Error  9  9h", "zk-2  0/1  Error  9  9h");
  expect(await diagnosePodList(`$ kubectl get pods -n data\n${text}`)).toContain("of the 2 servers in data");
  expect(await diagnosePodList(`$ kubectl get pods -n data | grep -v Running\n${text}`)).not.toContain(
    "of the 2 servers",
  );
});

test("a container that has been in creation for hours is reported", async () => {
  expect(await summariseFindings(pods("zk-1  0/1  ContainerCreating  0  3h"))).toEqual(["setup [2] null :2"]);
  expect(await summariseFindings(pods("zk-0  1/1  Running  0  3h", "zk-1  0/1  ContainerCreating  0  40s"))).toEqual(
    [],
  );
});

test("servers that only the configurations name count towards the quorum", async () => {
  const files = {
    "pods.txt": pods("pzoo-0 1/1 Running 0 63d", "pzoo-1 0/1 Pending 0 22m", "pzoo-2 1/1 Running 0 63d"),
    "zoo.cfg": cfg([1, 2, 3, 4, 5]),
  };
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings } = JSON.parse(out) as { findings: Finding[] };
  expect(findings).toMatchObject([{ kind: "killed", by: "pending", sids: [2], ensemble: { ready: 2, of: 5 } }]);
});
