/** Reads and cuts the recordings of real servers. It shares no code with the program, so that it can judge a diagnosis. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const folder = join(import.meta.dirname, "../../../../fixtures/logs");

export const recordingNames = readdirSync(folder);

/** A log line together with the stack trace below it. */
interface Entry {
  readonly file: string;
  /** The time in ms, corrected for the server's clock. */
  readonly ms: number;
  readonly text: string;
}

export interface Recording {
  readonly name: string;
  /** Each server's entries, oldest first, by the number in the name of its log. */
  readonly logs: ReadonlyMap<number, readonly Entry[]>;
  /** The zoo.cfg files. Empty if the members change, because the files then only describe the end. */
  readonly configs: Readonly<Record<string, string>>;
}

/** How far clocks were set ahead for a recording, in minutes, by server (test/suites/recordings/README.md). */
const clockOffsets: Readonly<Record<string, Readonly<Record<number, number>>>> = {
  "skewed-clocks": { 2: -2, 3: 1 },
  "time-zones": { 2: -300, 3: 330 },
};

const timestamp = /^\[?(?:(\d{4}-\d\d-\d\d)[ T])?(\d\d:\d\d:\d\d)[,.](\d{3})/;

export function readRecording(name: string): Recording {
  const files = readdirSync(join(folder, name));
  const read = (file: string) => readFileSync(join(folder, name, file), "utf8");
  const logs = new Map<number, Entry[]>();
  // A rolled file with a higher number is older.
  for (const file of files.toSorted().reverse()) {
    const sid = Number(/^zookeeper-(\d+)\.log/.exec(file)?.[1]);
    if (!sid) continue;
    const entries = splitEntries(file, read(file), (clockOffsets[name]?.[sid] ?? 0) * 60_000);
    logs.set(sid, [...(logs.get(sid) ?? []), ...entries]);
  }
  const configs = files.filter((file) => file.endsWith(".cfg")).map((file) => [file, read(file)] as const);
  const isDynamic = configs.some(([, text]) => text.includes("reconfigEnabled=true"));
  return { name, logs, configs: isDynamic ? {} : Object.fromEntries(configs) };
}

function splitEntries(file: string, log: string, offsetMs: number): Entry[] {
  const entries: { file: string; ms: number; text: string }[] = [];
  for (const line of log.split(/(?<=\n)/)) {
    const [, day = "2000-01-01", time, millis] = timestamp.exec(line) ?? [];
    const previous = entries.at(-1);
    if (time) entries.push({ file, ms: Date.parse(`${day}T${time}.${millis}Z`) - offsetMs, text: line });
    else if (previous) previous.text += line;
  }
  return entries;
}

/** Returns the times of all entries, in order. */
export function timesOf({ logs }: Recording): number[] {
  return [...logs.values()].flatMap((entries) => entries.map(({ ms }) => ms)).sort((a, b) => a - b);
}

/** Returns the log files with only the entries between two times. A file without any is left out. */
export function cutLogs({ logs }: Recording, fromMs: number, toMs: number): Record<string, string> {
  const files: Record<string, string> = {};
  for (const { file, ms, text } of [...logs.values()].flat()) {
    if (ms >= fromMs && ms <= toMs) files[file] = (files[file] ?? "") + text;
  }
  return files;
}

const stateLine = /(?: - |INFO )(LOOKING|FOLLOWING|LEADING|OBSERVING)(?: \(org[^\n]*)?\n/;
const startLine = /Reading configuration from: \S+\.cfg\b(?!\.)|Starting quorum peer/;
const quorumLine = /Have quorum of supporters/;

/** Returns the states that a server logged as its own between two times, including the one that it was in at first. */
export function statesDuring({ logs }: Recording, sid: number, fromMs: number, toMs: number): string[] {
  let states = ["STARTING"];
  for (const { ms, text } of logs.get(sid) ?? []) {
    const state = startLine.test(text) ? "STARTING" : stateLine.exec(text)?.[1];
    if (state && ms <= toMs) states = ms < fromMs ? [state] : [...states, state];
  }
  return states;
}

/** Returns whether one process of a server logged both before the first time and after the second. */
export function ranThrough({ logs }: Recording, sid: number, fromMs: number, toMs: number): boolean {
  const entries = logs.get(sid) ?? [];
  const next = entries.find(({ ms }) => ms > toMs);
  if (!next || !entries.some(({ ms }) => ms < fromMs)) return false;
  return !entries.some(({ ms, text }) => ms >= fromMs && ms <= next.ms && startLine.test(text));
}

/** Returns the server that last logged that it has a quorum, up to a time. */
export function lastLeaderWithQuorum({ logs }: Recording, toMs: number): { sid: number; ms: number } | undefined {
  const all = [...logs].flatMap(([sid, entries]) =>
    entries.flatMap(({ ms, text }) => (ms <= toMs && quorumLine.test(text) ? [{ sid, ms }] : [])),
  );
  return all.sort((a, b) => a.ms - b.ms).at(-1);
}
