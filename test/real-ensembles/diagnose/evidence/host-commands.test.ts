import { expect, test } from "vitest";
import { findEmptyTransactionLogs, readMyidTimes } from "../../../../src/real-ensembles/diagnose/evidence/data-dir.ts";
import {
  readHostAddresses,
  readHostEntries,
  readLocalHostNames,
} from "../../../../src/real-ensembles/diagnose/evidence/hosts/addresses.ts";
import { readGcPauses, readPings } from "../../../../src/real-ensembles/diagnose/evidence/hosts/df-gc-ping.ts";
import { readPortListings } from "../../../../src/real-ensembles/diagnose/evidence/hosts/listening-ports.ts";
import { findCrlfFolders } from "../../../../src/real-ensembles/diagnose/evidence/line-endings.ts";
import {
  readHostProcesses,
  readProcessList,
} from "../../../../src/real-ensembles/diagnose/evidence/processes/process-lists.ts";
import { on, paste } from "./paste.ts";

const listener = "tcp 0 0 0.0.0.0:2181 0.0.0.0:* LISTEN 42/java";
const allPorts = [2181, 2888, 3888];

test.each([
  ["netstat -lntp", allPorts],
  ["netstat -an | grep LISTEN | grep -v 22", allPorts],
  ["netstat -lntp | grep java", allPorts],
  ["netstat -lntp | grep 42", allPorts],
  ["netstat -lntp | grep -A2 -e 181 -e 3888", [2181, 3888]],
  ["lsof -i:2181", [2181]],
  ["netstat -lntp | head", [2181]],
  ["cat ports.txt", [2181]],
])("%s shows whether a server listens on %j", (command, ports) => {
  const listings = readPortListings(paste(`$ ${command}`, listener, "tcp 0 0 0.0.0.0:22 0.0.0.0:* LISTEN 7/sshd"));
  expect(listings.map(({ coversPort }) => allPorts.filter(coversPort))).toEqual([ports]);
});

test("an empty port list counts only if a prompt with a host follows it", () => {
  const listings = readPortListings(paste(on("a", "ss -l"), on("b", "ss -l"), listener, "$ ss -l", "$ ss -l"));
  expect(listings).toMatchObject([
    { host: "a", listeners: [] },
    { host: "b", listeners: [{ port: 2181 }], evidence: { line: 2 } },
  ]);
  expect(listings[0]?.coversPort(2181)).toBe(false);
});

test("a hosts file gives its names without loopback entries and remarks", () => {
  const entries = ["127.0.1.1 zk1", "10.0.0.2 zk2 zk2.lan (new)"];
  expect(readHostEntries(paste(on("zk1", "cat /etc/hosts"), ...entries))).toMatchObject([
    { host: "zk1", address: "10.0.0.2", names: ["zk2", "zk2.lan"] },
  ]);
  expect(readHostEntries(paste(...entries))).toEqual([]);
});

test.each([
  ["zk1", "10.0.0.2 zk2\n127.0.1.1 zk1", [true]],
  ["zk1", "127.0.1.1 zk1", [false]],
  ["zk", "127.0.1.1 zk\n10.0.0.2 zk2", [false]],
  ["zk1", "10.0.0.1 zk1\n127.0.1.1 zk1", []],
])("the first entry for %s in %j decides whether its name is loopback", (host, text, hasSiblings) => {
  expect(
    readLocalHostNames(paste(on(host, "cat /etc/hosts"), text)).map(({ hasSimilarHosts }) => hasSimilarHosts),
  ).toEqual(hasSiblings);
});

test("an address belongs to the interface above it", () => {
  const text = paste(
    on("a", "ip a"),
    "inet 10.0.0.1/8 x",
    "1: lo: <UP>",
    "inet 127.0.0.1/8 x",
    "inet 10.0.0.9/32 x",
    "10.0.0.2 b",
  );
  expect(readHostAddresses(text).map(({ name, address, isOnLoopback }) => [name, address, isOnLoopback])).toEqual([
    ["a", "10.0.0.1", false],
    ["a", "10.0.0.9", true],
    ["b", "10.0.0.2", false],
  ]);
});

test("a pinged host is reachable unless all packets are lost", () => {
  const text = paste(
    on("zk1", "ping"),
    "0% packet loss",
    "--- zk2 ping statistics ---",
    "99% packet loss",
    "--- zk3 ping statistics ---",
    "100% packet loss",
  );
  expect(readPings(text)).toMatchObject([
    { host: "zk1", target: "zk2", isReachable: true },
    { host: "zk1", target: "zk3", isReachable: false },
  ]);
});

test("a garbage collection counts from 4 s", () => {
  const text = paste("real=3.99 secs", "real=4,00 secs", "threads were stopped: 5.5 seconds");
  expect(readGcPauses(text).map(({ ms }) => ms)).toEqual([4000, 5500]);
});

const psRow = (command: string) => `root 42 1 0 Jun23 ? 00:01:10 ${command}`;

test.each([
  ["$ jps\n1 QuorumPeerMain\n$ jps\n2 Jps\n3 Kafka", [false]],
  ["$ jps\n1 QuorumPeerMain\n\n2 Jps", [true]],
  ["$ jps\n3 Kafka", []],
  ["$ jps\n2 Jps\n3 -- process information unavailable", []],
  [`$ ps -ef | grep zoo\n${psRow("java QuorumPeerMain")}`, [true]],
  ["abcd zookeeper Up 2 hours zoo1", [true]],
])("a server is missing only from a complete, latest process list: %j", (text, expected) => {
  expect(readHostProcesses(paste(text)).map(({ isRunning }) => isRunning)).toEqual(expected);
});

test("a process is named after its program, script or ZooKeeper class", () => {
  const rows = ["/usr/sbin/tuned now", "python3 -u /opt/app.py", "java -cp lib a.QuorumPeerMain"].map(psRow);
  expect(readProcessList(paste("$ ps -ef", ...rows)).map(({ name }) => name)).toEqual([
    "tuned",
    "app.py",
    "QuorumPeerMain",
  ]);
  expect(readProcessList(paste(...rows))).toEqual([]);
});

const fileRow = (name: string, size = 0) => ` -rw-r--r-- 1 zk zk ${size} Nov 22 10:00 ${name}`;

test("ls and stat give the time of myid, and of no other file", () => {
  const text = paste(
    "Modify: a",
    "File: myid",
    "Modify: b",
    "File: zoo.cfg",
    "Modify: c",
    fileRow("myid"),
    fileRow("zoo.cfg"),
  );
  expect(readMyidTimes(text).map(({ line }) => line)).toEqual([3, 6]);
});

test("only the newest transaction log of each data folder is reported as empty", () => {
  const text = paste(
    fileRow("log.10"),
    fileRow("log.f", 9),
    fileRow("snapshot.11", 9),
    "",
    fileRow("log.1"),
    fileRow("log.2", 9),
  );
  expect(findEmptyTransactionLogs(text).map(({ name }) => name)).toEqual(["log.10"]);
  expect(findEmptyTransactionLogs(paste(fileRow("log.1")))).toEqual([]);
});

test("a folder with a carriage return counts only next to its plain twin", () => {
  const rows = ["data", "data?", "other?"].map((name) => `drwxr-xr-x 2 zk zk 6 Nov 22 10:00 ${name}`);
  expect(findCrlfFolders(paste("total 0", ...rows))).toMatchObject([{ line: 3 }]);
});
