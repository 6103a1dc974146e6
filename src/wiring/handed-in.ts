/** Finds the files that `grade` marks. One that cannot be read stays in the list, so that no student is missing. */
import { InputError } from "../core/errors/input-error.ts";
import { escapeControlCharacters } from "../core/errors/quote-value.ts";
import { formatCsvLine } from "../core/render/csv.ts";
import { pathToBytes } from "../core/text/byte-names.ts";
import { decodeNames } from "../core/text/decode.ts";
import { fileError } from "../real-ensembles/files/file-errors.ts";
import { existsAs, type FileSystem, type FolderEntry, readInputText } from "../real-ensembles/files/file-system.ts";
import type { Warn } from "../real-ensembles/logs/records.ts";

interface Entry {
  readonly path: string;
  readonly read: () => Promise<string>;
}

/** `names` are files, folders and patterns. The keys are the names to show, in the order of the list. */
export async function findHandedIn(names: readonly string[], io: FileSystem): Promise<Map<string, Entry["read"]>> {
  const paths = [...new Set(names)].flatMap((name) => restoreBytes(name, io));
  const found = await Promise.all(paths.map((path) => listEntries(path, io)));
  return nameEntries([...new Map(found.flat().map((entry) => [entry.path, entry])).values()]);
}

/** In an argument, Node.js has replaced each byte that is not UTF-8. Returns every path that it may have been. */
function restoreBytes(argument: string, io: FileSystem): string[] {
  const [, folder = "", name, rest = ""] = /^(|.*?\/)([^/]*\ufffd[^/]*)(.*)$/s.exec(argument) ?? [];
  if (name === undefined) return [argument];
  try {
    const fitting = io.list(folder || ".").filter((entry) => pathToBytes(entry.name).toString() === name);
    const paths = fitting.map((entry) => `${folder}${entry.name}${rest}`).sort();
    if (paths.length === 0) return [argument];
    return paths.flatMap((path) => (path === argument ? path : restoreBytes(path, io)));
  } catch {
    return [argument]; // The error is reported when the file is read.
  }
}

async function listEntries(name: string, io: FileSystem): Promise<Entry[]> {
  const asTyped = { path: name, read: () => readInputText(name, io) };
  const isFolder = name !== "-" && existsAs("directory", name, io);
  if (!isFolder && (!/[*?]/.test(name) || existsAs("file", name, io))) return [asTyped];

  const search = await import("../real-ensembles/files/find-log-files.ts");
  const refused: Entry[] = [];
  const addRefusal = (path: string, error: InputError) => refused.push({ path, read: () => Promise.reject(error) });
  const warn: Warn = ({ file, kind }) => {
    if (kind === "looping-link" && isFolder) addRefusal(file, new InputError([{ file, fault: ["loopingLink"] }]));
  };
  const lenientIo = keepEveryEntry(io, addRefusal);
  const start = search.toForwardSlashes(name, io);
  // The shells of Windows leave `*.md` to the program.
  const files = isFolder
    ? search.findFilesRecursively(start, lenientIo, () => true, warn)
    : search.findMatchingFiles(start, lenientIo);
  const entries = [...files.map((path) => ({ path, read: () => readFound(path, io) })), ...refused];
  if (entries.length === 0 && isFolder) throw new InputError([{ file: name, fault: ["emptyFolder"] }]);
  // A pattern without a match gets the error of a missing file.
  return entries.length > 0 ? entries : [asTyped];
}

/** The search skips what it cannot read. With this file system, it takes a broken link or a pipe for a file. */
function keepEveryEntry(io: FileSystem, addRefusal: (path: string, error: InputError) => void): FileSystem {
  const orRefuse = <T>(path: string, action: () => T): T | undefined => {
    try {
      return action();
    } catch (error) {
      addRefusal(path, fileError(path, error));
      return undefined;
    }
  };
  const asFile = (entry: FolderEntry): FolderEntry => (entry.kind === "other" ? { ...entry, kind: "file" } : entry);
  return {
    ...io,
    list: (folder) => orRefuse(folder, () => io.list(folder))?.map(asFile) ?? [],
    find: (path) => orRefuse(path, () => io.find(path)),
    realPath: (path) => (existsAs("file", path, io) || existsAs("directory", path, io) ? io.realPath(path) : path),
  };
}

/** A pipe is read only if the user names it, because it may never end. */
function readFound(file: string, io: FileSystem): Promise<string> {
  try {
    if (io.find(file) === undefined) throw new InputError([{ file, fault: ["brokenLink"] }]);
    if (io.raw(file).length === undefined) throw new InputError([{ file, fault: ["notText"] }]);
  } catch (error) {
    throw fileError(file, error);
  }
  return readInputText(file, io);
}

/** Two names that would look the same in the list get a number. A name in UTF-8 has the first claim to its text. */
function nameEntries(entries: readonly Entry[]): Map<string, Entry["read"]> {
  const decode = createNameDecoder(entries.map(({ path }) => path));
  const asPrinted = (name: string) => formatCsvLine([escapeControlCharacters(name)]);
  const isGuessed = ({ path }: Entry) => Number(!path.isWellFormed());
  const taken = new Set<string>();
  const names = new Map<Entry, string>();
  for (const entry of entries.toSorted((a, b) => isGuessed(a) - isGuessed(b))) {
    const decoded = decode(entry.path);
    let name = decoded;
    for (let number = 2; taken.has(asPrinted(name)); number++) name = `${decoded} (${number})`;
    taken.add(asPrinted(name));
    names.set(entry, name);
  }
  return new Map(entries.map((entry) => [names.get(entry) ?? entry.path, entry.read]));
}

/** Guesses one encoding for all parts of `paths` that are not UTF-8. */
function createNameDecoder(paths: readonly string[]): (path: string) => string {
  const parts = [...new Set(paths.flatMap((path) => path.split("/")))].filter((part) => !part.isWellFormed());
  const texts = new Map(decodeNames(parts.map(pathToBytes)).map((text, at) => [parts[at], text]));
  return (path) => path.replace(/[^/]+/g, (part) => texts.get(part) ?? part);
}
