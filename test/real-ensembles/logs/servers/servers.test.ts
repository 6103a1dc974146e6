import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { electionPatterns } from "../../../../src/real-ensembles/logs/patterns/election-messages.ts";
import type { LogRecord } from "../../../../src/real-ensembles/logs/records.ts";
import { openFiles } from "../../../../src/real-ensembles/logs/servers/open-files.ts";
import { Servers } from "../../../../src/real-ensembles/logs/servers/servers.ts";
import { runs } from "../../../support/property-runs.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";

const startMs = Date.UTC(2026, 10, 22, 10);

/** Line `n` is logged after `n` seconds, and says `n`. */
function lines(from: number, to: number, id = "1", offsetMs = 0): string {
  const format = (n: number) => {
    const at = new Date(startMs + n * 1000 + offsetMs).toISOString().slice(0, 23).replace("T", " ");
    return `${at} [myid:${id}] - INFO  [main:FastLeaderElection@1] - Notification time out: ${n}\n`;
  };
  return Array.from({ length: to - from }, (_, at) => format(from + at)).join("");
}

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => from + at);

async function join(files: Record<string, string>) {
  const warnings: string[] = [];
  const warn = ({ kind }: { kind: string }) => void warnings.push(kind);
  const sources = Object.entries(files).map(([file, text]) => {
    async function* chunks() {
      yield Buffer.from(text);
    }
    return { file, chunks: chunks() };
  });
  let stream = 0;
  const opened = await openFiles(sources, {
    patterns: electionPatterns,
    unnamed: -1,
    nextStream: () => stream++,
    warn,
  });
  const servers = new Servers(warn);
  const records: LogRecord[] = [];
  for (const batches of servers.join(opened)) for await (const batch of batches) records.push(...batch);
  const logs = [...new Set(records.map((one) => one.stream))].map((id) => {
    const own = records.filter((one) => one.stream === id);
    return {
      sid: own[0]?.sid,
      process: servers.processNumberOf(id),
      lines: own.map(({ entry }) => (entry.kind === "timeout" ? entry.next : entry.kind)),
    };
  });
  const copies = servers.copies.map(({ copy, of }) => `${copy.file} repeats ${of.file}`);
  return { logs, copies, warnings, servers };
}

describe("the files of one server", () => {
  slowTest("give each line once and in order, wherever they begin and end", async () => {
    const span = fc.tuple(fc.nat(60), fc.integer({ min: 1, max: 40 }));
    await fc.assert(
      fc.property(fc.array(span, { minLength: 1, maxLength: 6 }), async (spans) => {
        const files = spans.map(([from, count], at) => [`${"abcdef"[at]}.log`, lines(from, from + count)]);
        const expected = [...new Set(spans.flatMap(([from, count]) => range(from, from + count)))].sort(
          (a, b) => a - b,
        );
        expect((await join(Object.fromEntries(files))).logs).toEqual([{ sid: 1, process: 0, lines: expected }]);
      }),
      runs(200),
    );
  });

  slowTest("are joined even if a copy begins after the records that are read ahead", async () => {
    const { logs, copies } = await join({ "zk.log": lines(0, 40_000), "tail.out": lines(39_000, 41_000) });
    expect(logs).toEqual([{ sid: 1, process: 0, lines: range(0, 41_000) }]);
    expect(copies).toEqual(["tail.out repeats zk.log"]);
  });

  test("name the shorter copy as the repeat, in any order", async () => {
    const files = [
      ["zk (1).log", lines(0, 5)],
      ["zk.log", lines(0, 9)],
    ];
    for (const order of [files, files.toReversed()])
      expect((await join(Object.fromEntries(order))).copies).toEqual(["zk (1).log repeats zk.log"]);
  });

  test("may follow each other in one file, newest first", async () => {
    const { logs } = await join({ "-": `==> zk.log <==\n${lines(5, 9)}\n==> zk.log.1 <==\n${lines(0, 5)}` });
    expect(logs).toEqual([{ sid: 1, process: 0, lines: range(0, 9) }]);
  });

  test("share an id that only one of them states, even if their names suggest another", async () => {
    const { logs, warnings } = await join({ "zk3.log": lines(5, 9, ""), "zk3.log.1": lines(0, 5, "7") });
    expect(logs).toEqual([{ sid: 7, process: 0, lines: range(0, 9) }]);
    expect(warnings).toEqual([]);
  });

  test("have one key, even if none has an id or a known message", async () => {
    const { servers } = await join({
      "kafka/server.log": "",
      "kafka/server.log.2026-11-22-10": lines(0, 5, ""),
      "kafka/server.log.2026-11-22-11": lines(5, 9, ""),
      "kafka/zookeeper.out": lines(3, 9, ""),
      "other/server.log": lines(0, 9, "", 7),
    });
    const keysIn = (file: string) => servers.serversIn(file);
    const [key] = keysIn("kafka/server.log.2026-11-22-10");
    for (const name of ["server.log", "server.log.2026-11-22-11", "zookeeper.out"])
      expect(keysIn(`kafka/${name}`)).toEqual([key]);
    expect(keysIn("other/server.log")).not.toContain(key);
  });
});

sampleEach([
  ["a download of the same name", { "zk.log": lines(0, 5, "2"), "zk (1).log": lines(20, 25, "") }],
  ["a download without an id", { "zk.log": lines(0, 5, ""), "zk (1).log": lines(20, 25, "") }],
  [
    "a rotation of files with different ids",
    { "zk.log.2": lines(0, 5, "2"), "zk.log.1": lines(10, 15, "3"), "zk.log": lines(20, 25, "") },
  ],
])("%s may be the log of another server", async (_, files) => {
  const { logs } = await join(files);
  expect(logs).toHaveLength(Object.keys(files).length);
  expect(logs).toContainEqual({ sid: -1, process: 0, lines: range(20, 25) });
});

test("two servers with one id stay apart, and each keeps its own rotations", async () => {
  const { logs, copies, warnings } = await join({
    "a/zk.log.1": lines(0, 10),
    "a/zk.log": lines(10, 20),
    "b/zk.log.1": lines(0, 10, "1", 7),
    "b/zk.log": lines(10, 20, "1", 7),
  });
  expect(logs).toEqual([0, 1].map((process) => ({ sid: 1, process, lines: range(0, 20) })));
  expect([copies, warnings]).toEqual([[], ["same-server"]]);
});
