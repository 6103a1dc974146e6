import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { failurePatterns } from "../../../../src/real-ensembles/logs/patterns/failures.ts";
import { dateOf, daysFromCivil } from "../../../../src/real-ensembles/logs/time/time-zone.ts";
import { run } from "../../../cli/fake-io.ts";
import { sample } from "../../../support/tiers.ts";
import {
  coarseLayouts,
  exactLayouts,
  type Layout,
  serverNamePrefixes,
  timelessLayouts,
} from "../support/collectors.ts";
import { interleaveLogs, parseRecordedLog, type RecordedEntry } from "../support/layouts.ts";
import { read, readOriginal, recordings } from "../support/recordings.ts";

const logs = recordings.find(({ name }) => name === "leader-crash")?.logs ?? [];

const apacheLayout: Layout = (line) => [
  `${line.at} [myid:${line.myid}] - ${line.level.padEnd(5)} [${line.thread}:${line.place}] - ${line.message}`,
  ...line.below,
];

type Event = Record<string, unknown>;

/** Returns the logs of all servers, rewritten in `layout`, by file name. */
function rewriteLogs(layout: Layout): Record<string, string> {
  const written = logs.map(({ file, text }) => {
    const sid = /\d+/.exec(file)?.[0] as string;
    return [
      file,
      `${parseRecordedLog(text)
        .flatMap((line) => layout(line, sid))
        .join("\n")}\n`,
    ] as const;
  });
  return Object.fromEntries(written);
}

/** Returns the trace of all elections, without the fields that depend on the layout: timestamps and line references. */
async function traceLayout(layout: Layout): Promise<Event[]> {
  const files = rewriteLogs(layout);
  const { code, out, err } = await run(["trace", ...Object.keys(files), "--all"], { files });
  expect({ code, err }).toEqual({
    code: 0,
    err: expect.not.stringMatching(/in an unknown format|nothing about elections|unknown which server/),
  });
  const events = out
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as Event);
  return events.map(({ at, log, logs, ...event }) => event);
}

test.each(sample(Object.entries({ ...coarseLayouts, ...timelessLayouts })))(
  "the same lines are read without milliseconds or without timestamps: %s",
  async (_, layout) => {
    for (const { file, text } of logs) {
      const sid = /\d+/.exec(file)?.[0] as string;
      const { records } = await read(
        `${parseRecordedLog(text)
          .flatMap((line) => layout(line, sid))
          .join("\n")}\n`,
        { file },
      );
      const said = ({ sid, entry, cause }: (typeof records)[number]) => ({ sid, entry, cause });
      expect(records.map(said)).toEqual((await readOriginal(text)).map(said));
    }
  },
);

/** Returns, for each election, the LOOKING servers with their reasons, and the outcome. */
async function listElections(layout: Layout): Promise<Event[]> {
  const files = rewriteLogs(layout);
  const { out } = await run(["trace", ...Object.keys(files), "--list", "--json"], { files });
  const sorted = (looking: readonly Event[]) => looking.map(({ sid, reason }) => `${sid} ${reason}`).sort();
  return (JSON.parse(out) as { looking: Event[]; outcome: Event }[]).map(({ looking, outcome }) => {
    return { looking: sorted(looking), outcome };
  });
}

test.each(sample(Object.entries(coarseLayouts), 2))(
  "the elections are the same without milliseconds: %s",
  async (_, layout) => {
    expect(await listElections(layout)).toEqual(await listElections(apacheLayout));
  },
);

test.each(sample(Object.entries(timelessLayouts), 2))(
  "the leaders are the same without timestamps: %s",
  async (_, layout) => {
    const leaders = async (layout: Layout) =>
      (await listElections(layout)).map(({ outcome }) => outcome as Event).filter(({ kind }) => kind === "elected");
    expect(await leaders(layout)).toEqual(await leaders(apacheLayout));
  },
);

test("a numeric timestamp is shown like the others", async () => {
  const log = (stamp: string) => `${stamp} INFO New election. My id = 1, proposed zxid=0x0\n`;
  const at = async (stamp: string) => (await read(log(stamp))).records.map(({ at, ms }) => [at, ms]);
  expect(await at("1795341211")).toEqual([["2026-11-22T09:53:31Z", 1_795_341_211_000]]);
  expect(await at("1709251199.5")).toEqual([["2024-02-29T23:59:59.500Z", 1_709_251_199_500]]);
  expect(await at("1709251199123")).toEqual([["2024-02-29T23:59:59.123Z", 1_709_251_199_123]]);
  expect(await at("12345")).toEqual([["", 946_684_800_000]]);
});

describe("a recording gives the same trace in unknown layouts", async () => {
  const expected = await traceLayout(apacheLayout);

  test.each(sample(Object.entries(exactLayouts), 5))("%s", async (_, layout) => {
    expect(await traceLayout(layout)).toEqual(expected);
  });
});

describe("rearranged lines", () => {
  const text = logs[0]?.text ?? "";
  const entries = async (log: string) =>
    (await read(log)).records.map(({ at, sid, entry, cause }) => ({ at, sid, entry, cause }));
  const lines = text.trimEnd().split("\n");
  const numbers = async (log: string) => (await read(log)).records.map(({ line }) => line);

  test.each([80, 120, 167])("a line wrapped at %i columns has the line number of its first part", async (width) => {
    const parts = lines.map((line) => line.match(new RegExp(`.{1,${width}}`, "g")) ?? [""]);
    const log = `${parts.flat().join("\n")}\n`;
    expect(await entries(log)).toEqual(await entries(text));
    const starts = parts.map((_, at) => parts.slice(0, at).flat().length + 1);
    expect(await numbers(log)).toEqual((await numbers(text)).map((line) => starts[line - 1]));
  });

  test("a log with a broken line keeps its last lines apart, even without a final line break", async () => {
    const header = (second: number) => `10:00:0${second}.000 [main] INFO  o.a.z.s.q.QuorumPeer -`;
    const broken = `${header(0)} New election. My id = 1,\nproposed zxid=0x0`;
    const states = [1, 2, 3, 4, 5, 6, 7].map((second) => `${header(second)} ${second % 2 ? "FOLLOWING" : "LOOKING"}`);
    const log = [broken, ...states].join("\n");
    expect(await numbers(log)).toEqual([1, 3, 4, 5, 6, 7, 8, 9]);
  });

  test("a newest-first log is read, whether reversed by line or by entry", async () => {
    const isBegin = (line: string) => /^\d{4}-/.test(line);
    const blocks = lines.reduce<string[][]>((all, line) => {
      if (isBegin(line)) all.push([line]);
      else all.at(-1)?.push(line);
      return all;
    }, []);
    const whole = [...lines].reverse();
    const byEntry = [...blocks].reverse().flat();
    for (const order of [whole, byEntry]) {
      const log = `${order.join("\n")}\n`;
      expect(await entries(log)).toEqual(await entries(text));
      const found = await read(log);
      expect(found.records.every(({ at, line }) => order[line - 1]?.startsWith(at) === true)).toBe(true);
    }
    const first = (await read(text)).records[0]?.line ?? 1;
    const withoutFinalNewline = lines
      .slice(first - 1)
      .reverse()
      .join("\n");
    expect(await entries(withoutFinalNewline)).toEqual(await entries(`${withoutFinalNewline}\n`));
  });

  test("a log without line breaks is read", async () => {
    const said = lines.filter((line) => /^\d{4}-.*(?:New election|Notification: |- [LF]O[A-Z]+ING$)/.test(line));
    expect(said.length).toBeGreaterThan(20);
    for (const between of [" ", ""])
      expect(await entries(`${said.join(between)}\n`)).toEqual(await entries(`${said.join("\n")}\n`));
    const flat =
      "2026-11-22 09:42:08,070 [myid:1] - WARN  [a:B@1] - Cannot open channel to 3 at election address zk3/10.0.0.3:3888";
    const [record] = (
      await read(`${flat}java.net.ConnectException: Connection refused\tat java.net.Socket.connect(Socket.java:1)\n`)
    ).records;
    expect(record).toMatchObject({
      entry: { to: 3, address: "zk3/10.0.0.3:3888" },
      cause: "java.net.ConnectException: Connection refused",
    });
  });

  test("several files printed by tail are read", async () => {
    const confluent = (state: string) =>
      `[2026-11-22 09:42:08,070] INFO ${state} (org.apache.zookeeper.server.quorum.QuorumPeer)\n`;
    const log = `==> zk1/zookeeper.log <==\n${confluent("LOOKING")}\n==> zk2/zookeeper.log <==\n${confluent("FOLLOWING")}`;
    expect((await read(log)).records.map(({ sid, stream }) => [sid, stream])).toEqual([
      [1, 0],
      [2, 1],
    ]);
  });
});

test.each(Object.entries(serverNamePrefixes))(
  "servers without ids in one log are identified by name: %s",
  async (_, name) => {
    const confluent = (line: RecordedEntry) =>
      `[${line.at}] ${line.level} ${line.message} (org.apache.zookeeper.server.quorum.QuorumPeer)`;
    const all = logs.map(({ file, text }) => {
      const lines = parseRecordedLog(text).filter(({ message }) => !/my ?id/i.test(message));
      return { sid: /\d+/.exec(file)?.[0] as string, lines };
    });
    const { records, warnings } = await read(interleaveLogs(all, confluent, (line, sid) => name(Number(sid), line)));
    const counted = (sid: string) => records.filter((record) => record.sid === Number(sid)).length;
    const expected = await Promise.all(
      all.map(async ({ sid, lines }) => {
        const own = await read(lines.flatMap((line) => [confluent(line), ...line.below, ""]).join("\n"), {
          file: `zk${sid}.log`,
        });
        return [sid, own.records.length];
      }),
    );
    expect(all.map(({ sid }) => [sid, counted(sid)])).toEqual(expected);
    expect(warnings.filter(({ kind }) => kind === "assumed-server")).toHaveLength(all.length);
  },
);

describe("a JSON line with more than a message", () => {
  const object = (sid: number, message: string, stack = "") =>
    `${JSON.stringify({ "@timestamp": "2026-11-22T09:42:08.070Z", message, thread_name: `QuorumPeer[myid=${sid}]`, ...(stack && { stack_trace: stack }) })}\n`;

  test("the server is taken from the thread name", async () => {
    const { records } = await read(object(1, "LOOKING") + object(2, "LOOKING") + object(1, "FOLLOWING"));
    expect(records.map(({ sid, stream }) => [sid, stream])).toEqual([
      [1, 0],
      [2, 1],
      [1, 0],
    ]);
  });

  test("failures in the exception are found too", async () => {
    const stack =
      "java.lang.RuntimeException: My id 4 not in the peer list\n\tat org.apache.zookeeper.server.quorum.QuorumPeer.start(QuorumPeer.java:1)";
    const { records } = await read(object(4, "Unexpected exception, exiting abnormally", stack), {
      patterns: failurePatterns,
    });
    expect(records.map(({ line, entry }) => [line, entry.kind === "failure" && entry.signature])).toContainEqual([
      1,
      "not-in-list",
    ]);
  });

  test("the exception's message is kept separate from the line's, however long it is", async () => {
    const error = {
      type: "java.net.UnknownHostException",
      message: `zoo1.example: Name or service not known${" ".repeat(99)}.`,
    };
    const message = "Cannot open channel to 1 at election address zoo1.example:3888";
    const { records } = await read(
      `${object(2, "LOOKING")}${JSON.stringify({ "@timestamp": "2026-11-22T09:42:08.070Z", message, error })}\n`,
    );
    expect(records.at(-1)).toMatchObject({
      entry: { kind: "unreachable", to: 1 },
      cause: expect.stringContaining("java.net.UnknownHostException: zoo1"),
    });
  });
});

test("a failure recognized by part of its text does not take the whole line as its message", async () => {
  const log =
    "zk-1 zookeeper 2026-11-22 09:42:08,070 [myid:1] - ERROR [main:QuorumPeerMain@99] - Invalid config, exiting abnormally\n";
  const { records } = await read(log, { patterns: failurePatterns });
  expect(records.map(({ entry }) => entry)).toMatchObject([
    { signature: "invalid-config", args: { text: "Invalid config, exiting abnormally" } },
  ]);
});

test("formatting a date is the inverse of parsing it", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: -700_000, max: 2_900_000 }), (days) => {
      const [year, month, day] = dateOf(days).split("-").map(Number);
      expect(daysFromCivil(year as number, month as number, day as number)).toBe(days);
    }),
    { seed: 7 },
  );
});
