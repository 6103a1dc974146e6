import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type Files, openFile } from "../../../../src/library/in-memory-files.ts";
import { diagnose } from "../../../../src/library/logs.ts";
import { classifyFiles } from "../../../../src/real-ensembles/diagnose/input/classify-files.ts";
import { findMiddleFiles } from "../../../../src/real-ensembles/diagnose/input/middle-files.ts";
import { Period } from "../../../../src/real-ensembles/diagnose/input/period.ts";
import { commitPattern } from "../../../../src/real-ensembles/logs/patterns/commits.ts";
import { readLog } from "../../../../src/real-ensembles/logs/read/read-log.ts";
import { sample } from "../../../support/tiers.ts";

const nameOf = (day: number) => `zookeeper.log.${30 - day}`;
const lineOf = (
  day: number,
  message: string,
  level = "INFO ",
  thread = "CommitProcessor:1:LearnerSessionTracker@116",
) => `2026-11-${day} 23:00:00,000 [myid:1] - ${level} [${thread}] - ${message}\n`;

/** November 10 to 28. The first and the last file have over 1 MiB, so the 11th to the 16th are in the middle. */
function rotate(change = (text: string, _day: number) => text): Record<string, string> {
  const files: Record<string, string> = {};
  for (let day = 28; day >= 10; day--) {
    const filler = lineOf(day, "no news ".repeat(400)).repeat(day === 10 || day === 28 ? 330 : 11);
    files[nameOf(day)] = change(filler + lineOf(day, `Committing global session 0x1000${day}`), day);
  }
  return files;
}

function toStreams(files: Record<string, string>): Files {
  async function* stream(text: string) {
    yield Buffer.from(text);
  }
  return Object.fromEntries(Object.entries(files).map(([file, text]) => [file, stream(text)]));
}

const opener = (files: Files) => (file: string) => openFile(file, files, () => {});
const findMiddle = (files: Files, period = new Period()) =>
  findMiddleFiles(Object.keys(files), opener(files), period, 0);

test.each([
  ["are found by their times", () => rotate(), [11, 12, 13, 14, 15, 16]],
  [
    "are fewer if the newest files are empty",
    () => rotate((text, day) => (day > 24 && day < 28 ? "" : text)),
    [11, 12, 13],
  ],
  ["do not exist in a short log", () => rotate((text) => text.slice(0, 10_000)), []],
  ["do not exist among streams", () => toStreams(rotate()), []],
  ["do not exist without dates", () => rotate((text) => text.replace(/^\S+ /gm, "")), []],
  ["do not exist in the output of containers", () => rotate((text) => text.replace(/^(?=.)/gm, "zoo1  | ")), []],
  [
    "do not exist if an id differs",
    () => rotate((text, day) => (day === 13 ? text.replace("myid:1", "myid:2") : text)),
    [],
  ],
])("the middle files %s", async (_, createFiles, days) => {
  expect([...(await findMiddle(createFiles())).keys()]).toEqual(days.map(nameOf));
});

test("the files before --until are an end of the log", async () => {
  const period = Object.assign(new Period(), { hasEndedBy: (ms: number) => ms >= Date.UTC(2026, 10, 15) });
  expect((await findMiddle(rotate(), period)).size).toBe(0);
});

async function readDays(files: Files, days: readonly number[]) {
  const middle = await findMiddle(files);
  const { sources } = await classifyFiles(days.map(nameOf), opener(files), new Set(), () => {}, undefined, middle);
  const read = [];
  for (const { source, tail } of sources) {
    let records = 0;
    for await (const batch of readLog(source, { patterns: [commitPattern], nextStream: () => 0, warn: () => {} }))
      records += batch.length;
    read.push({ records, tail });
  }
  return read;
}

test("a middle file gives no routine record, and keeps only its last line", async () => {
  const kept = (await readDays(rotate(), [16, 17])).map(({ records, tail }) => {
    return { records, entries: tail.end.entries.length, lines: tail.text.trim().split("\n").length };
  });
  expect(kept).toEqual([
    { records: 0, entries: 1, lines: 1 },
    { records: 1, entries: 10, lines: 10 },
  ]);
});

const readRecording = (name: string) =>
  readFileSync(new URL(`../../../../fixtures/logs/${name}/zookeeper-1.log`, import.meta.url), "utf8").replace(
    /^\d{4}-\d\d-\d\d/gm,
    "2026-11-13",
  );
const laterLines = lineOf(13, "no news").repeat(30);

// A stream cannot be read twice, so it is never a middle file.
test.each(
  sample([
    ["an election", readRecording("leader-crash")],
    ["a failed start", readRecording("damaged-log")],
    ["a kill", `${laterLines}Out of memory: Killed process 4242 (java) total-vm:4000kB, anon-rss:2000kB\n`],
    [
      "a client's error",
      "2026-11-13 22:00:00,000 WARN [main-SendThread(zk1:2181):ClientCnxn@1] - Client session timed out, have not heard from server in 4000ms\n",
    ],
  ]),
)("%s in a middle file is diagnosed as in any other", async (_, lines) => {
  const files = rotate((text, day) => (day === 13 ? lines + laterLines : text));
  expect((await findMiddle(files)).has(nameOf(13))).toBe(true);
  const report = await diagnose(files, { format: "json" });
  expect(report).toContain(nameOf(13));
  expect(report).toBe(await diagnose(toStreams(files), { format: "json" }));
});

test.each(["ERROR", "FATAL"])("a middle file keeps a line of level %s, and its exception", async (level) => {
  const error = `${lineOf(13, "The moon is full", level)}java.io.IOException: too bright\n`;
  const files = rotate((text, day) => (day === 13 ? text + error + laterLines : text));
  const [kept] = await readDays(files, [13]);
  expect(kept?.tail.end.errors).toMatchObject([
    { text: "The moon is full", exception: "java.io.IOException: too bright" },
  ]);
});
