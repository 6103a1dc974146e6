/** Ordinary ways to save the same events. None of them may change the answer. */

import { gzipSync } from "node:zlib";
import type { Answer } from "./answers.ts";
import {
  allTimes,
  apacheLayout,
  formatEntry,
  formatTime,
  hasApacheLayout,
  hourMs,
  type Input,
  idOf,
  type Log,
  mapEntries,
  mapLogs,
  timeOf,
  timesOf,
} from "./inputs.ts";

/** Returns undefined if the way would lose or add information for this input. */
export type Way = (input: Input, answer: Answer) => Input | undefined;

const both =
  (first: Way, second: Way): Way =>
  (input, answer) => {
    const changed = first(input, answer);
    return changed && second(changed, answer);
  };

const encode =
  (toBytes: NonNullable<Log["encode"]>, suffix = ""): Way =>
  (input) =>
    mapLogs(input, (log) => ({ ...log, name: log.name + suffix, encode: toBytes }));

/** `age` is 1 for the newest of the rotated files. */
type Rename = (name: string, age: number, ms: number) => string;

const byNumber: Rename = (name, age) => `${name}.${age}`;

/** @param findCuts returns the index of the first entry of each file but the oldest */
function rotate(rename: Rename, findCuts = (count: number) => [count / 3, (2 * count) / 3]): Way {
  return (input) =>
    mapLogs(input, (log) => {
      const cuts = [0, ...findCuts(log.entries.length).map(Math.floor)];
      return cuts.map((cut, at) => {
        const entries = log.entries.slice(cut, cuts[at + 1]);
        const age = cuts.length - 1 - at;
        return { name: age === 0 ? log.name : rename(log.name, age, timesOf(entries)[0] ?? 0), entries };
      });
    });
}

function moveFiles({ logs, others }: Input, rename: (name: string) => string): Input {
  return {
    logs: logs.map((log) => ({ ...log, name: rename(log.name) })),
    others: Object.fromEntries(Object.entries(others).map(([name, content]) => [rename(name), content])),
  };
}

/** The logs as they were when `share` of all entries had been written. */
function fetchEarlier(input: Input, share: number): Input {
  const times = allTimes(input);
  const untilMs = times[Math.floor(times.length * share)] ?? 0;
  return mapEntries(input, (entries) => entries.filter((entry) => !(timeOf(entry) > untilMs)));
}

function combine(one: Input, other: Input): Input {
  return { logs: [...one.logs, ...other.logs], others: { ...one.others, ...other.others } };
}

const addOutFile =
  (select: (entries: readonly string[]) => readonly string[]): Way =>
  (input) =>
    mapLogs(input, (log) => [log, { name: log.name.replace(".log", ".out"), entries: select(log.entries) }]);

/** Two fetches of the last lines, which overlap. */
const fetchTwice: Way = (input) =>
  mapLogs(input, ({ name, entries }) => [
    { name: `monday/${name}`, entries: entries.slice(0, Math.floor(entries.length * 0.7)) },
    { name: `tuesday/${name}`, entries: entries.slice(Math.floor(entries.length * 0.3)) },
  ]);

const numberIn = (name: string) => Number(/\d+/.exec(name)?.[0]);

/** A file's name may be dropped, or moved to a prefix, only if it says the same as the id in the lines. */
const namesAddNothing = ({ logs }: Input) => logs.every((log) => Number(idOf(log)) === numberIn(log.name));

const hosts = ["alder", "birch", "cedar", "elm", "fir", "hazel", "larch", "oak", "pine"];

/** Logback has the id only on the main thread. Each server's files go to a folder that is named after its host. */
const saveByHost: Way = (input) => {
  if (!namesAddNothing(input)) return undefined;
  const dropId = (entry: string) => (entry.includes(" [main:") ? entry : entry.replace(/\[myid:\d+\]/, "[myid:]"));
  const ids = Object.keys(input.others).flatMap((name) => /^zoo-(\d+)\.cfg$/.exec(name)?.[1] ?? []);
  const others = { ...input.others, ...Object.fromEntries(ids.map((id) => [`myid-${id}`, `${id}\n`])) };
  const { logs } = mapEntries(input, (entries) => entries.map(dropId));
  return moveFiles(
    { logs, others },
    (name) => `${hosts[numberIn(name) - 1]}/${name.replace(/^.*\//, "").replace(/-\d+/, "")}`,
  );
};

function formatProbes(log: Log, count: number, fromMs: number, spanMs: number): string[] {
  const id = idOf(log);
  return Array.from({ length: count }, (_, at) => {
    const text = `Processing ruok command from /10.9.0.5:${32768 + at}`;
    return formatEntry(id, fromMs + (spanMs * at) / count, ["INFO", "NIOWorkerThread-1:NIOServerCnxn@517", text]);
  });
}

export function allServe({ logs }: Input, { serving, missing }: Answer): boolean {
  return missing.length === 0 && String(logs.map(idOf).sort()) === String(serving);
}

/** Time may pass only up to a twist's entry, or if every server serves. */
const addProbesAtEnd: Way = (input, answer) => {
  const isHealthy = allServe(input, answer);
  if (!hasApacheLayout(input) || !(isHealthy || input.logs.some(({ added }) => added))) return undefined;
  return mapEntries(input, (entries, log) => {
    if (!isHealthy && !log.added) return entries;
    const own = entries.filter((entry) => entry !== log.added);
    return [...own, ...formatProbes(log, 300, timesOf(own).at(-1) ?? 0, hourMs), ...entries.slice(own.length)];
  });
};

/** In a gap of less than a second, away from a start, the process was certainly running. */
const addProbesBetween: Way = (input) => {
  if (!hasApacheLayout(input)) return undefined;
  return mapEntries(input, (entries, log) => {
    const gaps = entries.map((entry, at) => {
      const ms = timeOf(entries[at + 1]) - timeOf(entry);
      return ms > 0 && ms < 1000 && !`${entry}${entries[at + 1]}`.includes(" [main:") ? ms : 0;
    });
    const count = Math.ceil(5000 / gaps.filter(Boolean).length);
    return entries.flatMap((entry, at) => {
      const gapMs = gaps[at];
      return gapMs ? [entry, ...formatProbes(log, count, timeOf(entry), gapMs)] : entry;
    });
  });
};

function toLogstash(entry: string): string {
  const [, myid, level, thread, logger, first, rest = ""] = apacheLayout.exec(entry) ?? [];
  if (!level) return entry;
  const text = /^\tat /m.test(rest)
    ? { message: first, stack_trace: rest }
    : { message: `${first}\n${rest}`.trimEnd() };
  const fields = { myid: myid || undefined, level, logger_name: logger, thread_name: thread };
  return `${JSON.stringify({ "@timestamp": new Date(timeOf(entry)), ...fields, ...text })}\n`;
}

/** Puts a prefix before each line. With a `file`, all logs go there by time, but each keeps its own order. */
function addPrefix(prefixOf: (sid: number, ms: number) => string, file?: string): Way {
  const toRows = ({ name, entries }: Log) => {
    let ms = timesOf(entries)[0] ?? 0;
    return entries.map((entry) => {
      ms = Math.max(ms, timeOf(entry) || 0);
      return { ms, text: entry.replace(/^(?=[\s\S])/gm, prefixOf(numberIn(name), ms)) };
    });
  };
  const merge = (logs: readonly Log[]) =>
    logs
      .flatMap(toRows)
      .sort((a, b) => a.ms - b.ms)
      .map(({ text }) => text);
  return (input) => {
    if (!namesAddNothing(input)) return undefined;
    if (file === undefined) return mapEntries(input, (_, log) => merge([log]));
    return { ...input, logs: [{ name: file, entries: merge(input.logs) }] };
  };
}

const toCompose = addPrefix((sid) => `zk${sid}-1  | `, "compose.log");
const formatSyslogTime = (ms: number) =>
  new Date(ms).toUTCString().replace(/^\w+, (\d+) (\w+) \d+ (\S+) GMT/, "$2 $1 $3");

export const ways: Readonly<Record<string, Way>> = {
  crlf: encode((text) => text.replaceAll("\n", "\r\n")),
  // Without a line break, a vote or a limit may be cut.
  "no-final-break": encode((text) => text.replace(/\n$(?<!(?:Notification|max is ).*\n)/, "")),
  "utf-16": encode((text) => Buffer.from(`\ufeff${text}`, "utf16le")),
  gzip: encode((text) => gzipSync(text, { level: 1 }), ".gz"),
  "rotated-numbers": rotate(byNumber),
  "rotated-dates": rotate((name, age, ms) => `${name.slice(0, -3)}${formatTime(ms).slice(0, 10)}.${2 - age}.log`),
  "rotated-often": rotate(byNumber, (count) => Array.from({ length: 19 }, (_, at) => (count * (at + 1)) / 20)),
  "rotated-just-now": rotate(byNumber, (count) => [count - 1]),
  "rotated-by-host": both(saveByHost, rotate(byNumber)),
  "rotated-compose": both(toCompose, rotate(byNumber)),
  "earlier-folder": (input) =>
    combine(
      moveFiles(fetchEarlier(input, 0.6), (name) => `earlier/${name}`),
      moveFiles(input, (name) => `later/${name}`),
    ),
  "earlier-download": (input) =>
    combine(
      moveFiles({ ...fetchEarlier(input, 0.4), others: {} }, (name) => name.replace(".log", " (1).log")),
      input,
    ),
  "overlapping-fetches": fetchTwice,
  "out-of-tail": addOutFile((entries) => entries.slice(-100)),
  "out-of-warnings": addOutFile((entries) => entries.filter((entry) => / - (WARN|ERROR) /.test(entry))),
  "host-names": saveByHost,
  "probes-at-end": addProbesAtEnd,
  "probes-between": addProbesBetween,
  logstash: (input) => (hasApacheLayout(input) ? mapEntries(input, (entries) => entries.map(toLogstash)) : undefined),
  compose: toCompose,
  journald: addPrefix((sid, ms) => `${formatSyslogTime(ms)} zk${sid} zkServer.sh[${800 + sid}]: `),
  "linked-folder": (input) => (input.logs[0]?.name.startsWith("zk1/") ? { ...input, linked: "zk1" } : undefined),
  "reverse-order": (input) => ({
    ...input,
    named: [...input.logs.map(({ name }) => name), ...Object.keys(input.others)].sort().reverse(),
  }),
  "whole-period": (input) => ({ ...input, options: ["--since", "1999-01-01", "--until", "2099-01-01"] }),
};
