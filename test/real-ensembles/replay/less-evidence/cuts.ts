/** Cuts recordings as restarts and people do. It shares no code with the program, so that it can judge the answers. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { logsFolder } from "../../logs/support/recordings.ts";
import { type Logs, textOf } from "../support/trace-logs.ts";

/** A line of a stack trace has the time of the line above it. */
interface Line {
  readonly text: string;
  readonly ms: number;
}

export interface ServerLog {
  readonly file: string;
  readonly sid: number;
  readonly config: string | undefined;
  readonly lines: readonly Line[];
}

/** A process, from its first election to its last line. */
export interface Life {
  readonly fromMs: number;
  readonly toMs: number;
}

/** NaN if the text does not start with a timestamp. */
export function parseTime(text = ""): number {
  const [, day, time, millis] = /^\[?(\d{4}-\d\d-\d\d).([\d:]{8})[,.](\d{3})/.exec(text) ?? [];
  return Date.parse(`${day}T${time}.${millis}Z`);
}

const isStart = ({ text }: Line) => /Reading configuration from: \S+\.cfg\b(?!\.)/.test(text);

export function readServerLogs(name: string): ServerLog[] {
  const files = readdirSync(join(logsFolder, name));
  return files.flatMap((file) => {
    const sid = Number(/(\d+)\.log$/.exec(file)?.[1]);
    if (!sid) return [];
    const config = files.find((other) => other.endsWith(`${sid}.cfg`));
    const lines: Line[] = [];
    for (const text of textOf(name, file).split(/(?<=\n)/)) {
      lines.push({ text, ms: parseTime(text) || (lines.at(-1)?.ms ?? 0) });
    }
    return { file, sid, config: config && textOf(name, config), lines };
  });
}

export function findLives({ lines }: ServerLog): Life[] {
  const starts = [0, ...lines.flatMap((line, index) => (isStart(line) ? index : []))];
  return starts.flatMap((start, index) => {
    const own = lines.slice(start, starts[index + 1]);
    const election = own.find(({ text }) => text.includes("New election"));
    return election ? { fromMs: election.ms, toMs: own.at(-1)?.ms ?? election.ms } : [];
  });
}

/** The recording as it was before up to four restarts. Its zoo.cfg describes only the end. */
export function listEarlierEnds(logs: readonly ServerLog[]): ServerLog[][] {
  const restarts = logs.flatMap(({ lines }) => lines.filter(isStart).slice(1)).map(({ ms }) => ms);
  restarts.sort((a, b) => a - b);
  const apart = restarts.filter((ms, index) => ms - (restarts[index - 1] ?? 0) >= 2000);
  const ends = apart.filter((_, index) => index % Math.ceil(apart.length / 4) === 0);
  return ends.map((endMs) =>
    logs
      .map((log) => ({ ...log, config: undefined, lines: log.lines.filter(({ ms }) => ms < endMs) }))
      .filter(({ lines }) => lines.length > 0),
  );
}

/** `findStart` returns the index of the first line to keep. A negative one counts from the end. */
export function toFiles(logs: readonly ServerLog[], findStart: (lines: readonly Line[]) => number = () => 0): Logs {
  const join = (lines: readonly Line[]) => lines.map(({ text }) => text).join("");
  return Object.fromEntries(logs.map(({ file, lines }) => [file, join(lines.slice(findStart(lines)))]));
}

/** What is left if each start overwrites the log, as with zkServer.sh. */
export function fromLastStart(logs: readonly ServerLog[]): Logs {
  return toFiles(logs, (lines) => Math.max(0, lines.findLastIndex(isStart)));
}

/** By name: the logs as they were at quiet moments, with one of them missing or copied early, alone, and as tails. */
export function listUnevenCuts(logs: readonly ServerLog[]): Map<string, Logs> {
  const times = [...new Set(logs.flatMap(({ lines }) => lines.map(({ ms }) => ms)))].sort((a, b) => a - b);
  const quiet = times.filter((ms, index) => ms > 0 && (times[index + 1] ?? ms) - ms > 1500);
  const ends = [1, 2].flatMap((third) => quiet[Math.floor((quiet.length * third) / 3)] ?? []);
  const until = (log: ServerLog, endMs: number) => ({ ...log, lines: log.lines.filter(({ ms }) => ms <= endMs) });
  const cuts = new Map([
    ["whole", toFiles(logs)],
    ["50 lines", toFiles(logs, () => -50)],
  ]);
  for (const [index, endMs] of ends.entries())
    cuts.set(`end ${index + 1}`, toFiles(logs.map((log) => until(log, endMs))));
  for (const log of logs.slice(-3)) {
    const others = logs.filter((other) => other !== log);
    cuts.set(`only S${log.sid}`, toFiles([log]));
    cuts.set(`without S${log.sid}`, toFiles(others));
    cuts.set(`S${log.sid} copied early`, toFiles([...others, until(log, ends.at(-1) ?? Number.POSITIVE_INFINITY)]));
  }
  return cuts;
}

/** By name. A single log comes from a server that still works: the first such server, and the last. */
export function listCuts(logs: readonly ServerLog[], working: readonly number[]): Map<string, Logs> {
  const singles = logs.filter(({ sid }) => sid === working[0] || sid === working.at(-1));
  const shortTails = (some: readonly ServerLog[], config: string | undefined) => {
    return { ...toFiles(some, () => -20), ...(config && { "zoo.cfg": config }) };
  };
  const cuts = new Map([
    ["last start", fromLastStart(logs)],
    ["200 lines", toFiles(logs, () => -200)],
    ["20 lines", shortTails(logs, singles[0]?.config)],
  ]);
  for (const log of singles) {
    cuts.set(`only S${log.sid}`, toFiles([log]));
    cuts.set(`20 lines of S${log.sid}`, shortTails([log], log.config));
  }
  return cuts;
}
