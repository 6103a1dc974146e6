import { expect, test } from "vitest";
import { blankOutLogLines } from "../../../src/diagnose/evidence/document/document.ts";

const logged = "2026-11-22 10:00:00,000 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING";

test("what servers logged becomes empty lines, and all others keep their numbers", () => {
  const frame = "\tat org.apache.zookeeper.server.quorum.QuorumPeer.run(QuorumPeer.java:1)";
  const text = ["$ jps", logged, "java.io.EOFException", frame, "", "2214 QuorumPeerMain", logged].join("\r\n");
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

test("a message that begins a list of members stays: what follows is no configuration", () => {
  const list = `${logged}: server.1=zk1:2888:3888:participant\nserver.2=zk2:2888:3888:participant\n`;
  expect(blankOutLogLines(list)).toBe(list);
});
