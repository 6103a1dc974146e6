/** Tests servers with several names: pods numbered from 0, and names that resolve differently on different hosts. */

import { expect, test } from "vitest";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../cli/fake-io.ts";
import { type LogEntry, logOf, notificationEntry } from "../support/log-builder.ts";

async function runDiagnose(files: Record<string, string>) {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings, service } = JSON.parse(out) as Diagnosis;
  return { code, service, found: findings.filter((one) => !("explained" in one) && one.severity !== "note") };
}

const failedConnectEntry = (seconds: number, tries: number): LogEntry => [
  seconds,
  `Unexpected exception, tries=${tries}, remaining init limit=9000, connecting to zk3/10.0.0.33:2888`,
  "java.net.NoRouteToHostException: No route to host (Host unreachable)",
];
const followerLog = logOf(
  1,
  ...([
    [0, "Starting quorum peer, myid=1"],
    [1, "LOOKING"],
    [1.1, "New election. My id = 1, proposed zxid=0x0"],
  ] as const),
  notificationEntry(1.2, 3),
  notificationEntry(1.25, 1, "LOOKING", 3),
  notificationEntry(1.3, 2, "LOOKING", 3),
  [1.5, "FOLLOWING"],
  [
    3.9,
    "Cannot open channel to 3 at election address zk3/10.0.0.33:3888",
    "java.net.NoRouteToHostException: No route to host",
  ],
  ...[4, 7, 10].map((at, tries) => failedConnectEntry(at, tries)),
);
const hostsFileOutput = (own: string) =>
  `[root@zk3 ~]# cat /etc/hosts\n127.0.0.1 localhost\n10.0.0.1 zk1\n${own} zk3\n`;

test("if a follower uses a wrong address for the leader, the finding has the right one", async () => {
  const cut = { kind: "cannot-follow", leader: 3, address: "zk3/10.0.0.33:2888" };
  const elsewhere = { name: "zk3", address: "10.0.0.3" };
  expect(await runDiagnose({ "zk1.log": followerLog })).toMatchObject({ code: 1, found: [cut] });
  expect(await runDiagnose({ "zk1.log": followerLog, "zk3.txt": hostsFileOutput("10.0.0.3") })).toMatchObject({
    found: [{ ...cut, elsewhere }],
  });
  const [same] = (await runDiagnose({ "zk1.log": followerLog, "zk3.txt": hostsFileOutput("10.0.0.33") })).found;
  expect(same).not.toHaveProperty("elsewhere");
});

const log = logOf(
  2,
  [0, "Starting quorum peer, myid=2"],
  [1, "LOOKING"],
  notificationEntry(1.2, 3, "LEADING"),
  [1.3, "FOLLOWING"],
  [1.5, "Getting a diff from the leader 0x100000005"],
  [1.6, "Learner received UPTODATE message"],
);
const mntrOutput = (pod: number, mode: string) => `# zk-${pod}\nzk_version\t3.6.2\nzk_server_state\t${mode}\n`;
const rows = [0, 1, 2].map((pod) => `zk-${pod}   1/1     Running   0          52s\n`).join("");
const pods = `$ kubectl get po\nNAME   READY   STATUS    RESTARTS   AGE\n${rows}`;

test("status output and a pod list take their server ids from a log", async () => {
  const all = [mntrOutput(0, "follower"), mntrOutput(1, "follower"), mntrOutput(2, "leader")].join("");
  const well = { code: 0, service: { leader: 3, following: [1, 2] }, found: [] };
  expect(await runDiagnose({ "status.txt": `${pods}${all}`, "zk-1.log": log })).toMatchObject(well);
  // Without pod 0, only the log shows how pod numbers map to server ids.
  const two = `${mntrOutput(1, "follower")}${mntrOutput(2, "leader")}`;
  expect(await runDiagnose({ "status.txt": two, "zk-1.log": log })).toMatchObject({ code: 0, service: { leader: 3 } });
});
