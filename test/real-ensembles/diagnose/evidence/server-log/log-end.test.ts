import { expect, test } from "vitest";
import {
  burstBeforeExit,
  lastBurst,
  toErrors,
} from "../../../../../src/real-ensembles/diagnose/evidence/server-log/last-errors.ts";
import {
  type FileEnd,
  summarizeEnd,
  type TailSummary,
} from "../../../../../src/real-ensembles/diagnose/evidence/server-log/log-end.ts";
import { TailBuffer } from "../../../../../src/real-ensembles/diagnose/evidence/server-log/tail-buffer.ts";
import type { LogEntry } from "../../../../../src/real-ensembles/logs/read/log-end-reader.ts";
import { broken, type Case, exit, looks, start, summarize, vote } from "./lines.ts";

/** An entry is written as "SECONDS LEVEL MESSAGE". */
function entriesOf(lines: readonly string[]): LogEntry[] {
  return lines.flatMap((source, index) => {
    const [, at, level, text = ""] = /(\d+) ([A-Z]+) (.*)/.exec(source) ?? [];
    return at
      ? { sid: 2, stream: 0, line: index + 1, at, ms: Number(at) * 1000, level, text, source, exception: null }
      : [];
  });
}

function fileOf(lines: readonly string[], { isWhole = true, isShared = false } = {}): FileEnd {
  const tail = { text: `${lines.join("\n")}\n`, isWhole } as TailBuffer;
  return { entries: entriesOf(lines), tail, isShared, isEndMissing: false };
}

const lineAt = (ms: number) => ({ file: "zk2.log", line: 1, at: "", ms, text: "" });
const endOf = (...files: FileEnd[]) => summarizeEnd(lineAt(500), files);
const banner = "ZooKeeper JMX enabled by default";
const reading = "INFO Reading configuration from: zoo.cfg";
const plain = { hasInfoLines: false, isStarting: false, hasStartBanner: false, isGrepOutput: false, name: undefined };

test.each<[string[], object]>([
  [["2 WARN first", "", "stack", "1 WARN second"], { ms: 2000, length: 3 }],
  [["only", "messages"], { ms: 500, length: 2 }],
  [["1 WARN a", "2 DEBUG b"], { hasInfoLines: true }],
  [["1 TRACE a"], { hasInfoLines: true }],
  [["1 INFO Server environment:os.name=Linux"], { hasInfoLines: true, isStarting: true }],
  [[`zoo2 | ${banner}`, "zoo2 | 1 WARN a"], { name: "zoo2", hasStartBanner: true }],
  [[`zoo1 | ${banner}`, "zoo2 | 1 WARN a"], { name: "zoo2" }],
  [["[pod/zk-1/zk] 1 WARN a"], { name: "zk-1" }],
  [["1 WARN alone", banner], {}],
  [["1 WARN Next Election", "2 WARN ELECTION TOOK"], { isGrepOutput: true }],
  [["1 WARN election", "2 WARN election", "3 WARN other"], {}],
])("the end %j shows %j", (lines, expected) => {
  expect(endOf(fileOf(lines))).toMatchObject({ ...plain, ...expected });
});

test("lines count only if they are known to be all of one server's", () => {
  expect(endOf(fileOf([banner, "1 WARN a"], { isWhole: false }))).toMatchObject({ ...plain, length: undefined });
  expect(endOf(fileOf([banner, "1 WARN a"], { isShared: true }))?.length).toBe(1);
  expect(endOf(fileOf(["bare"], { isShared: true }))).toBeUndefined();
  expect(endOf(fileOf(["bare"], { isWhole: false }))).toBeUndefined();
});

test("an older rotation adds to the newest file, in any order, and a copy adds nothing", () => {
  const older = fileOf([
    banner,
    `1 ${reading}`,
    "2 INFO Established session 0x1",
    "3 INFO Committing global session 0x1",
  ]);
  const newer = fileOf(["8 WARN same", "9 WARN same"]);
  expect(endOf(older, newer)).toMatchObject({
    ms: 9000,
    hasInfoLines: true,
    hasStartBanner: true,
    lastStartMs: 1000,
    lastSessionMs: 2000,
    lastCommitMs: 3000,
    length: undefined,
    isGrepOutput: false,
  });
  expect(endOf(newer, newer, older)).toEqual(endOf(older, newer));
  expect(endOf(fileOf(["9 WARN same"]), newer, newer)).toEqual(endOf(newer));
});

test.each<Case<object>>([
  ["ends an earlier role", [1, start, "LEADING"], { state: undefined, isStarting: true, until: 5000 }],
  ["keeps a later role", [1, start, 5, "LEADING"], { state: "LEADING", isStarting: false }],
  ["keeps a later election", [6, looks], { state: "LOOKING", until: 6000 }],
  ["keeps a role that only a vote shows", [6, start, looks, vote(1, { myState: "LEADING" })], { state: "LEADING" }],
  ["keeps a role despite one LOOKING vote", [6, "LEADING", 9, vote(1)], { state: "LEADING" }],
  ["changes no unknown state", broken(1), { isStarting: false, hasInfoLines: true, hasElectionStart: false }],
])("a configuration that is read at 5 s %s", (_, lines, expected) => {
  const log = summarize(lines);
  log.addTailSummary(endOf(fileOf([`5 ${reading}`])) as TailSummary);
  expect(log).toMatchObject(expected);
});

const errorsAt = (...seconds: number[]) =>
  toErrors("zk2.log", entriesOf([...seconds.map((time) => `${time} ERROR failed`), `99 ERROR ${exit(1)}`]));

test("the errors of several files are merged in time order, without copies", () => {
  const log = summarize(start);
  log.addErrors(errorsAt(2, 3));
  log.addErrors(errorsAt(1, 2));
  expect(log.errors.map(({ errorLine }) => errorLine.ms)).toEqual([1000, 2000, 3000]);
});

test.each([
  [5, ["5", "6"]],
  [4, ["5"]],
  [36, ["5", "6"]],
  [37, []],
])("an exit at %i s may be due to the last burst of errors, at %j", (seconds, times) => {
  expect(burstBeforeExit(errorsAt(1, 5, 6), lineAt(seconds * 1000)).map(({ errorLine }) => errorLine.at)).toEqual(
    times,
  );
});

test("a burst keeps at most 20 errors", () => {
  expect(lastBurst(errorsAt(...Array(21).keys()))).toHaveLength(20);
});

async function tailOf(...chunks: string[]): Promise<TailBuffer> {
  const tail = new TailBuffer();
  async function* read() {
    for (const chunk of chunks) yield Buffer.from(chunk);
  }
  for await (const _ of tail.watch(read()));
  return tail;
}

const filler = `${"word ".repeat(19)}word\n`;

test("the tail of a long file is its last 32 KiB, in whole lines", async () => {
  const tail = await tailOf(filler.repeat(400), "end\n");
  expect(tail).toMatchObject({ text: `${filler.repeat(327)}end\n`, isWhole: false, linesPerContainer: undefined });
  tail.shorten(() => true);
  expect(tail).toMatchObject({ text: `${filler.repeat(10)}end\n`, isWhole: false });
});

test("a whole file that is shortened keeps its harmless lines and its line numbers", async () => {
  const harmless = "caught end of stream exception\n";
  const tail = await tailOf(harmless, filler.repeat(12));
  tail.shorten(() => false);
  expect(tail.text).toBe(harmless + filler.repeat(12));
  tail.shorten(() => true);
  expect(tail).toMatchObject({ text: `${harmless}\n\n${filler.repeat(10)}`, firstLine: 1, isWhole: true });
});

test("each container has its last release, even if a chunk ends inside the line", async () => {
  const key = "Server environment:zookeeper.version=";
  const tail = await tailOf(
    `${key}3.4.6-a\na | ${key}3.5.9-a\nb | ${key}3.6.4-a\nb | ${key}?\na | ${key}3.`,
    "8.4-a\n",
  );
  expect(tail.releases).toEqual(["3.4.6", "3.8.4", "3.6.4"]);
});

test("containers have a common line count only if all counts are equal", async () => {
  expect((await tailOf("a | 1\nb | 1\na | 2\nb | 2\n")).linesPerContainer).toBe(2);
  expect((await tailOf("a | 1\nb | 1\na | 2\n")).linesPerContainer).toBeNull();
});

test("a damaged log gives at most 1000 releases", async () => {
  const lines = Array.from({ length: 1001 }, (_, index) => `zk${index} | Server environment:zookeeper.version=3.8.4\n`);
  expect((await tailOf(lines.join(""))).releases).toHaveLength(1000);
});
