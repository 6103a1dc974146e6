/** A detail in a report comes from a line of the input, or is left out. */
import { describe, expect, test } from "vitest";
import { TailBuffer } from "../../../../src/real-ensembles/diagnose/evidence/server-log/tail-buffer.ts";
import { mayHaveDefect } from "../../../../src/real-ensembles/diagnose/model/releases.ts";
import { run } from "../../../cli/fake-io.ts";
import { cfg, type LogEntry, logOf, notificationEntry, refusedEntry } from "../support/log-builder.ts";

async function print(command: string, files: Record<string, string>): Promise<string> {
  const { out } = await run([command, ...Object.keys(files)], { files });
  return out.replaceAll(/\s+/g, " ");
}

const release = (name: string): LogEntry => [
  0,
  `Server environment:zookeeper.version=${name}-abc, built on 2024-02-12`,
];

test.each([
  [
    'Exception: java.lang.OutOfMemoryError thrown from the UncaughtExceptionHandler in thread "SyncThread:2"',
    "ran out of memory or threads",
    "does not say what ran out",
  ],
  [
    "java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory",
    "could not start a new thread",
    "Raise the thread limit",
  ],
  [
    'Exception in thread "SyncThread:2" java.lang.OutOfMemoryError: Java heap space',
    "ran out of memory:",
    "Fix: Give the server a larger heap",
  ],
  ["java.lang.OutOfMemoryError: Metaspace", "ran out of memory:", "A larger heap does not help"],
])("the report on %s says that the server %s", async (line, heading, fix) => {
  const report = await print("diagnose", { "zk2.log": logOf(2, [0, "LOOKING"], [1, "FOLLOWING", line]) });
  expect(report).toContain(`S2 ${heading}`);
  expect(report).toContain(fix);
});

describe("the release in the log", () => {
  test.each([
    ["3.4.14", false],
    ["3.5.7", true],
    ["3.5.10", false],
    ["3.6.0", true],
    ["3.6.1", false],
    ["3.10.0", false],
  ])("%s announces a wildcard address: %s", (name, expected) => {
    expect(mayHaveDefect([name], "announces-wildcard")).toBe(expected);
  });

  test("has a defect if its whole line never got the fix", () => {
    expect(mayHaveDefect(["3.7.2"], "resolves-own-name-once")).toBe(true);
  });

  const missed: LogEntry[] = [
    [1, "LOOKING"],
    [2, "FOLLOWING"],
    [5, "Got zxid 0x100000009 expected 0x100000005"],
  ];
  test.each([
    ["unknown", [], true],
    ["old", [release("3.9.3")], true],
    ["new", [release("3.9.4")], false],
    ["new after an upgrade", [release("3.9.3"), release("3.9.4")], false],
  ])("decides whether a fix suggests an upgrade, if it is %s", async (_, lines, expected) => {
    const report = await print("diagnose", { "zk1.log": logOf(1, ...lines, ...missed) });
    expect(report).toContain("never received a transaction");
    expect(report.includes("upgrade all servers to the newest")).toBe(expected);
  });

  test("decides whether 0.0.0.0 as the server's own address is worth a note", async () => {
    const reportOn = (name: string) =>
      print("diagnose", {
        "zoo.cfg": cfg([1, 2, 3]).replace("zk1:", "0.0.0.0:"),
        myid: "1\n",
        "zk1.log": logOf(1, release(name), [1, "LOOKING"], [2, "FOLLOWING"]),
      });
    expect(await reportOn("3.5.6")).toContain("0.0.0.0 as its own election address");
    expect(await reportOn("3.8.4")).not.toContain("0.0.0.0");
  });

  test("is found per container, far from the end of a file, and across chunks", async () => {
    const text = `zk1 | ${logOf(1, release("3.8.4"))}zk2 | ${logOf(2, release("3.5.10"))}${"x\n".repeat(20_000)}`;
    const cut = text.indexOf("3.5.10") + "3.5.1".length;
    const tail = new TailBuffer();
    async function* chunks() {
      yield Buffer.from(text.slice(0, cut));
      yield Buffer.from(text.slice(cut));
    }
    for await (const chunk of tail.watch(chunks())) expect(chunk.length).toBeGreaterThan(0);
    expect(tail.releases).toEqual(["3.8.4", "3.5.10"]);
  });
});

describe("an id that appears only in a broken connection", () => {
  const election: LogEntry[] = [
    [0, "LOOKING"],
    notificationEntry(0, 1),
    refusedEntry(0, 3),
    notificationEntry(0.1, 2),
    [0.3, "FOLLOWING"],
  ];
  const membersWith = async (id: number, ...below: string[]) => {
    const files = {
      "zk1.log": logOf(1, ...election, [9, `Connection broken for id ${id}, my id = 1, error = `, ...below]),
    };
    const { out } = await run(["trace", "zk1.log"], { files });
    return JSON.parse(out.split("\n")[0] ?? "").cluster.servers.map(({ sid }: { sid: number }) => sid);
  };

  test("is no member if it sent an invalid packet", async () => {
    expect(await membersWith(7, "java.io.IOException: Received packet with invalid packet: 0")).toEqual([1, 2, 3]);
  });

  test("is no member if it is the start of a client's request", async () => {
    expect(await membersWith(188978561024)).toEqual([1, 2, 3]);
  });

  test("is a member otherwise", async () => {
    expect(await membersWith(4, "java.io.EOFException")).toEqual([1, 2, 3, 4]);
  });
});

test("many elections of the same server are not called changes of leader", async () => {
  const term = (at: number): LogEntry[] => [
    [at, "LOOKING"],
    [at, "New election. My id = 3, proposed zxid=0x0"],
    notificationEntry(at, 3),
    notificationEntry(at, 2, "LOOKING", 3),
    [at + 0.3, "LEADING"],
    [at + 0.4, "Have quorum of supporters, sids: [[2, 3]]; starting up and setting last processed zxid: 0x100000000"],
    [at + 0.4, "Peer state changed: leading - broadcast"],
    [at + 200, "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]"],
  ];
  const report = await print("diagnose", {
    "zk3.log": logOf(3, ...Array.from({ length: 13 }, (_, index) => term(index * 201)).flat()),
  });
  expect(report).toContain("A leader was elected 12 times");
  expect(report).not.toMatch(/leader changed/i);
});
