/**
 * Tests that the same log records give the same trace, whatever log layout and ZooKeeper version they were written
 * with.
 */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import { runIn } from "../../cli/fake-io.ts";
import { sample } from "../../support/tiers.ts";
import {
  formatLog,
  interleaveLogs,
  layouts,
  parseRecordedLog,
  pickCyclically,
  prefixes,
  type RecordedEntry,
  versions,
} from "../logs/support/layouts.ts";
import { recordings } from "../logs/support/recordings.ts";
import { type Logs, logsOf, type TracedLogs, traceLogs } from "./support/trace-logs.ts";

type Layout = (line: RecordedEntry) => string;
type Prefix = (line: RecordedEntry, sid: string) => string;

const layoutOf = (name: string) => layouts[name] as Layout;
const sidOf = (file: string) => /\d+/.exec(file)?.[0] as string;

/**
 * Returns a trace's lines without the fields that depend on the log layout, such as line numbers and timestamp texts.
 */
function stripLayoutFields({ lines }: TracedLogs) {
  return lines.map((line) => (line.type === "trace" ? { ...line, logs: line.logs?.skew } : withoutPlace(line)));
}

function withoutPlace(line: TraceLine): object {
  const { at: _, log: __, ...rest } = line as { at?: string; log?: string };
  return rest;
}

/**
 * Returns each server's events as a separate list, because events of different servers in the same ms may come in
 * either order.
 */
function byServer(trace: TracedLogs) {
  return trace.header.cluster.servers.map(({ sid }) =>
    trace.events.filter((event) => "sid" in event && event.sid === sid).map(withoutPlace),
  );
}

function rewriteLogs(logs: Logs, rewrite: (text: string, sid: string) => string): Logs {
  return Object.fromEntries(Object.entries(logs).map(([file, text]) => [file, rewrite(text, sidOf(file))]));
}

/** The log layouts with which each line prefix is tested. */
const layoutsForPrefixes = ["Apache's", "Debian's", "Confluent's", "Strimzi's"];
const withIndexes = (names: readonly string[]) => names.map((name, at) => [name, at] as const);

// test/real-ensembles/logs/layout/known-log-layouts.slow.test.ts shows that every combination of layout, version and prefix gives the same records.
// So here each recording is tested once per layout and once per prefix, with a different version or layout each time.
describe.each(
  sample(
    recordings.map((recording, turn) => ({ ...recording, turn })),
    1,
  ),
)("$name", async ({ name, turn }) => {
  const logs = logsOf(name);
  const original = await traceLogs(logs);
  const expected = stripLayoutFields(original);

  test.each(withIndexes(Object.keys(layouts)))("the result is the same in the layout: %s", async (layout, at) => {
    const version = pickCyclically(versions, at + turn);
    const trace = await traceLogs(
      rewriteLogs(logs, (text) => formatLog(parseRecordedLog(text).map(version), layoutOf(layout), () => "")),
    );
    expect(stripLayoutFields(trace)).toEqual(expected);
    const times = trace.events.map(({ at = "" }) => at.replace("T", " ").replace(".", ",").slice(0, 23));
    // Compare only the part of each timestamp that this log layout shows.
    const shown = layout === "without the year" ? 5 : 0;
    expect(times).toEqual(original.events.map(({ at = "" }) => at.slice(shown)));
  });

  test.each(withIndexes(Object.keys(prefixes)))("the result is the same after the prefix: %s", async (name, at) => {
    const [prefix, layout] = [prefixes[name] as Prefix, layoutOf(pickCyclically(layoutsForPrefixes, at + turn))];
    const trace = await traceLogs(
      rewriteLogs(logs, (text, sid) => formatLog(parseRecordedLog(text), layout, (line) => prefix(line, sid))),
    );
    expect(stripLayoutFields(trace)).toEqual(expected);
  });

  // Select the line prefixes that include a host or container name, which is the only way to tell apart two servers
  // with the same id.
  const named = Object.keys(prefixes).filter((prefix) => /compose|prefix|syslog|journald/.test(prefix));
  test.each(withIndexes(name === "duplicate-myid" ? named : Object.keys(prefixes)))(
    "the result is the same with all servers in one stream, after the prefix: %s",
    async (prefix, at) => {
      const all = Object.entries(logs).map(([file, text]) => ({ sid: sidOf(file), lines: parseRecordedLog(text) }));
      const layout = layoutOf(named.includes(prefix) ? pickCyclically(layoutsForPrefixes, at + turn) : "Apache's");
      const trace = await traceLogs({ "-": interleaveLogs(all, layout, prefixes[prefix] as Prefix) });
      expect(byServer(trace)).toEqual(byServer(original));
      expect({ ...trace.header, logs: [] }).toEqual({ ...original.header, logs: [] });
      expect(trace.result).toEqual(original.result);
    },
  );

  // Skip the recording with a duplicate id, because nothing shows which of the two servers continued in which rolled
  // file.
  test.skipIf(name === "duplicate-myid")("rolled logs give the same result in any file order", async () => {
    for (const part of [0.2, 0.7]) {
      const parts = Object.entries(logs).map(([file, text]) => {
        const lines = text.split(/(?<=\n)/);
        const at = Math.floor(lines.length * part);
        return [
          [file, lines.slice(at).join("")],
          [`${file}.1`, lines.slice(0, at).join("")],
        ];
      });
      for (const files of [parts.flat(), parts.flat().reverse()]) {
        const trace = await traceLogs(Object.fromEntries(files));
        expect(byServer(trace)).toEqual(byServer(original));
        expect(trace.result).toEqual(original.result);
      }
    }
  });
});

test("compressed logs in a directory are read", async () => {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-"));
  try {
    for (const [file, text] of Object.entries(logsOf("leader-crash"))) {
      writeFileSync(join(folder, `${file}.gz`), gzipSync(text));
    }
    const { code, out } = await runIn(folder, ["trace", ".", "--all"]);
    const plain = await runIn(join(import.meta.dirname, "../../.."), [
      "trace",
      "fixtures/logs/leader-crash/*.log",
      "--all",
    ]);
    expect(code).toBe(0);
    expect(out.replaceAll(".log.gz", ".log").replaceAll("./", "")).toBe(
      plain.out.replaceAll("fixtures/logs/leader-crash/", ""),
    );
    expect(out.split("\n").length).toBeGreaterThan(100);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
