/** Tests problems that are already resolved when the logs end. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { slowTest } from "../../../support/tiers.ts";
import { logsFolder } from "../../logs/support/recordings.ts";
import { type LogEntry, logOf } from "../support/log-builder.ts";
import { diagnoseFolder, diagnoseTexts } from "../support/rule-tester.ts";

test("a failure to follow becomes a note about the past once the followers have joined the leader", async () => {
  const { findings } = await diagnoseFolder(join(logsFolder, "leader-port-blocked"));
  expect(findings).toMatchObject([{ kind: "cannot-follow", severity: "note", past: true }]);
});

test("a blocked quorum port is not blamed on 0.0.0.0 if no server list has that address", async () => {
  const { findings } = await diagnoseFolder(join(logsFolder, "leader-port-blocked"));
  expect(findings).toMatchObject([{ kind: "cannot-follow", cause: "unreachable", wildcard: false }]);
});

test("an unreachable server is missing, even if its own log ends with FOLLOWING", async () => {
  const { service } = await diagnoseFolder(join(logsFolder, "slow-snapshot"));
  expect(service).toMatchObject({ leader: 3, following: [1], missing: [2] });
});

test("a database finding names the leader to copy the data from", async () => {
  const { findings } = await diagnoseFolder(join(logsFolder, "accepted-epoch-behind"));
  expect(findings).toMatchObject([{ kind: "database", leader: 3 }]);
});

test("lost data is an error if the server that lost it becomes the leader", async () => {
  const logs = ["zookeeper-2.log", "zookeeper-3.log"].map((name) => [
    name,
    readFileSync(join(logsFolder, "wiped-majority", name), "utf8"),
  ]);
  const { findings } = await diagnoseTexts(Object.fromEntries(logs));
  expect(findings[0]).toMatchObject({ kind: "data-lost", severity: "error", sids: [2] });
});

slowTest("a problem is in the past if the input ends with the status of serving servers", async () => {
  const said = [0, 30, 60].flatMap((seconds): LogEntry[] =>
    [2, 3].map((to) => [
      seconds,
      `Cannot open channel to ${to} at election address zk${to}/10.0.0.${to}:3888`,
      "java.net.NoRouteToHostException: No route to host",
    ]),
  );
  const log = logOf(1, ...said, [70, "Notification time out: 51200"]);
  const status = ["follower", "leader", "follower"]
    .map((mode, at) => `[root@zk${at + 1} ~]# zkServer.sh status\nMode: ${mode}\n`)
    .join("");
  const reportOf = async (text: string) => {
    const { out } = await run(["diagnose", "a", "--json"], { files: { a: text } });
    const { findings } = JSON.parse(out) as {
      findings: { kind: string; severity: string; past?: true; explained?: true }[];
    };
    return findings
      .filter((one) => !one.explained && (one.past || one.severity !== "note"))
      .map((one) => `${one.severity} ${one.kind} ${one.past ?? false}`);
  };
  expect(await reportOf(log + status)).toEqual(["note no-quorum true"]);
  expect(await reportOf(status + log)).toEqual(["error no-quorum false"]);
  // If the servers recover after the firewall is stopped, the firewall was the cause. Otherwise it is not blamed.
  const stop = "三台都执行 systemctl stop firewalld\n";
  expect(await reportOf(log + stop + status)).toEqual(["note firewalled true"]);
  expect(await reportOf(log + stop)).toEqual(["error no-quorum false"]);
  // S4 is not among the servers that report their status, so its problem may remain.
  const ill = logOf(4, [
    0,
    "Unable to load database on disk",
    "java.io.IOException: The current epoch, 1, is older than the last zxid, 8589934595",
  ]);
  expect(await reportOf(ill + status)).toEqual(["error database false"]);
});

slowTest("a failed start is resolved if the same terminal later shows the server serving", async () => {
  const status = (host: string, said: string, config = "conf/zoo.cfg") =>
    `[root@${host} bin]# ./zkServer.sh status\nUsing config: ${config}\n${said}\n`;
  const fails = (host: string, config = "conf/zoo.cfg") =>
    `[root@${host} bin]# ./zkServer.sh start-foreground\nUsing config: ${config}\n# 8080 is taken\nUnable to start AdminServer, exiting abnormally\n`;
  const reportOf = async (text: string) => {
    const { code, out } = await run(["diagnose", "a"], { files: { a: text } });
    return [code, out.includes("Resolved [")];
  };
  expect(await reportOf(fails("vm") + status("vm", "Mode: standalone"))).toEqual([0, true]);
  expect(await reportOf(fails("vm") + status("vm", "Mode: leader"))).toEqual([0, true]);
  // Not resolved: the status is from another host, or from another server on the same host, or it precedes the failure.
  expect(await reportOf(fails("vm") + status("other", "Mode: leader"))).toEqual([1, false]);
  expect(await reportOf(fails("vm", "zoo1.cfg") + status("vm", "Mode: leader", "zoo2.cfg"))).toEqual([1, false]);
  expect(await reportOf(status("vm", "Mode: standalone") + fails("vm"))).toEqual([1, false]);
});
