import { groupBy } from "../../../core/lists.ts";
import type { LogSource, ReadOptions } from "../read/read-log.ts";
import type { LogRecord, LogWarning } from "../records.ts";
import { outOfOrderMs } from "../server-states/timed-record.ts";
import { findNumberedWords, hostOfScriptLog, nameSameHost, scriptLogName, sidFromName } from "../sid-from-name.ts";
import { areCopies } from "./copies.ts";
import type { LogFile } from "./log-file.ts";
import { readFirstRecords } from "./read-in-turn.ts";

/**
 * Reads the first records of each file. A log that does not state its server's id may get it from another file, and
 * loses an id that was guessed from its name if the other logs contradict the guess.
 */
export async function openFiles(sources: readonly LogSource[], options: ReadOptions): Promise<LogFile[]> {
  const guessed = new Set<number>();
  const prefixes = new Map<number, string | undefined>();
  const held: LogWarning[] = [];
  let report = (warning: LogWarning): unknown => held.push(warning);
  const reading: ReadOptions = {
    ...options,
    nextStream(prefix) {
      const stream = options.nextStream(prefix);
      prefixes.set(stream, prefix);
      return stream;
    },
    onGuess: (stream) => guessed.add(stream),
    warn: (warning) => report(warning),
  };
  const files = await readFirstRecords(sources, reading);

  const singles = findSingles(files, guessed);
  const known = findIds(singles);
  const renumbered = options.isFromZero ? findIdsFromZero(singles) : [];
  const ids = new Map([...renumbered, ...known]);
  for (const [file, sid] of ids) file.records = file.records.map((record) => ({ ...record, sid }));

  const unmatched = files.filter((file) => !known.has(file));
  const wrong = findWrongGuesses(listAuthors(unmatched, prefixes), guessed);
  for (const { file, stream } of wrong)
    file.records = file.records.map((record) => (record.stream === stream ? { ...record, sid: unknownSid } : record));

  const filesByName = new Map(files.map((file) => [file.name, file]));
  report = (warning) => {
    const file = isGuessWarning(warning) ? filesByName.get(warning.file) : undefined;
    if (!file) return options.warn(warning);
    const sid = ids.get(file) ?? Number(warning.args[0]);
    const isReplaced = known.has(file) || wrong.some((one) => one.file === file && one.sid === sid);
    if (!isReplaced) options.warn({ ...warning, args: warning.args.with(0, sid) });
  };
  for (const warning of held) report(warning);
  return files;
}

const unknownSid = -1;

/** The lines of one server in one file. */
interface Author {
  readonly file: LogFile;
  readonly stream: number;
  readonly sid: number;
  /** The prefix of its lines, or else the file's name. */
  readonly name: string;
}

function listAuthors(files: readonly LogFile[], prefixes: ReadonlyMap<number, string | undefined>): Author[] {
  return files.flatMap((file) => {
    const sids = new Map<number, number>();
    for (const { stream, sid } of file.records) sids.set(stream, sid);
    return Array.from(sids, ([stream, sid]) => ({ file, stream, sid, name: prefixes.get(stream) ?? file.name }));
  });
}

/** `node1` is not server 1 if `master` states that id, or if `node2` states that it is server 3. */
function findWrongGuesses(authors: readonly Author[], guessed: ReadonlySet<number>): Author[] {
  const stated = authors.filter(({ stream }) => !guessed.has(stream));
  // A log has several ids if its server was once started with a wrong one.
  const statedByName = groupBy(stated, ({ name }) => name);
  return authors.filter((guess) => {
    const numbering = guessed.has(guess.stream) && guess.sid >= 0 ? numberingOf(guess) : undefined;
    if (!numbering) return false;
    const owners = stated.filter(({ sid }) => sid === guess.sid);
    const ownerNames = owners.flatMap(({ name, file }) => [name, file.name]);
    if (owners.length > 0) return !ownerNames.some((name) => nameSameHost(name, guess.name));
    const countsOtherwise = (author: Author) => {
      const other = numberingOf(author);
      return other?.word === numbering.word && other.offset !== numbering.offset;
    };
    return statedByName.some((group) => group.every(countsOtherwise));
  });
}

/** Server 3 named `node2` gives "node" and 1. Undefined if the name has no number. */
function numberingOf({ name, sid }: Author): { readonly word: string; readonly offset: number } | undefined {
  const numbered = findNumberedWords(name).at(-1);
  return numbered && { word: numbered.word, offset: sid - numbered.number };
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
  for (const rotations of groupByStem(singles)) {
    const stated = rotations.filter(({ isStated }) => isStated);
    if (new Set(stated.map(({ first }) => first.sid)).size > 1) continue;
    let [known] = stated;
    for (const one of rotations) {
      if (one.isStated) known = one;
      else if (known && mayRunBeside(one, stated)) ids.set(one.file, unknownSid);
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

/** zkServer.sh begins a new file when its host gets a domain. That counts as a rotation if only one full name fits. */
function groupByStem(singles: readonly Single[]): Single[][] {
  const scriptLogs = singles.flatMap(({ file }) => (hostOfScriptLog(file.name) === undefined ? [] : file));
  const stems = [...new Set(scriptLogs.map(({ stem }) => stem))];
  const findFullStem = (stem: string) => {
    const extension = stem.lastIndexOf(".");
    const [short, ending] = [stem.slice(0, extension + 1), stem.slice(extension)];
    const [full, ...others] = stems.filter((one) => one !== stem && one.startsWith(short) && one.endsWith(ending));
    return full !== undefined && others.length === 0 ? full : stem;
  };
  const fullStems = new Map(stems.map((stem) => [stem, findFullStem(stem)]));
  return groupBy(singles, ({ file }) => fullStems.get(file.stem) ?? file.stem);
}

/** Another user may try to start a server that already runs. That failure must not count as the server's end. */
function mayRunBeside({ file, first }: Single, stated: readonly Single[]): boolean {
  const userOf = ({ name }: LogFile) => scriptLogName.exec(name)?.groups?.["user"];
  return stated.every((one) => one.first.ms < first.ms && userOf(one.file) !== userOf(file));
}

function overlap(one: Single, other: Single): boolean {
  return one.first.ms < other.last.ms - outOfOrderMs && other.first.ms < one.last.ms - outOfOrderMs;
}
