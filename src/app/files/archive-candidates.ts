/** Which files may be archives, and how they begin. */

import { archiveKindOf } from "../../archives/archive-kind.ts";
import type { ByteSource } from "../../archives/byte-source.ts";
import { isArchiveName, parseSplitArchiveName } from "../../archives/file-names.ts";
import { gunzipBounded } from "../../archives/size-limit.ts";
import { type ArchiveKind, isCompressed } from "../../archives/sniff.ts";
import { detectTtyChanges, undoTtyChanges } from "../../archives/undo-tty.ts";
import { decodeStream, withMinFirstChunk } from "../../text/encoding.ts";
import { guardAgainstBinary } from "./binary-stream-guard.ts";
import { findFilesRecursively, findMatchingFiles, toForwardSlashes } from "./find-logs.ts";
import type { Io } from "./io.ts";

/** Files that may be archives: those that are named, whatever they are called, and those that are called so below directories. */
export function findArchiveCandidates(names: readonly string[], io: Io) {
  const folders = names.filter((name) => existsAs("directory", name, io));
  const others = names.filter((name) => !folders.includes(name));
  return {
    named: new Set(others.flatMap((name) => candidatesFor(name, io))),
    found: folders.flatMap((name) => candidatesFor(name, io)),
  };
}

function candidatesFor(name: string, io: Io): string[] {
  if (name === "-") return io.stdinIsPiped ? [name] : [];
  const above = [stripTrailingSlash(name), ...parentFoldersOf(name)].find((folder) => existsAs("file", folder, io));
  if (above !== undefined) return [above];
  try {
    const path = toForwardSlashes(name, io);
    if (io.find(path) === "file") return [path];
    return io.find(path) === "directory" ? findFilesRecursively(path, io, isArchiveName) : findMatchingFiles(path, io);
  } catch {
    // That it cannot be looked at is told when it is read.
    return [];
  }
}

/** A path without the stroke that says that it is a directory. */
export function stripTrailingSlash(path: string): string {
  return path.replace(/(?<=.)\/+$/, "");
}

export function existsAs(kind: "file" | "directory", path: string, io: Io): boolean {
  try {
    return io.find(path) === kind;
  } catch {
    return false;
  }
}

/** The folders above a path, the nearest first. */
export function parentFoldersOf(path: string): string[] {
  const ends = [...path.matchAll(/(?<=[^/])\/+(?=[^/])/g)].map(({ index }) => index);
  return ends.reverse().map((end) => path.slice(0, end));
}

/** The archive of which a file is a part, `logs.zip` beside `logs.z01`, too; undefined for any other file. */
export function findSplitArchive(file: string, io: Io): ReturnType<typeof parseSplitArchiveName> {
  const first = file.replace(/\.zip$/i, ".z01");
  return parseSplitArchiveName(first !== file && existsAs("file", first, io) ? first : file);
}

/** As much as tells what a file is. */
const fewBytes = 1 << 13;

/** What kind of archive a file is, if any, with its bytes; of what can be read once alone `io` gives them again. */
export async function sniffArchive(
  file: string,
  io: Io,
): Promise<{
  readonly kind: ArchiveKind | undefined;
  readonly raw: ByteSource | AsyncIterable<Uint8Array>;
  readonly io: Io;
}> {
  const raw = io.raw(file);
  if (raw.length !== undefined) {
    for await (const head of withMinFirstChunk(raw.part(0, fewBytes), fewBytes)) {
      const changes = detectTtyChanges(head, raw.length);
      if (!changes) return { kind: await archiveKindOf(head), raw, io };
      for await (const before of withMinFirstChunk(undoTtyChanges(raw.part(0, fewBytes), changes), fewBytes))
        return { kind: await archiveKindOf(before), raw: undoTtyChanges(raw.part(0), changes), io };
    }
    return { kind: undefined, raw, io };
  }
  const { head, all } = await headOf(raw.part(0));
  const kind = await archiveKindOf(head);
  if (kind) return { kind, raw: all, io };
  const bytes = () => guardAgainstBinary(gunzipBounded(file, all));
  const text = () => decodeStream(gunzipBounded(file, withoutPauses(all)));
  const again =
    file === "-"
      ? { stdinBytes: bytes, stdin: text }
      : {
          readBytes: (other: string) => (other === file ? bytes() : io.readBytes(other)),
          read: (other: string) => (other === file ? text() : io.read(other)),
        };
  return { kind, raw, io: { ...io, ...again } };
}

/** The first bytes of a pipe, and all of them. Of a text no more is waited for than its first line. */
async function headOf(pieces: AsyncIterable<Uint8Array>) {
  const rest = pieces[Symbol.asyncIterator]();
  const first: Uint8Array[] = [];
  let head = Buffer.alloc(0);
  while (head.length < fewBytes && (isCompressed(head) || !head.includes("\n"))) {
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

async function* withoutPauses(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const piece of pieces) if (piece.length > 0) yield piece;
}
