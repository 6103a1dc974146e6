import { InputError } from "../../core/errors/input-error.ts";
import { withMinFirstChunk } from "../../core/text/byte-chunks.ts";
import { decodeStream } from "../../core/text/decode.ts";
import { type Archive, MemoryBudget } from "../archives/archive.ts";
import type { ByteSource } from "../archives/byte-stream.ts";
import { archiveKindOf } from "../archives/detect-archive-type.ts";
import {
  type ArchiveKind,
  isArchiveName,
  isCompressed,
  parseSplitArchiveName,
} from "../archives/detect-binary-format.ts";
import { gunzipBounded } from "../archives/size-limit.ts";
import { detectTtyChanges, undoTtyChanges } from "../archives/tty-damage.ts";
import type { Warn } from "../logs/records.ts";
import { UnpackedFiles } from "./archived-configs.ts";
import { fileError } from "./file-errors.ts";
import { existsAs, type FileSystem, guardAgainstBinary } from "./file-system.ts";
import { findFilesRecursively, findMatchingFiles, isLog, toForwardSlashes } from "./find-log-files.ts";

/** "file" stands for a file that is named like an archive without being one. */
type Archives = Map<string, Archive | InputError | "file">;

/** Returns a file system in which the archives at or below `paths` can be read like directories. */
export async function mountArchives<Io extends FileSystem>(
  paths: readonly string[],
  baseIo: Io,
  warn: Warn,
): Promise<Io> {
  const names = paths.map((path) => toForwardSlashes(path, baseIo));
  const archives: Archives = new Map();
  const budget = new MemoryBudget();
  let io = baseIo;
  let unpacked: UnpackedFiles | undefined;
  const { named, found } = findArchiveCandidates(names, baseIo, warn);
  const removeReplacedConfigs = (file: string, contents: Archive) => {
    unpacked ??= new UnpackedFiles(names, baseIo);
    const { copies, older } = unpacked.findReplacedConfigs(file, contents);
    if (older.length > 0) warn({ file, kind: "older-config", args: [older.length] });
    contents.remove([...copies, ...older]);
  };
  const mount = async (file: string) => {
    const split = findSplitArchive(file, baseIo);
    if (split && !named.has(file) && existsAs("file", split.whole, baseIo)) return;
    if (split) throw new InputError([{ file, fault: ["archivePart", split.command] }]);
    const sniffed = await sniffArchive(file, io);
    io = sniffed.io;
    if (!sniffed.kind) {
      if (isArchiveName(file)) archives.set(file, "file");
      return;
    }
    const { openArchive } = await import("../archives/open-archive.ts");
    const { contents, isBroken } = await openArchive(file, sniffed.raw, sniffed.kind, budget);
    if (!names.includes(file) && isDistribution(contents)) return;
    if (isBroken) handleBrokenArchive(file, contents, warn);
    if (!named.has(file)) removeReplacedConfigs(file, contents);
    archives.set(file, contents);
    await mountNestedArchives(file, contents, archives, budget, warn);
  };
  for (const file of new Set([...named, ...found])) {
    try {
      await mount(file);
    } catch (error) {
      archives.set(file, fileError(file, error));
    }
  }
  return archives.size === 0 ? io : { ...io, ...createArchiveIo(archives, io) };
}

/** Only one level of nesting is supported. */
async function mountNestedArchives(
  outerPath: string,
  outerArchive: Archive,
  archives: Archives,
  budget: MemoryBudget,
  warn: Warn,
): Promise<void> {
  const { openArchive } = await import("../archives/open-archive.ts");
  for (const path of outerArchive.paths.filter(isArchiveName)) {
    const file = `${outerPath}/${path}`;
    const kind = await archiveKindOf(outerArchive.head(path));
    if (!kind) continue;
    try {
      const { contents, isBroken } = await openArchive(
        file,
        outerArchive.bytes(path),
        kind,
        budget,
        outerArchive.command,
      );
      if (isBroken) handleBrokenArchive(file, contents, warn);
      if (isDistribution(contents)) outerArchive.remove([path]);
      else archives.set(file, contents);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
    }
  }
}

function handleBrokenArchive(file: string, contents: Archive, warn: Warn): void {
  warn({ file, kind: "broken-archive", args: [] });
  // Keep truncated logs, but drop other truncated files: half a configuration is misleading.
  contents.remove(contents.truncatedPaths.filter((path) => !isLog(path, contents)));
}

/** Whether an archive is just a software download. */
function isDistribution(contents: Archive): boolean {
  const { paths } = contents;
  if (!paths.some((path) => /\.jar$|(?:^|\/)zoo_sample\.cfg$/.test(path))) return false;
  return !paths.some((path) => /(?:^|\/)(?:zoo\.cfg|myid)$/.test(path) || isLog(path, contents));
}

function createArchiveIo(archives: Archives, io: FileSystem): Partial<FileSystem> {
  const locateInArchive = (path: string) => {
    const plain = stripTrailingSlash(toForwardSlashes(path, io));
    const file = [plain, ...parentFoldersOf(plain)].find((folder) => archives.has(folder));
    const archive = file === undefined ? undefined : archives.get(file);
    if (file === undefined || archive === undefined || archive === "file") return undefined;
    return { file, archive, inner: plain.slice(file.length).replace(/^\/+/, "") };
  };
  const contentsAt = (path: string) => {
    const place = locateInArchive(path);
    return place && !(place.archive instanceof InputError) ? { ...place, archive: place.archive } : undefined;
  };
  const readBytes: FileSystem["readBytes"] = (path) => {
    const place = locateInArchive(path);
    if (!place) return path === "-" ? io.stdinBytes() : io.readBytes(path);
    const { archive, inner } = place;
    return archive instanceof InputError ? throwOnRead(archive) : archive.read(inner, path);
  };
  return {
    archive: (path) => {
      const place = contentsAt(path);
      if (place?.inner === "") return "open";
      const isClosed = place ? isArchiveName(path) && place.archive.find(place.inner) === "file" : archives.has(path);
      return isClosed ? "closed" : undefined;
    },
    find: (path) => {
      const place = contentsAt(path);
      return place ? place.archive.find(place.inner) : io.find(path);
    },
    list: (path) => {
      const place = contentsAt(path);
      const folder = path.replace(/\/*$/, "/");
      return (place ? place.archive.list(place.inner) : io.list(path)).map((entry) => {
        return contentsAt(`${folder}${entry.name}`)?.inner === "" ? { name: entry.name, kind: "directory" } : entry;
      });
    },
    beginning: (path) => {
      const place = contentsAt(path);
      return place ? place.archive.beginning(place.inner) : io.beginning(path);
    },
    realPath: (path) => {
      const plain = stripTrailingSlash(toForwardSlashes(path, io));
      const outermost = [plain, ...parentFoldersOf(plain)].findLast((folder) => archives.has(folder));
      if (outermost === undefined) return io.realPath(path);
      return `${outermost === "-" ? "-" : io.realPath(outermost)}${plain.slice(outermost.length)}`;
    },
    raw: (path) => {
      const place = contentsAt(path);
      return place?.inner ? place.archive.raw(place.inner, path) : io.raw(path);
    },
    readBytes,
    stdinBytes: () => readBytes("-"),
  };
}

// biome-ignore lint/correctness/useYield: it throws where a stream of bytes would begin
async function* throwOnRead(error: InputError): AsyncGenerator<Uint8Array> {
  throw error;
}

/** `named` are the files that the user passed, and `found` are the archives in directories. */
function findArchiveCandidates(names: readonly string[], io: FileSystem, warn: Warn) {
  const folders = names.filter((name) => existsAs("directory", name, io));
  const others = names.filter((name) => !folders.includes(name));
  return {
    named: new Set(others.flatMap((name) => candidatesFor(name, io, warn))),
    found: folders.flatMap((name) => candidatesFor(name, io, warn)),
  };
}

function candidatesFor(name: string, io: FileSystem, warn: Warn): string[] {
  if (name === "-") return io.stdinIsPiped ? [name] : [];
  const enclosingFile = [stripTrailingSlash(name), ...parentFoldersOf(name)].find((folder) =>
    existsAs("file", folder, io),
  );
  if (enclosingFile !== undefined) return [enclosingFile];
  try {
    if (io.find(name) === "directory") return findFilesRecursively(name, io, isArchiveName, warn);
    return findMatchingFiles(name, io, warn);
  } catch {
    // The error is reported when the file is read.
    return [];
  }
}

function stripTrailingSlash(path: string): string {
  return path.replace(/(?<=.)\/+$/, "");
}

/** Nearest first. */
function parentFoldersOf(path: string): string[] {
  const ends = [...path.matchAll(/(?<=[^/])\/+(?=[^/])/g)].map(({ index }) => index);
  return ends.reverse().map((end) => path.slice(0, end));
}

/** Detects a part of a split archive, such as logs.tgz.aa, or logs.zip next to logs.z01. */
function findSplitArchive(file: string, io: FileSystem): ReturnType<typeof parseSplitArchiveName> {
  const first = file.replace(/\.zip$/i, ".z01");
  return parseSplitArchiveName(first !== file && existsAs("file", first, io) ? first : file);
}

const sniffBytes = 1 << 13;

/** A pipe cannot be read twice. If it is not an archive, the returned `io` replays its first bytes. */
async function sniffArchive<Io extends FileSystem>(
  file: string,
  io: Io,
): Promise<{
  readonly kind: ArchiveKind | undefined;
  readonly raw: ByteSource | AsyncIterable<Uint8Array>;
  readonly io: Io;
}> {
  const raw = io.raw(file);
  if (raw.length !== undefined) {
    for await (const head of withMinFirstChunk(raw.part(0, sniffBytes), sniffBytes)) {
      const changes = detectTtyChanges(head, raw.length);
      if (!changes) return { kind: await archiveKindOf(head), raw, io };
      for await (const repairedHead of withMinFirstChunk(undoTtyChanges(raw.part(0, sniffBytes), changes), sniffBytes))
        return { kind: await archiveKindOf(repairedHead), raw: undoTtyChanges(raw.part(0), changes), io };
    }
    return { kind: undefined, raw, io };
  }
  const { head, all } = await peekStream(raw.part(0));
  const kind = await archiveKindOf(head);
  if (kind) return { kind, raw: all, io };
  const bytes = () => guardAgainstBinary(gunzipBounded(file, all));
  const text: FileSystem["stdin"] = (onGuess) => decodeStream(gunzipBounded(file, dropEmptyChunks(all)), onGuess);
  const replayingReaders =
    file === "-"
      ? { stdinBytes: bytes, stdin: text }
      : { readBytes: (other: string) => (other === file ? bytes() : io.readBytes(other)) };
  return { kind, raw, io: { ...io, ...replayingReaders } };
}

async function peekStream(chunks: AsyncIterable<Uint8Array>) {
  const rest = chunks[Symbol.asyncIterator]();
  const first: Uint8Array[] = [];
  let head = Buffer.alloc(0);
  while (head.length < sniffBytes && (isCompressed(head) || !head.includes("\n"))) {
    const next = await rest.next();
    if (next.done) break;
    first.push(new Uint8Array(next.value));
    head = Buffer.concat([head, next.value]);
  }
  async function* all(): AsyncGenerator<Uint8Array> {
    try {
      yield* first;
      for (let next = await rest.next(); !next.done; next = await rest.next()) yield next.value;
    } finally {
      await rest.return?.();
    }
  }
  return { head, all: all() };
}

async function* dropEmptyChunks(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) if (chunk.length > 0) yield chunk;
}
