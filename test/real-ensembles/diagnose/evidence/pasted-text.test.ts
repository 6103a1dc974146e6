import { expect, test } from "vitest";
import { blankOutLogLines, Document } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";

const logLine = "2026-11-22 10:00:00,000 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING";

test("log lines become empty, and the other lines keep their numbers", () => {
  const frame = "\tat org.apache.zookeeper.server.quorum.QuorumPeer.run(QuorumPeer.java:1)";
  const text = ["$ jps", logLine, "java.io.EOFException", frame, "", "2214 QuorumPeerMain", logLine].join("\r\n");
  expect(blankOutLogLines(text).split("\n")).toEqual([
    "$ jps\r",
    "",
    "java.io.EOFException\r",
    "",
    "\r",
    "2214 QuorumPeerMain\r",
    "",
  ]);
});

test("a message that starts a member list is kept, so that the list is not read as a configuration", () => {
  const list = `${logLine}: server.1=zk1:2888:3888:participant\nserver.2=zk2:2888:3888:participant\n`;
  expect(blankOutLogLines(list)).toBe(list);
});

test("a line belongs to the host that was last named above it", () => {
  const document = new Document("paste.txt", "2290 Jps\r\n[root@zk1 ~]# jps\r2311 Jps\n$ ssh zk2 jps\n2400 Jps");
  expect(document.lines.map((_, index) => document.hostAt(index))).toEqual([undefined, "zk1", "zk1", "zk2", "zk2"]);
  expect(document.targetAt(1)).toEqual({ host: "zk1", isPod: false });
  expect(document.targetAt(2)).toBeUndefined();
});

test("a line belongs to the file that the last command printed", () => {
  const document = new Document(
    "paste.txt",
    "[root@zk1 ~]# cat /conf/zoo.cfg\ntickTime=2000\n[root@zk1 ~]# jps\n2311 Jps",
  );
  expect(document.contextAt(1)).toEqual({ host: "zk1", isPod: false, path: "/conf/zoo.cfg", from: 0 });
  expect(document.contextAt(3)).toMatchObject({ host: "zk1", path: undefined });
});

test("evidence keeps its line number after the log lines are removed", () => {
  const { withoutLogLines } = new Document("paste.txt", `${logLine}\n  2311 Jps\n`);
  expect(withoutLogLines.lines).toEqual(["", "  2311 Jps", ""]);
  expect(withoutLogLines.evidenceAt(1)).toEqual({ file: "paste.txt", line: 2, at: null, ms: null, text: "2311 Jps" });
});

test("a plain log leaves no lines for the readers to examine", () => {
  expect(new Document("zk.log", `${logLine}\n${logLine}\n`).withoutLogLines.text).toBe("");
});
