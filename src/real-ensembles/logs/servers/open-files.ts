import { groupBy } from "../../../core/trace/lists.ts";
import { type LogSource, type ReadOptions, readLog } from "../read/read-log.ts";
import type { LogRecord, LogWarning } from "../records.ts";
import { readAheadPerLog, totalReadAhead } from "../server-states/merge-logs.ts";
import { outOfOrderMs } from "../server-states/timed-record.ts";
import { sidFromName } from "../sid-from-name.ts";
import { areCopies } from "./copies.ts";
import { LogFile } from "./log-file.ts";

/** Reads the first records of each file. A file that does not state its server's id may get it from another file. */
export async function openFiles(sources: readonly LogSource[], options: ReadOptions): Promise<LogFile[]> {
  const guessed = new Set<number>();
  const onGuess = (stream: number) => guessed.add(stream);
  const held: LogWarning[] = [];
  let report = (warning: LogWarning): unknown => held.push(warning);
  const reading = { ...options, onGuess, warn: (warning: LogWarning) => report(warning) };
  const files = sources.map((source) => new LogFile(source.file, readLog(source, reading)));
  const count = Math.min(readAheadPerLog, Math.ceil(totalReadAhead / files.length));
  for (const file of files) {
    do await file.readAhead(count);
    while (!file.isRead && file.unused === 0);
  }
  const singles = findSingles(files, guessed);
  const known = findIds(singles);
  const renumbered = options.isFromZero ? findIdsFromZero(singles) : [];
  const ids = new Map([...renumbered, ...known]);
  for (const [file, sid] of ids) file.records = file.records.map((record) => ({ ...record, sid }));
  report = (warning) => {
    const file = isGuessWarning(warning) ? files.find(({ name }) => name === warning.file) : undefined;
    const sid = file && ids.get(file);
    if (sid === undefined) options.warn(warning);
    else if (file && !known.has(file)) options.warn({ ...warning, args: warning.args.with(0, sid) });
  };
  for (const warning of held) report(warning);
  return files;
}

function isGuessWarning({ kind }: LogWarning): boolean {
  return kind === "assumed-server" || kind === "voted-server";
}

/** A file with the lines of only one server. */
interface Single {
  readonly file: LogFile;
  readonly first: LogRecord;
  readonly last: LogRecord;
  /** Whether its lines show the id. */
  readonly isStated: boolean;
}

/** Oldest first. */
function findSingles(files: readonly LogFile[], guessed: ReadonlySet<number>): Single[] {
  const singles = files.flatMap((file): Single[] => {
    const [first] = file.records;
    const last = file.records.at(-1);
    if (!first || !last || file.records.some(({ stream }) => stream !== first.stream)) return [];
    return [{ file, first, last, isStated: !guessed.has(first.stream) }];
  });
  return singles.sort((a, b) => a.first.ms - b.first.ms);
}

/** `zk0.log` is first taken for the log of server 1. The other logs may show that the ids also count from 0. */
function findIdsFromZero(singles: readonly Single[]): [LogFile, number][] {
  const numbered = singles.flatMap((one) => {
    const number = sidFromName(one.file.name, false);
    return number === undefined ? [] : { ...one, number };
  });
  const stated = numbered.filter(({ isStated }) => isStated);
  if (stated.length === 0 || stated.some(({ first, number }) => first.sid !== number)) return [];
  const guessed = numbered.filter(({ isStated, first, number }) => !isStated && first.sid === number + 1);
  return guessed.map(({ file, number }) => [file, number]);
}

/** A stated id also holds for the copies of its file, and for its rotations unless one states another id. */
function findIds(singles: readonly Single[]): Map<LogFile, number> {
  const ids = new Map<LogFile, number>();
  for (const rotations of groupBy(singles, ({ file }) => file.stem)) {
    const stated = rotations.filter(({ isStated }) => isStated);
    if (new Set(stated.map(({ first }) => first.sid)).size > 1) continue;
    let [known] = stated;
    for (const one of rotations) {
      if (one.isStated) known = one;
      else if (known && !overlap(one, known)) ids.set(one.file, known.first.sid);
    }
  }
  const named = singles.filter(({ file, first }) => ids.has(file) || first.sid >= 0);
  for (const { file, first } of singles) {
    if (ids.has(file) || first.sid >= 0) continue;
    const original = named.find((other) => areCopies(file.records, other.file.records));
    if (original) ids.set(file, ids.get(original.file) ?? original.first.sid);
  }
  return ids;
}

function overlap(one: Single, other: Single): boolean {
  return one.first.ms < other.last.ms - outOfOrderMs && other.first.ms < one.last.ms - outOfOrderMs;
}
