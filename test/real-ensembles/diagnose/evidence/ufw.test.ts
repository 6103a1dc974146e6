import { expect, test } from "vitest";
import { readFirewalls } from "../../../../src/real-ensembles/diagnose/evidence/hosts/firewalls.ts";
import { Document } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

const status = (host: string, rules: string) =>
  `root@${host}:~# ufw status\nStatus: active\n\nTo  Action  From\n--  ------  ----\n${rules}\n`;

const isQuorumPortOpen = (text: string) =>
  readFirewalls(new Document("ufw.txt", text)).map(({ isPortOpen }) => isPortOpen(2888));

test.each([
  "2888  ALLOW  Anywhere",
  "2888,3888/tcp  LIMIT  Anywhere  # peers",
  "[ 1] 2000:4000/tcp  ALLOW IN  Anywhere",
  "2888,3888/tcp (ZooKeeper)  ALLOW IN  Anywhere",
  "Anywhere/tcp  ALLOW  Anywhere/tcp",
  "2888,3888/udp  DENY  Anywhere\n2888/tcp  ALLOW  Anywhere",
  "2888/tcp on eth1  DENY  Anywhere\n2888/tcp  ALLOW  Anywhere",
])("the quorum port is open with %j", (rules) => {
  expect(isQuorumPortOpen(status("zk1", rules))).toEqual([true]);
});

test.each([
  "2888,3888/udp  ALLOW  Anywhere",
  "Anywhere/udp  ALLOW  Anywhere/udp",
  "Anywhere  ALLOW  10.0.0.0/24/udp",
  "10.0.0.1 2181/tcp  ALLOW  Anywhere",
  "2001:db8::2888 22/tcp  ALLOW  Anywhere (v6)",
  "OpenSSH  ALLOW  Anywhere\nNginx Full (v6)  ALLOW  Anywhere (v6)",
  "9000/tcp (Cluster)  ALLOW IN  Anywhere",
  "Anywhere on lo  ALLOW  Anywhere",
  "2888/tcp  ALLOW OUT  Anywhere",
  "2888/tcp  ALLOW FWD  Anywhere",
  "2888/tcp  DENY  Anywhere\nAnywhere  ALLOW  Anywhere",
])("the quorum port is closed with %j", (rules) => {
  expect(isQuorumPortOpen(status("zk1", rules))).toEqual([false]);
});

test.each([
  "10.0.0.1 2888,3888/tcp  ALLOW  Anywhere",
  "10.0.0.0/24  ALLOW  Anywhere",
  "2001:db8::1 2888/tcp  ALLOW  Anywhere (v6)",
  "2888/tcp  ALLOW  10.0.0.2",
  "2888/tcp on eth1  ALLOW  Anywhere",
  "2888/tcp (v6)  ALLOW  Anywhere (v6)",
  "ZooKeeper  ALLOW  Anywhere",
  "Apache ZooKeeper  ALLOW  Anywhere",
  "Cluster 2  ALLOW  Anywhere",
])("the state of the quorum port is unknown with %j", (rules) => {
  expect(isQuorumPortOpen(status("zk1", rules))).toEqual([undefined]);
});

test("the rules of the next host do not count", () => {
  const text = status("zk1", "22/tcp  ALLOW  Anywhere") + status("zk2", "2888/tcp  ALLOW  Anywhere");
  expect(isQuorumPortOpen(text)).toEqual([false, true]);
});

sampleEach([
  ["2888,3888/tcp on eth0  ALLOW  Anywhere", "unreachable"],
  ["Anywhere  ALLOW  10.0.0.0/24", "unreachable"],
  ["ZooKeeper  ALLOW  Anywhere", "unreachable"],
  ["OpenSSH  ALLOW  Anywhere", "firewalled"],
])("with %j, a timeout is reported as %s", async (rules, kind) => {
  const timeoutAt = (minute: number) =>
    `2026-03-02 10:0${minute}:01,100 [myid:1] - WARN  [main:QuorumCnxManager@401] - Cannot open channel to 2 at election address zk2/10.0.0.2:3888\njava.net.SocketTimeoutException: connect timed out\n`;
  const files = { "zk1.log": [1, 2, 3].map(timeoutAt).join(""), "ufw.txt": status("zk2", rules) };
  expect((await diagnoseFiles(files)).findings).toMatchObject([{ kind }]);
});
