import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { follows, starts } from "../support/ensemble-logs.ts";
import { type LogEntry, logOf } from "../support/log-builder.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

const refused: LogEntry = [
  0,
  "Cannot open channel to 3 at election address node2/192.0.2.13:3888",
  "java.net.ConnectException: Connection refused",
];

/** The log of S1 from `host`, and below it the status of other hosts. */
function paste(host: string, entries: readonly LogEntry[], modes: Readonly<Record<string, string>>) {
  const statuses = Object.entries(modes).map(([name, mode]) => `[root@${name} ~]# zkServer.sh status\nMode: ${mode}\n`);
  return { "paste.txt": `[root@${host} ~]# tail zookeeper.out\n${logOf(1, ...entries)}\n${statuses.join("")}` };
}

const twoHosts = { node1: "follower", node2: "leader" };

test("the status of node1 does not speak for S1 if the log of S1 is from another host", async () => {
  const files = paste("master", [refused], twoHosts);
  const { service } = await diagnoseFiles(files);
  expect(service).toMatchObject({ leader: 3, following: [], missing: [], unlogged: [] });
  const { out } = await run(["diagnose", "paste.txt"], { files });
  expect(out).toContain("node1 is a follower");
  expect(out).not.toContain("S1");
});

test("a doubtful leader says nothing about the other servers", async () => {
  const { out } = await run(["diagnose", "paste.txt"], { files: paste("master", [refused], { node1: "leader" }) });
  expect(out).toMatch(/^The status output shows that the ensemble has a leader\./);
});

test("the status of node1 speaks for S1 if the log of S1 is from node1", async () => {
  expect((await diagnoseFiles(paste("node1", [refused], twoHosts))).service.following).toEqual([1]);
});

test("a healthy ensemble stays healthy if the log of S1 was read on a host that is no server", async () => {
  const modes = { node1: "follower", node2: "follower", node3: "leader" };
  const { verdict, service } = await diagnoseFiles(paste("jump", [starts(0, 1), ...follows(1, 1, 3)], modes));
  expect(verdict).toEqual({ kind: "healthy" });
  expect(service).toMatchObject({ leader: 3, missing: [] });
});

/** The log of S1 as zkServer.sh names it on `host`, and the status output in a file of its own. */
function apart(host: string, modes: Readonly<Record<string, string>>) {
  const statuses = Object.entries(modes).map(([name, mode]) => `[root@${name} ~]# zkServer.sh status\nMode: ${mode}\n`);
  return { [`zookeeper-root-server-${host}.out`]: logOf(1, refused), "status.txt": statuses.join("") };
}

sampleEach([
  ["master", []],
  ["node1", [1]],
  ["node1.example.com", [1]],
])("if the file of S1 is named after %s, the status of node1 shows that %j follow", async (host, following) => {
  expect((await diagnoseFiles(apart(host, twoHosts))).service).toMatchObject({ leader: 3, following, missing: [] });
});

test("the status of master, and not that of node1, speaks for S1 if its file is named after master", async () => {
  const files = apart("master.example.com", { master: "leader", node1: "follower" });
  expect((await diagnoseFiles(files)).service).toMatchObject({ leader: 1, following: [] });
});

test("a response that names no host keeps the id in the name of its file", async () => {
  const files = { ...apart("master", { node2: "leader" }), "zk1.txt": "Zookeeper version: 3.8.4\nMode: follower\n" };
  expect((await diagnoseFiles(files)).service.following).toEqual([1]);
});
