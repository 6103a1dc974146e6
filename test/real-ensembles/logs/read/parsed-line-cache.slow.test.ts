/** Tests that a cached log line gives the same result as parsing the line again. */
import { describe, expect, test } from "vitest";
import { electionPatterns } from "../../../../src/real-ensembles/logs/patterns/election-messages.ts";
import { LineCache } from "../../../../src/real-ensembles/logs/read/line-cache.ts";
import { LineReader, type ParsedLine } from "../../../../src/real-ensembles/logs/read/line-parser.ts";
import { LineScanner } from "../../../../src/real-ensembles/logs/read/line-scanner.ts";
import { formatLog, layouts, parseRecordedLog, prefixes, type RecordedEntry } from "../support/layouts.ts";
import { recordings } from "../support/recordings.ts";

const keywords = electionPatterns.flatMap((pattern) => pattern.words);

/** Reads a log with the cache (`known`) and without it (`alone`). `apart` is the number of cache misses. */
function readBoth(log: string): { known: unknown[]; alone: ParsedLine[]; apart: number } {
  const lines = new LineReader(electionPatterns, []);
  const both = { known: [] as unknown[], alone: [] as ParsedLine[], apart: 0 };
  const known = new LineCache((line) => {
    both.apart++;
    return lines.read(line.text());
  });
  const finder = new LineScanner(
    keywords,
    (line) => {
      if (!line.isPlain()) return;
      both.known.push(known.read(line));
      both.alone.push(lines.read(line.text()));
    },
    () => {},
  );
  finder.push(Buffer.from(log));
  finder.end();
  return both;
}

const recorded = parseRecordedLog(recordings[4]?.logs[0]?.text ?? "").filter(({ message }) =>
  /LOOKING|Cannot open/.test(message),
);
const days = ["2026-11-22 09", "2026-11-22 23", "2026-12-31 00", "2028-02-29 17"];
const repeatedEntries = days.flatMap((day) =>
  recorded.map((line): RecordedEntry => ({ ...line, at: day + line.at.slice(13) })),
);

describe.each(Object.entries(layouts))("%s", (_, layout) => {
  test("cached and uncached parsing agree after every prefix", () => {
    for (const prefix of Object.values(prefixes)) {
      const { known, alone } = readBoth(formatLog(repeatedEntries, layout, (line) => prefix(line, "1")));
      expect(known).toEqual(alone);
    }
  });
});

const formatLine = (time: string, message = "LOOKING") => `${time} [myid:1] - INFO  [main:QuorumPeer@1] - ${message}\n`;

test("a line is parsed only twice, however often it repeats", () => {
  const times = Array.from({ length: 50 }, (_, second) => `2026-11-22 09:42:${10 + second},${100 + second}`);
  const { known, alone, apart } = readBoth(times.map((time) => formatLine(time)).join(""));
  expect(known).toEqual(alone);
  expect([alone.length, apart]).toEqual([50, 2]);
});

test.each([
  [
    "the timestamp is not a valid time",
    ["08,070", "08,071", "08,072", "61,000", "0x,000"].map((end) => formatLine(`2026-11-22 09:42:${end}`)),
  ],
  [
    "the timestamp is part of the message",
    [1, 2, 3, 4].map((n) => `Shutdown called. For the reason 2026-11-22 09:42:0${n},070\n`),
  ],
  [
    "the time zone is inferred from a second timestamp",
    [9, 9, 9, 8].map(
      (n) => `{"log":"${formatLine(`2026-11-22 0${n}:42:08,070`).trim()}","time":"2026-11-22T01:42:08Z"}\n`,
    ),
  ],
])("a line is not cached by its timestamp if %s", (_, lines) => {
  const { known, alone } = readBoth(lines.join(""));
  expect(alone).toHaveLength(lines.length);
  expect(known).toEqual(alone);
});

test("a full cache evicts lines and never confuses one with another", () => {
  const lines = Array.from({ length: 6000 }, (_, n) =>
    formatLine("2026-11-22 09:42:08,070", `Notification time out: ${n}`),
  );
  const { known, alone } = readBoth([...lines.map((line) => line.repeat(3)), ...lines].join(""));
  expect(known.map((one) => (one as ParsedLine).entry)).toEqual(alone.map(({ entry }) => entry));
});
