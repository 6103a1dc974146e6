import { describe, expect, test } from "vitest";
import type { LogRecord } from "../../../../src/real-ensembles/logs/records.ts";
import { sample } from "../../../support/tiers.ts";
import {
  formatLog,
  interleaveLogs,
  layouts,
  parseRecordedLog,
  pickCyclically,
  prefixes,
  type RecordedEntry,
  versions,
} from "../support/layouts.ts";
import { read, readOriginal, recordings } from "../support/recordings.ts";

/** Returns the fields of a log record that must not depend on the layout or the ZooKeeper version. */
function comparableFields({ sid, ms, entry, cause }: LogRecord) {
  return { sid, ms, entry: { ...entry, release: undefined }, cause };
}

const layoutOf = (name: string) => layouts[name] as (line: RecordedEntry) => string;

/** The layouts that are combined with each log collector's prefix. */
const prefixed = ["Apache's", "Debian's", "Confluent's", "Strimzi's"];
const indexedKeys = (all: object) => Object.keys(all).map((name, at) => [name, at] as const);

// Testing every combination is unnecessary. Each recording is tested once with every layout and every prefix. Across
// all recordings, every layout is combined with every version, and every prefix with the four layouts in `prefixed`.
describe.each(
  sample(
    recordings.map((recording, turn) => ({ ...recording, turn })),
    1,
  ),
)("$name", ({ logs, turn }) => {
  test("every line that grep counts is read and attributed to the file's server", async () => {
    for (const { file, text } of logs) {
      const { records, warnings } = await read(text);
      const count = (kind: string) => records.filter(({ entry }) => entry.kind === kind).length;
      const grep = (pattern: RegExp) => text.match(pattern)?.length ?? 0;
      expect(count("notification")).toBe(grep(/ Notification: my state/g));
      expect(count("sending")).toBe(grep(/Sending Notification: /g));
      expect(count("counted")).toBe(grep(/Adding vote: /g));
      expect(count("proposal")).toBe(grep(/Updating proposal: /g));
      expect(count("look")).toBe(grep(/New election/g));
      expect(count("timeout")).toBe(grep(/Notification time out/g));
      expect(count("state")).toBe(grep(/ - (?:LOOKING|FOLLOWING|LEADING|OBSERVING)$/gm));
      expect(count("phase")).toBe(grep(/Peer state changed/g));
      expect(count("start")).toBe(grep(/Starting quorum peer,/g));
      expect(count("unreachable")).toBe(grep(/Cannot open channel/g));
      expect(count("broken")).toBe(grep(/Connection broken/g));
      const own = new Set(text.match(/\[myid:\d+\]/g));
      expect(new Set(records.map(({ sid }) => `[myid:${sid}]`))).toEqual(own);
      expect(warnings).toEqual([]);
      const lines = text.split("\n");
      for (const { line, at, entry } of records) {
        if (entry.kind !== "member") expect(lines[line - 1]?.startsWith(at)).toBe(true);
      }
      expect([file, records.every(({ stream }) => stream === 0)]).toEqual([file, true]);
    }
  });

  test.each(indexedKeys(layouts))("the records are the same in the layout: %s", async (layout, at) => {
    for (const { text } of logs) {
      const log = formatLog(
        parseRecordedLog(text).map(pickCyclically(versions, at + turn)),
        layoutOf(layout),
        () => "",
      );
      const { records, warnings } = await read(log, { year: 2026 });
      expect(records.map(comparableFields)).toEqual((await readOriginal(text)).map(comparableFields));
      expect(warnings).toEqual([]);
    }
  });

  test.each(indexedKeys(prefixes))("the records are the same after the prefix: %s", async (name, at) => {
    const prefix = prefixes[name] as (line: RecordedEntry, sid: string) => string;
    for (const { file, text } of logs) {
      const sid = /\d+/.exec(file)?.[0] as string;
      const log = formatLog(parseRecordedLog(text), layoutOf(pickCyclically(prefixed, at + turn)), (line) =>
        prefix(line, sid),
      );
      const { records, warnings } = await read(log, { year: 2026 });
      expect(records.map(comparableFields)).toEqual((await readOriginal(text)).map(comparableFields));
      expect(warnings).toEqual([]);
    }
  });

  test.for(indexedKeys(prefixes))(
    "the records are the same with all servers in one log, after the prefix: %s",
    async ([name, at], { skip }) => {
      const prefix = prefixes[name] as (line: RecordedEntry, sid: string) => string;
      const named = /compose|prefix|syslog|journald/.test(name);
      const all = logs.map(({ file, text }) => ({
        sid: /\d+/.exec(file)?.[0] as string,
        lines: parseRecordedLog(text),
      }));
      const expected = await Promise.all(
        logs.map(async ({ text }) => (await readOriginal(text)).map(comparableFields)),
      );
      // If the prefix has no server name, only `myid` identifies a line's server. Skip recordings with duplicate ids.
      if (!named && new Set(expected.flat().map(({ sid }) => sid)).size < logs.length) skip();
      const log = interleaveLogs(all, layoutOf(named ? pickCyclically(prefixed, at + turn) : "Apache's"), prefix);
      const { records } = await read(log, { year: 2026 });
      const streams = new Set(records.map(({ stream }) => stream));
      expect(streams.size).toBe(logs.length);
      const byStream = [...streams].map((stream) =>
        records.filter((record) => record.stream === stream).map(comparableFields),
      );
      const key = (one: readonly unknown[]) => JSON.stringify(one, (_, it) => (typeof it === "bigint" ? `${it}` : it));
      expect(byStream.map(key).sort()).toEqual(expected.map(key).sort());
      expect(records.map(({ line }) => line)).toEqual(records.map(({ line }) => line).sort((a, b) => a - b));
    },
  );
});

describe("times", () => {
  const look =
    "INFO New election. My id = 1, proposed zxid=0x0 (org.apache.zookeeper.server.quorum.FastLeaderElection)";
  const at = async (stamp: string, options = {}) => (await read(`${stamp} ${look}\n`, options)).records[0];

  test.each([
    ["2026-11-22 09:54:13,058", "2026-11-22T09:54:13.058Z"],
    ["2026-11-22 09:54:13.058123", "2026-11-22T09:54:13.058Z"],
    ["2026-11-22 09:54:13", "2026-11-22T09:54:13.000Z"],
    ["2026/11/22 09:54:13,5", "2026-11-22T09:54:13.500Z"],
    ["[2026-11-22T09:54:13,058]", "2026-11-22T09:54:13.058Z"],
    ["2026-11-22T09:54:13.058Z", "2026-11-22T09:54:13.058Z"],
    ["2026-11-22T09:54:13.058+08:00", "2026-11-22T01:54:13.058Z"],
    ["2026-11-22 09:54:13,058 -0330", "2026-11-22T13:24:13.058Z"],
    ["2024-02-29 23:59:59,999", "2024-02-29T23:59:59.999Z"],
    ["2000-03-01 00:00:00,000", "2000-03-01T00:00:00.000Z"],
    ["1970-01-01 00:00:00,000", "1970-01-01T00:00:00.000Z"],
    ["2100-03-01 00:00:00,000", "2100-03-01T00:00:00.000Z"],
  ])("the timestamp %s is parsed as %s", async (stamp, utc) => {
    const record = await at(stamp);
    expect(record?.ms).toBe(Date.parse(utc));
    expect(record?.at).toBe(stamp.replace(/[[\]]/g, ""));
  });

  test("the given time zone applies to timestamps without one", async () => {
    const zone = async (stamp: string, zone: number | string) => (await at(stamp, { zone }))?.ms;
    expect(await zone("2026-11-22 09:54:13,058", 8 * 3_600_000)).toBe(Date.parse("2026-11-22T01:54:13.058Z"));
    expect(await zone("2026-11-22 09:54:13,058", "Asia/Shanghai")).toBe(Date.parse("2026-11-22T01:54:13.058Z"));
    expect(await zone("2026-11-22T09:54:13.058Z", "Asia/Shanghai")).toBe(Date.parse("2026-11-22T09:54:13.058Z"));
    expect(await zone("2026-07-01 12:00:00,000", "Europe/Berlin")).toBe(Date.parse("2026-07-01T12:00:00+02:00"));
    expect(await zone("2026-12-01 12:00:00,000", "Europe/Berlin")).toBe(Date.parse("2026-12-01T12:00:00+01:00"));
    expect(await zone("2026-03-29 01:59:59,000", "Europe/Berlin")).toBe(Date.parse("2026-03-29T01:59:59+01:00"));
    expect(await zone("2026-03-29 03:00:00,000", "Europe/Berlin")).toBe(Date.parse("2026-03-29T03:00:00+02:00"));
    expect(await zone("2026-01-01 12:00:00,000", "Asia/Kathmandu")).toBe(Date.parse("2026-01-01T12:00:00+05:45"));
    await expect(zone("2026-01-01 12:00:00,000", "No/Where")).rejects.toThrow(RangeError);
  });

  test("a missing year is the given one, and advances when the months wrap around", async () => {
    const line = (month: string) => `${month} 09:54:13 zk-1 zookeeper[1]: ${look}`;
    const log = [line("Nov 30"), line("Dec 31"), line("Jan  1"), line("Mar  1"), line("Feb 28"), ""].join("\n");
    const days = async (options = {}) =>
      (await read(log, options)).records.map(({ ms }) => new Date(ms).toISOString().slice(0, 10));
    expect(await days({ year: 2026 })).toEqual(["2026-11-30", "2026-12-31", "2027-01-01", "2027-03-01", "2027-02-28"]);
    expect((await days())[0]).toBe("2000-11-30");
  });

  test("timestamps without a date are assigned to consecutive days", async () => {
    const line = (time: string) =>
      `${time} [QuorumPeer[myid=2](plain=0.0.0.0:2181)(secure=disabled)] INFO o.a.z.Some - `;
    const said = "New election. My id = 2, proposed zxid=0x0";
    const log = [
      "22:00:00.500",
      "23:59:59.900",
      "00:00:00.001",
      "23:59:59.999",
      "00:00:00.002",
      "22:00:00.000",
      "21:59:59.999",
    ];
    const { records, warnings } = await read(log.map((time) => `${line(time)}${said}\n`).join(""), { year: 2026 });
    expect(records.map(({ sid, at }) => `${sid} ${at}`)).toEqual(log.map((time) => `2 ${time}`));
    expect(records.map(({ ms }) => new Date(ms).toISOString())).toEqual(
      ["01T22:00:00.500", "01T23:59:59.900", "02T00:00:00.001", "01T23:59:59.999", "02T00:00:00.002"]
        .concat(["02T22:00:00.000", "02T21:59:59.999"])
        .map((time) => `2026-01-${time}Z`),
    );
    expect(warnings).toEqual([]);
    const forwarded = await read(`2026-11-22T09:54:13.058Z ${line("09:54:13.001")}${said}\n`);
    expect(forwarded.records.map(({ sid, at }) => [sid, at])).toEqual([[2, "2026-11-22T09:54:13.058Z"]]);
  });

  test("a clock that goes backwards is reported once, with its line and the size of the jump", async () => {
    const stamps = ["09:00:05,000", "09:00:04,001", "09:00:01,000", "09:00:00,000", "09:00:00,500"];
    const { records, warnings } = await read(stamps.map((time) => `2026-11-22 ${time} ${look}\n`).join(""));
    expect(records).toHaveLength(5);
    expect(warnings).toEqual([{ file: "some.log", line: 3, kind: "clock-backwards", args: [4000] }]);
  });
});

test("Chinese system messages are read like the English ones", async () => {
  const log = (exception: string) =>
    `2026-11-22 09:42:08,070 [myid:1] - WARN  [a:B@1] - Cannot open channel to 3 at election address zk3/10.0.0.3:3888\n${exception}\n`;
  const cause = async (bytes: string | Uint8Array) => (await read(bytes)).records[0]?.cause;
  expect(await cause(log("java.net.ConnectException: 拒绝连接"))).toBe("java.net.ConnectException: Connection refused");
  expect(await cause(log("java.net.ConnectException: 连接超时"))).toBe(
    "java.net.ConnectException: Connection timed out",
  );
  expect(await cause(log("java.net.ConnectException: 拒绝连接 (Connection refused)"))).toMatch(
    /^java.net.ConnectException: /,
  );
  expect(await cause(log("java.net.NoRouteToHostException: Aucun chemin d'accès"))).toMatch(/: No route to host$/);
  // A localized exception message in GBK is recognized too.
  const [before = "", after = ""] = log("java.net.ConnectException: |").split("|");
  const gbk = Buffer.concat([Buffer.from(before), Buffer.from("bedcbef8c1acbdd3", "hex"), Buffer.from(after)]);
  expect(await cause(gbk)).toBe("java.net.ConnectException: Connection refused");
});
