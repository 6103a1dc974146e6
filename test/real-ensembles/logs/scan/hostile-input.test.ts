import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { electionPatterns } from "../../../../src/real-ensembles/logs/patterns/election-messages.ts";
import { failurePatterns } from "../../../../src/real-ensembles/logs/patterns/failures.ts";
import { createKeywordSearch } from "../../../../src/real-ensembles/logs/read/keyword-search.ts";
import { slowTest } from "../../../support/tiers.ts";
import { read, recordings } from "../support/recordings.ts";

const linePrefix = "2026-11-22 09:42:08,070 [myid:1] - INFO  [QuorumPeer[myid=1](plain=0.0.0.0:2181):QuorumPeer@1] - ";
const looking = `${linePrefix}LOOKING\n`;
const unreachable = `${linePrefix}Cannot open channel to 3 at election address zoo3/10.0.0.3:3888\n`;
const newElectionLine = `${linePrefix}New election. My id = 1, proposed zxid=0x100000008`;
const notification =
  "Notification: my state:LOOKING; n.sid:2, n.state:LOOKING, n.leader:2, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, " +
  "message format version:0x2, n.config version:0x0";

describe("keyword search", () => {
  test("the search agrees with a naive one, whatever the sample", async () => {
    const textOf = (letters: readonly string[], minLength: number, maxLength: number) =>
      fc.array(fc.constantFrom(...letters), { minLength, maxLength }).map((all) => all.join(""));
    const words = fc.uniqueArray(textOf(["a", "b", "c"], 4, 7), { minLength: 1, maxLength: 4 });
    const text = textOf(["a", "b", "c", "\n"], 0, 90);
    await fc.assert(
      fc.property(words, text, text, (words, text, sample) => {
        const places = words.flatMap((word, number) =>
          [...text].flatMap((_, at) => (text.startsWith(word, at) ? [[at, number] as const] : [])),
        );
        const numbers = createKeywordSearch(words, Buffer.from(sample))(Buffer.from(text), text.length);
        const found = Array.from({ length: numbers.length / 2 }, (_, hit) => numbers.slice(2 * hit, 2 * hit + 2));
        const inOrder = (all: readonly (readonly number[])[]) => new Set(all.map(String).toSorted());
        expect(inOrder(found)).toEqual(inOrder(places));
        expect(found).toHaveLength(places.length);
        const lines = found.map(([at]) => text.slice(0, at).split("\n").length);
        expect(lines).toEqual(lines.toSorted((a, b) => a - b));
      }),
    );
  });
});

describe("chunks", () => {
  slowTest("chunk boundaries do not affect the result", async () => {
    const text = recordings[0]?.logs[0]?.text.split("\n").slice(75, 200).join("\r\n") as string;
    const whole = await read(text);
    expect(whole.records.length).toBeGreaterThan(20);
    // Try every chunk size up to 40 bytes, and some sizes that span several lines.
    for (let piece = 1; piece < 400; piece += piece < 40 ? 1 : 11) expect(await read(text, { piece })).toEqual(whole);
  });

  slowTest("a log larger than the buffer is read like a small one", async () => {
    const { text } = recordings[4]?.logs[0] ?? { text: "" };
    const once = (await read(text)).records;
    const times = 60;
    const years = Array.from({ length: times }, (_, year) => text.replaceAll("2026-", `${2026 + year}-`));
    const { records } = await read(years.join(""));
    expect(records).toHaveLength(once.length * times);
    const lines = text.split("\n").length - 1;
    for (const [index, { line, entry, cause }] of records.entries()) {
      const first = once[index % once.length];
      const repeated = Math.floor(index / once.length);
      expect({ line, entry, cause }).toEqual({
        line: (first?.line ?? 0) + repeated * lines,
        entry: first?.entry,
        cause: first?.cause,
      });
    }
  });

  slowTest("nothing at the end of a chunk is lost", async () => {
    // Vary the filler so that the log lines fall just before, on and after a buffer boundary.
    for (const length of [2 ** 21 - 400, 2 ** 21 - 100, 2 ** 21, 2 ** 21 + 100]) {
      const filler = `${"x".repeat(99)}\n`.repeat(length / 100);
      const { records } = await read(`${looking}${filler}${unreachable}java.io.EOFException: gone\n${looking}`);
      const lines = Math.floor(length / 100);
      expect(records.map(({ line, cause }) => [line, cause])).toEqual([
        [1, undefined],
        [lines + 2, "java.io.EOFException: gone"],
        [lines + 4, undefined],
      ]);
    }
  });
});

// `npm run bench -- hostile-input` measures how long these take.
describe("long lines", () => {
  slowTest("long lines are truncated and reported", async () => {
    const long = "LOOKING LEADING Notification ".repeat(1_000_000);
    const log = Buffer.concat([Buffer.from(looking), Buffer.from(`${linePrefix}${long}\n`), Buffer.from(looking)]);
    const { records, warnings } = await read(log, { piece: 1 << 20 });
    expect(records.map(({ line }) => line)).toEqual([1, 3]);
    expect(warnings).toEqual([{ file: "some.log", line: 2, kind: "long-line", args: [1] }]);
  });

  slowTest("the start of a long line is still parsed", async () => {
    const { records, warnings } = await read(
      `${linePrefix}Shutdown called. For the reason ${"y".repeat(3_000_000)}\n${looking}${linePrefix}Cannot open channel to 3 at election address ${"z".repeat(100_000)}\n`,
    );
    expect(records.map(({ line, entry }) => [line, entry.kind])).toEqual([
      [1, "left"],
      [2, "state"],
      [3, "unreachable"],
    ]);
    expect(warnings).toMatchObject([{ line: 1, kind: "long-line", args: [2] }]);
  });

  slowTest.each(["A", " [", ": ", " (A) [", "a.", "[", "] ", ":a", " | "])(
    "a long line of repeated %j does not hide the lines around it",
    async (part) => {
      const log = `2026-11-22 09:42:08,070 INFO ${part.repeat(65_000 / part.length)} LOOKING\n`.repeat(20);
      const { records } = await read(`${looking}${log}${unreachable}`);
      expect([records[0]?.line, records.at(-1)?.line]).toEqual([1, 22]);
    },
  );

  slowTest("a long last line without a line break is handled", async () => {
    const { records } = await read(`${looking}${"x".repeat(5_000_000)}`);
    expect(records).toHaveLength(1);
  });
});

describe("truncated lines", () => {
  test("a last line without a line break is read if it is complete", async () => {
    expect((await read(`${looking}${linePrefix}${notification}`)).records).toHaveLength(2);
    expect((await read(`${looking}${linePrefix}LEADING`)).records).toHaveLength(2);
  });

  slowTest("a number that may be truncated is not used", async () => {
    for (const half of [
      newElectionLine,
      newElectionLine.slice(0, -4),
      `${linePrefix}Notification time out: 40`,
      `${linePrefix}Notification: my st`,
    ]) {
      const { records, warnings } = await read(`${looking}${half}`);
      expect(records).toHaveLength(1);
      expect(warnings).toEqual([{ file: "some.log", line: 2, kind: "half-line", args: [1] }]);
    }
    expect((await read(`${looking}${newElectionLine}\n`)).records).toHaveLength(2);
  });

  test("notifications in an unknown format are reported with their count", async () => {
    const { records, warnings } = await read(`${looking}${`${linePrefix}Notification: by pigeon\n`.repeat(3)}`);
    expect(records).toHaveLength(1);
    expect(warnings).toEqual([{ file: "some.log", line: 2, kind: "unknown-notification", args: [3] }]);
  });
});

describe("bytes that are not text", () => {
  slowTest("junk around lines does not hide them", async () => {
    const junk = await fc.sample(fc.uint8Array({ minLength: 0, maxLength: 3000 }), { numRuns: 200, seed: 4 });
    const log = junk.flatMap((bytes) => [Buffer.from("\n"), Buffer.from(looking), bytes]);
    const { records } = await read(Buffer.concat(log));
    expect(records).toHaveLength(junk.length);
  });

  slowTest("any bytes are read without an error", async () => {
    const pieces = fc.array(
      fc.oneof(
        fc.uint8Array({ maxLength: 40 }),
        fc
          .constantFrom(looking, linePrefix, notification, newElectionLine, "\n", "zoo1 | ", "[pod/zk-1/a] ", "\u001b[")
          .map((text) => Buffer.from(text)),
      ),
    );
    await fc.assert(
      fc.property(pieces, async (all) => {
        const { records } = await read(Buffer.concat(all));
        for (const { line, sid } of records) expect(line > 0 && sid >= 0).toBe(true);
      }),
    );
  });

  test("UTF-16 is read in both byte orders", async () => {
    const little = Buffer.from(`\ufeff${looking}${newElectionLine}\n`, "utf16le");
    for (const log of [little, Buffer.from(little).swap16()]) {
      for (const piece of [1, 3, 1000]) expect((await read(log, { piece })).records).toHaveLength(2);
    }
  });

  test("a byte order mark, CRLF and a wrong encoding are tolerated", async () => {
    const { records, warnings } = await read(
      Buffer.concat([
        Buffer.from(`\ufeff${looking.replace("\n", "\r\n")}`),
        Buffer.from(`${linePrefix}Cannot open channel to 3 at election address caf\xe9:3888\r\n`, "latin1"),
      ]),
    );
    expect(records.map(({ line, at }) => [line, at])).toEqual([
      [1, "2026-11-22 09:42:08,070"],
      [2, "2026-11-22 09:42:08,070"],
    ]);
    expect(records[1]?.entry).toEqual({ kind: "unreachable", to: 3, address: "caf\ufffd:3888" });
    expect(warnings).toEqual([{ file: "some.log", line: 2, kind: "not-utf8", args: [1] }]);
  });

  test("characters that could move the cursor or reverse a line are removed", async () => {
    const evil = "zoo3\x1b[2J\x1b]0;title\x07\x9b1m\u202e\u2066\x00\x7f\x08/10.0.0.1:3888";
    const { records } = await read(
      `${linePrefix}Cannot open channel to 3 at election address ${evil}\njava.net.ConnectException: \x1b[31mno\u2028\n`,
    );
    expect(records[0]?.entry).toMatchObject({ address: "zoo3/10.0.0.1:3888" });
    expect(records[0]?.cause).toBe("java.net.ConnectException: no");
  });

  test("an empty log and an unrelated file are reported", async () => {
    for (const log of ["", "nothing of the kind\n"]) {
      expect(await read(log)).toEqual({ records: [], warnings: [{ file: "some.log", kind: "nothing", args: [] }] });
    }
  });
});

describe("the cause of a log entry", () => {
  test.each([
    [
      "java.net.ConnectException: Connection refused\n\tat a.B.c(B.java:1)",
      "java.net.ConnectException: Connection refused",
    ],
    ["java.io.EOFException\n\tat a.B.c(B.java:1)", "java.io.EOFException"],
    ["java.io.IOException\n\tat a.B\nCaused by: java.net.SocketException: reset", "java.net.SocketException: reset"],
    ["\tat a.B.c(B.java:1)", undefined],
    [unreachable, undefined],
    ["", undefined],
  ])("is taken from the exception, if any, in the following lines: %j", async (below, cause) => {
    expect((await read(`${unreachable}${below}\n`)).records[0]?.cause).toBe(cause);
  });
});

test("an exception after a name prefix is not treated as an unknown layout", async () => {
  const log = `${looking}java.lang.RuntimeException: My id 10 not in the peer list\n`.replace(/^(?=.)/gm, "zk-a_1  | ");
  const { records, warnings } = await read(log, { patterns: [...electionPatterns, ...failurePatterns] });
  expect([records.length, warnings]).toEqual([2, []]);
});
