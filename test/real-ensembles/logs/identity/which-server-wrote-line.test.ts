import { describe, expect, test } from "vitest";
import { slowTest } from "../../../support/tiers.ts";
import { read } from "../support/recordings.ts";

const confluent = (message: string) =>
  `[2026-11-22 09:42:08,070] INFO ${message} (org.apache.zookeeper.server.quorum.X)\n`;
const apache = (sid: string, message: string) =>
  `2026-11-22 09:42:08,070 [myid:${sid}] - INFO  [main:QuorumPeer@1] - ${message}\n`;

async function sids(log: string, file?: string): Promise<[sid: number, stream: number][]> {
  return (await read(log, file === undefined ? {} : { file })).records.map(({ sid, stream }) => [sid, stream]);
}

describe("attributing lines to servers", () => {
  test("script output before the server's first line gets its time and id", async () => {
    const script = "Detected Zookeeper ID 2\nserver.1=zk1:2888:3888\nserver.2=zk2:2888:3888\n";
    const log = `${script}${confluent("Reading configuration from: /tmp/zk.cfg")}${confluent("New election. My id = 2, proposed zxid=0x0")}`;
    const { records, warnings } = await read(log);
    expect(records.map(({ sid, at }) => [sid, at])).toEqual(Array(3).fill([2, "2026-11-22 09:42:08,070"]));
    expect(warnings).toEqual([]);
  });

  test("lines before the first id belong to the server with that id", async () => {
    expect(await sids(confluent("LOOKING") + confluent("New election. My id = 7, proposed zxid=0x0"))).toEqual([
      [7, 0],
      [7, 0],
    ]);
    const texts = ["Connection broken for id 3, my id = 7", "Starting quorum peer, myid=7"];
    for (const text of texts) expect(await sids(confluent("LOOKING") + confluent(text))).toHaveLength(2);
    const hint = confluent("Interrupting SendWorker thread from RecvWorker. sid: 3. myId: 7");
    expect(await sids(confluent("LOOKING") + hint)).toEqual([[7, 0]]);
    const smaller = confluent("Have smaller server identifier, so dropping the connection: (myId:7 --> sid:9)");
    expect(await sids(confluent("LOOKING") + smaller)).toEqual([[7, 0]]);
  });

  const logback = (thread: string, message: string) =>
    `2026-11-22 09:42:08,070 [myid:] - INFO  [${thread}:o.a.z.s.q.Learner@1] - ${message}\n`;

  test.each([
    "SyncThread:7",
    "CommitProcessor:7",
    "FollowerRequestProcessor:7",
    "ObserverRequestProcessor:7",
    "ProcessThread(sid:7 cport:-1):",
  ])("the thread %s shows the id that logback omits", async (thread) => {
    expect(await sids(logback(thread, "LOOKING"))).toEqual([[7, 0]]);
  });

  test("a new transaction log shows the id", async () => {
    const log = logback("SyncThread:7", "Creating new log file: log.100000001") + logback("main", "LOOKING");
    expect(await sids(log)).toEqual([[7, 0]]);
  });

  test.each(["SendWorker:3", "RecvWorker:3", "CommitProcessor:0"])("the thread %s shows no id", async (thread) => {
    expect(await sids(logback(thread, "LOOKING") + logback("SyncThread:7", "LOOKING"))).toEqual([
      [7, 0],
      [7, 0],
    ]);
  });

  test("a server that restarts with another id is a different server from then on", async () => {
    const log = apache("1", "LOOKING") + apache("", "LOOKING") + apache("2", "LOOKING") + apache("", "LOOKING");
    expect(await sids(log)).toEqual([
      [1, 0],
      [1, 0],
      [2, 1],
      [2, 1],
    ]);
  });

  describe("concatenated logs", () => {
    const at = (second: number, message: string) => confluent(message).replace(":08,", `:${10 + second},`);
    const begins = "Reading configuration from: /etc/zoo.cfg";

    test("a restart without an id belongs to the last server, even if an earlier server could not reach it", async () => {
      const election = (sid: number) => `New election. My id = ${sid}, proposed zxid=0x0`;
      const messages = [
        "Cannot open channel to 2 at election address zk2/10.0.0.2:3888",
        election(1),
        begins,
        election(2),
        begins,
        "LOOKING",
      ];
      const log = messages.map((message, second) => at(second, message)).join("");
      const { records } = await read(log);
      expect(records.at(-1)).toMatchObject({ sid: 2, line: messages.length });
    });

    test("the lines of a process before its id belong to that process", async () => {
      const one = at(0, begins) + at(1, "LOOKING") + at(1, "New election. My id = 1, proposed zxid=0x0");
      const two = at(2, begins) + at(3, "LOOKING") + at(3, "New election. My id = 2, proposed zxid=0x0");
      expect((await sids(one + two)).map(([sid]) => sid)).toEqual([1, 1, 2, 2]);
      expect((await sids(one + one.replaceAll(":1", ":2"))).map(([, stream]) => stream)).toEqual([0, 0, 0, 0]);
    });

    test("a process without an id that starts before the previous one ended is a separate server", async () => {
      const one = at(0, begins) + at(5, "New election. My id = 1, proposed zxid=0x0");
      const { records, warnings } = await read(one + at(1, begins) + at(1, "LOOKING"), { unnamed: -1 });
      expect(records.map(({ sid }) => sid)).toEqual([1, -1]);
      expect(warnings).toEqual([]);
    });

    test("if time goes backwards, the next id shows whether it is another server or a clock change", async () => {
      const one = at(5, "New election. My id = 1, proposed zxid=0x0");
      const joined = await read(one + at(1, "LOOKING") + at(2, "Connection broken for id 3, my id = 2"));
      expect(joined.records.map(({ sid }) => sid)).toEqual([1, 2, 2]);
      expect(joined.warnings).toEqual([]);
      const put = await read(one + at(1, "LOOKING") + at(2, "Connection broken for id 3, my id = 1"));
      expect(put.records.map(({ sid, stream }) => [sid, stream])).toEqual(Array(3).fill([1, 0]));
      expect(put.warnings).toMatchObject([{ line: 2, kind: "clock-backwards" }]);
    });
  });

  test("interleaved lines are attributed to their servers", async () => {
    const log = [1, 2, 1, 3, 2, 1].map((sid) => apache(`${sid}`, "LOOKING")).join("");
    expect(await sids(log)).toEqual([
      [1, 0],
      [2, 1],
      [1, 0],
      [3, 2],
      [2, 1],
      [1, 0],
    ]);
  });

  test("a sid is derived from a name only as a last resort, with a warning", async () => {
    const { records, warnings } = await read(confluent("LOOKING"), { file: "zookeeper-3.log" });
    expect(records).toMatchObject([{ sid: 3 }]);
    expect(warnings).toEqual([{ file: "zookeeper-3.log", kind: "assumed-server", args: [3, "zookeeper-3.log"] }]);
    const pods = [0, 1].map((pod) => `[pod/zk-${pod}/zookeeper] ${confluent("LOOKING")}`).join("");
    expect(await sids(pods)).toEqual([
      [1, 0],
      [2, 1],
    ]);
    expect(await sids(confluent("LOOKING") + apache("1", "LOOKING"), "zookeeper-3.log")).toEqual([
      [1, 0],
      [1, 0],
    ]);
  });

  test("no id is invented if there is none", async () => {
    expect(await read(confluent("LOOKING").repeat(3))).toEqual({
      records: [],
      warnings: [{ file: "some.log", kind: "no-server", args: [3] }],
    });
  });

  slowTest("the number of records waiting for an id is bounded", async () => {
    const log = confluent("LOOKING").repeat(60_000) + confluent("New election. My id = 7, proposed zxid=0x0");
    const { records, warnings } = await read(log, { piece: 1 << 16 });
    expect(records.length).toBeLessThan(40_000);
    expect(records.every(({ sid }) => sid === 7)).toBe(true);
    expect(warnings.map(({ kind, args }) => [kind, args])).toEqual([["no-server", [60_001 - records.length]]]);
  });

  test("lines printed by a start script belong to the server that starts next", async () => {
    const log = `server.1=zoo1:2888:3888\nserver.2=zoo2:2888:3888\n${apache("2", "LOOKING")}`;
    const { records } = await read(log);
    expect(records.map(({ line, sid, at, entry }) => [line, sid, at, entry.kind])).toEqual([
      [1, 2, "2026-11-22 09:42:08,070", "member"],
      [2, 2, "2026-11-22 09:42:08,070", "member"],
      [3, 2, "2026-11-22 09:42:08,070", "state"],
    ]);
  });

  slowTest("the number of distinct writers is bounded", async () => {
    const log = Array.from({ length: 5000 }, (_, name) => `a${name} | ${apache("1", "LOOKING")}`).join("");
    const streams = new Set((await read(log)).records.map(({ stream }) => stream));
    expect(streams.size).toBe(1000);
  });
});
