/** Recordings as lists of entries, and the twists that make further inputs from them. */

import { readdirSync, readFileSync, statSync } from "node:fs";
import { gunzipSync } from "node:zlib";

export interface Log {
  readonly name: string;
  /** An entry is a line with a timestamp, and the stack trace below it. */
  readonly entries: readonly string[];
  readonly encode?: (text: string) => string | Buffer;
  /** The last entry, if a twist added it. */
  readonly added?: string;
}

export interface Input {
  readonly logs: readonly Log[];
  readonly others: Readonly<Record<string, string | Buffer>>;
  /** The files to name on the command line. By default, their folder is named. */
  readonly named?: readonly string[];
  /** A folder to replace with a link to it. */
  readonly linked?: string;
  readonly options?: readonly string[];
}

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;

export const formatTime = (ms: number) => new Date(ms).toISOString().slice(0, 23).replace("T", " ").replace(".", ",");
export const timeOf = (entry = "") =>
  Date.parse(`${entry.replace(/^\[/, "").slice(0, 23).replace(" ", "T").replace(",", ".")}Z`);
export const timesOf = (entries: readonly string[]) => entries.map(timeOf).filter(Number.isFinite);
export const allTimes = ({ logs }: Input) => logs.flatMap(({ entries }) => timesOf(entries)).sort((a, b) => a - b);
export const endOf = (input: Input) => allTimes(input).at(-1) ?? 0;
export const idOf = ({ entries }: Log) => /\[myid:(\d+)\]/.exec(entries.join(""))?.[1] ?? "";

export const apacheLayout = /^\S+ \S+ \[myid:(\d*)\] - (\w+) +\[(.*?):([\w.$]+)@\d+\] - (.*)\n?([\s\S]*)$/;
export const hasApacheLayout = ({ logs }: Input) =>
  logs.every(({ entries }) => entries.some((one) => apacheLayout.test(one)));

export type Message = readonly [level: string, place: string, text: string];

export function formatEntry(id: string, ms: number, [level, place, text]: Message): string {
  return `${formatTime(ms)} [myid:${id}] - ${level.padEnd(5)} [${place}] - ${text}\n`;
}

export const stackTrace = (exception: string) => `\n${exception}\n\tat java.base/java.lang.Thread.run(Thread.java:840)`;

export function mapLogs(input: Input, change: (log: Log) => Log | Log[]): Input {
  return { ...input, logs: input.logs.flatMap(change).filter(({ entries }) => entries.length > 0) };
}

export function mapEntries(input: Input, change: (entries: readonly string[], log: Log) => readonly string[]): Input {
  return mapLogs(input, (log) => ({ ...log, entries: change(log.entries, log) }));
}

/** Rotated files are joined. */
export function readRecording(folder: string): Input {
  const texts = new Map<string, string>();
  const others: Record<string, Buffer> = {};
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  for (const name of names.sort((a, b) => b.localeCompare(a, "en", { numeric: true }))) {
    if (!statSync(`${folder}/${name}`).isFile() || /(truth\.json|observed\.txt|\.md)$/.test(name)) continue;
    const bytes = readFileSync(`${folder}/${name}`);
    const log = /^(.+\.log)(\.\d+)?(\.gz)?$/.exec(name)?.[1];
    if (log) texts.set(log, `${texts.get(log) ?? ""}${name.endsWith(".gz") ? gunzipSync(bytes) : bytes}`);
    else others[name] = bytes;
  }
  const entryStart = /(?<=\n)(?=\[?(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d[,.]\d{3})/;
  return { logs: Array.from(texts, ([name, text]) => ({ name, entries: text.split(entryStart) })).reverse(), others };
}

function startAlone(day: number): string[] {
  const messages: Message[] = [
    ["INFO", "main:QuorumPeerConfig@177", "Reading configuration from: /conf/zoo.cfg"],
    ["WARN", "main:QuorumPeerMain@139", "Either no config or no quorum defined in config, running in standalone mode"],
    ["INFO", "main:NIOServerCnxnFactory@660", "binding to port 0.0.0.0/0.0.0.0:2181"],
    ["INFO", "main:FileTxnSnapLog@479", `Snapshotting: 0x${day}0 to /data/version-2/snapshot.${day}0`],
    ["INFO", "SyncThread:0:FileTxnLog@284", `Creating new log file: log.${day}1`],
  ];
  return messages.map((message, at) => formatEntry("", Date.UTC(2026, 10, day, 9) + at * 200, message));
}

/** No recording has a standalone server. This one was started on three days. */
export const standalone: Input = {
  logs: [{ name: "zookeeper.log", entries: [11, 12, 13].flatMap(startAlone) }],
  others: {},
};

/** Returns undefined if the twist does not fit. `serving` has the servers that serve at the end. */
type Twist = (input: Input, serving: readonly number[]) => Input | undefined;

/** An hour after its log ended, a server that serves logs one more entry. */
function addLastEntry(message: Message): Twist {
  return (input, serving) => {
    const chosen = input.logs.find((log) => serving.includes(Number(idOf(log))));
    if (!chosen) return undefined;
    const added = formatEntry(idOf(chosen), (timesOf(chosen.entries).at(-1) ?? 0) + hourMs, message);
    return mapLogs(input, (log) => (log === chosen ? { ...log, added, entries: [...log.entries, added] } : log));
  };
}

/** Keeps only what was logged after the last election and synchronization. */
function keepLateEntries(input: Input): Input | undefined {
  const settledMs = endOf(mapEntries(input, (entries) => entries.filter((entry) => entry.includes("myid="))));
  const { logs } = mapEntries(input, (entries) => entries.filter((entry) => timeOf(entry) > settledMs));
  const committing = logs.filter(({ entries }) => entries.join("").includes("Committing global session"));
  return committing.length === input.logs.length ? { logs, others: {} } : undefined;
}

export const twists: Readonly<Record<string, Twist>> = {
  error: addLastEntry([
    "ERROR",
    "SyncThread:1:DataTree@451",
    `Cannot go on${stackTrace("java.io.IOException: bad table")}`,
  ]),
  harmless: addLastEntry([
    "ERROR",
    "CommitProcessor:1:DataTree@286",
    `Could not send the response${stackTrace("java.nio.channels.CancelledKeyException")}`,
  ]),
  refusal: addLastEntry(["WARN", "AcceptThread:RateLogger@57", "Too many connections from /10.9.0.7 - max is 60"]),
  late: keepLateEntries,
};
