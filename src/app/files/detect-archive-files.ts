import { isArchiveName, parseSplitArchiveName } from "../../formats/archives/archive-file-extensions.ts";
import { gunzipBounded } from "../../formats/archives/archive-size-limit.ts";
import type { ByteSource } from "../../formats/archives/byte-stream.ts";
import { archiveKindOf } from "../../formats/archives/detect-archive-type.ts";
import { type ArchiveKind, isCompressed } from "../../formats/archives/detect-binary-format.ts";
import { detectTtyChanges, undoTtyChanges } from "../../formats/archives/tty-damage.ts";
import { decodeStream, withMinFirstChunk } from "../../text/detect-encoding.ts";
import { findFilesRecursively, findMatchingFiles } from "./find-log-files.ts";
import type { Io } from "./io.ts";
import { guardAgainstBinary } from "./reject-binary-streams.ts";

/** `named` are the files that the user passed, and `found` are the archives in directories. */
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
  const enclosingFile = [stripTrailingSlash(name), ...parentFoldersOf(name)].find((folder) =>
    existsAs("file", folder, io),
  );
  if (enclosingFile !== undefined) return [enclosingFile];
  try {
    return io.find(name) === "directory" ? findFilesRecursively(name, io, isArchiveName) : findMatchingFiles(name, io);
  } catch {
    // The error is reported when the file is read.
    return [];
  }
}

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

/** Nearest first. */
export function parentFoldersOf(path: string): string[] {
  const ends = [...path.matchAll(/(?<=[^/])\/+(?=[^/])/g)].map(({ index }) => index);
  return ends.reverse().map((end) => path.slice(0, end));
}

/** Detects a part of a split archive, such as logs.tgz.aa, or logs.zip next to logs.z01. */
export function findSplitArchive(file: string, io: Io): ReturnType<typeof parseSplitArchiveName> {
  const first = file.replace(/\.zip$/i, ".z01");
  return parseSplitArchiveName(first !== file && existsAs("file", first, io) ? first : file);
}

const sniffBytes = 1 << 13;

/** A pipe cannot be read twice. If it is not an archive, the returned `io` replays its first bytes. */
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
  const text = () => decodeStream(gunzipBounded(file, dropEmptyChunks(all)));
  const replayingReaders =
    file === "-"
      ? { stdinBytes: bytes, stdin: text }
      : {
          readBytes: (other: string) => (other === file ? bytes() : io.readBytes(other)),
          read: (other: string) => (other === file ? text() : io.read(other)),
        };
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
