/** Presents the contents of an archive as a directory tree. Nothing is extracted to disk. */

import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError } from "../../errors/input-error.ts";
import { escapeControlCharacters } from "../../errors/quote-value.ts";
import { decodeBytes, detectChineseEncoding, withMinFirstChunk } from "../../text/detect-encoding.ts";
import { decompressWithLimit } from "./archive-size-limit.ts";
import { BrokenArchiveError } from "./byte-stream.ts";
import { detectCompression } from "./detect-binary-format.ts";

export interface ArchiveEntry {
  /** The raw bytes of the file name. */
  readonly name: Uint8Array;
  /** The unpacked size in bytes. */
  readonly length: number;
  /** Returns the first bytes of the archived file, or all of a short file. */
  head(): Uint8Array;
  /** Streams the rest of the archived file. `from` is the number of bytes that `head` returned. */
  rest(from: number): AsyncIterable<Uint8Array>;
  /** The reason why the archived file cannot be read, such as encryption. Absent if it is readable. */
  readonly fault?: ErrorCode;
  /** True if the archive is truncated in the middle of this file. */
  readonly isTruncated?: boolean;
}

/** The files in the readable part of an archive. */
export interface ArchiveListing {
  readonly files: readonly ArchiveEntry[];
  readonly isBroken: boolean;
}

type Kind = "file" | "directory";

/** The number of leading bytes used to detect a file's type. */
export const headBytes = 1 << 16;
/** An archived file is skipped if its path has more than this many parts, including the file name. */
export const maxPathDepth = 64;

/** Matches programs, web pages and images, whose contents are never needed. */
const irrelevantFile = /\.(?:class|jar|war|java|s?html?|css|js|map|png|jpe?g|gif|svg|so|dll|exe|pdf)$/i;

/**
 * Returns how many bytes to read from the start of an archived file to detect its type. Returns 0 for programs, images
 * and so on.
 */
export function headLengthFor(name: Uint8Array): number {
  return irrelevantFile.test(Buffer.from(name.subarray(-8)).toString("latin1")) ? 0 : headBytes;
}

/** The files of an archive, indexed by path. */
export class Archive {
  readonly #files = new Map<string, ArchiveEntry>();
  readonly #folders = new Map<string, Map<string, Kind>>([["", new Map()]]);

  readonly command: string;
  readonly #isBroken: boolean;

  /**
   * @param stored the entries in archive order; if two have the same name, the later one wins
   * @param command the shell command that unpacks the archive
   * @param isBroken true if the archive is damaged. The user then gets one warning for the whole archive, not one per
   *   file.
   */
  constructor(stored: readonly ArchiveEntry[], command: string, isBroken: boolean) {
    this.command = command;
    this.#isBroken = isBroken;
    const names = decodeNames(stored.map(({ name }) => name));
    for (const [at, file] of stored.entries()) {
      const parts = splitPath(names[at] ?? "");
      if (parts.length === 0 || parts.length > maxPathDepth || parts.includes("__MACOSX")) continue;
      for (let depth = 0; depth < parts.length; depth++) {
        const folder = parts.slice(0, depth).join("/");
        const children = this.#folders.get(folder) ?? new Map<string, Kind>();
        this.#folders.set(folder, children);
        children.set(parts[depth] as string, depth === parts.length - 1 ? "file" : "directory");
      }
      this.#files.set(parts.join("/"), file);
    }
  }

  get paths(): string[] {
    return [...this.#files.keys()];
  }

  /** The paths of the files that are incomplete because the archive is truncated. */
  get truncatedPaths(): string[] {
    return this.paths.filter((path) => this.#files.get(path)?.isTruncated);
  }

  lengthOf(path: string): number {
    return this.#files.get(path)?.length ?? 0;
  }

  remove(paths: Iterable<string>): void {
    for (const path of paths) {
      const at = path.lastIndexOf("/");
      this.#files.delete(path);
      this.#folders.get(path.slice(0, Math.max(0, at)))?.delete(path.slice(at + 1));
    }
  }

  find(path: string): Kind | undefined {
    return this.#folders.has(path) ? "directory" : this.#files.has(path) ? "file" : undefined;
  }

  list(folder: string): { name: string; kind: Kind }[] {
    return Array.from(this.#folders.get(folder) ?? [], ([name, kind]) => ({ name, kind }));
  }

  head(path: string): Uint8Array {
    return this.#files.get(path)?.head().subarray(0, headBytes) ?? new Uint8Array(0);
  }

  beginning(path: string): string {
    return decodeBytes(this.head(path));
  }

  /** Streams a file's bytes without gunzipping them. Yields nothing if the file cannot be read. */
  async *bytes(path: string): AsyncGenerator<Uint8Array> {
    const file = this.#files.get(path);
    if (file && !file.fault) yield* bytesOf(file);
  }

  /**
   * Streams a file's bytes, decompressing them if they are gzip.
   *
   * @param displayPath the path to show in messages
   * @throws {BrokenArchiveError} if the file is truncated, after yielding the readable part
   */
  async *read(path: string, displayPath: string): AsyncGenerator<Uint8Array> {
    const file = this.#files.get(path);
    if (!file) return;
    if (file.fault) throw new InputError([{ file: displayPath, fault: file.fault }]);
    let isFirst = true;
    const bytes = decompressWithLimit(bytesOf(file), displayPath, ["unpacksToMore", this.command]);
    try {
      for await (const chunk of withMinFirstChunk(bytes, 512)) {
        // An archive inside an archive is not supported, and neither is a compression other than gzip. Ask the user to
        // unpack the outer archive first.
        if (isFirst && detectCompression(chunk))
          throw new InputError([{ file: displayPath, fault: ["innerArchive", this.command] }]);
        isFirst = false;
        yield chunk;
      }
      if (file.isTruncated) throw new BrokenArchiveError();
    } catch (error) {
      throw error instanceof BrokenArchiveError ? new BrokenArchiveError(this.#isBroken) : error;
    }
  }
}

/** Streams an archived file. Only its first bytes are read at first, because many callers need no more. */
async function* bytesOf(file: ArchiveEntry): AsyncGenerator<Uint8Array> {
  const head = file.head();
  if (head.length > 0) yield head;
  yield* file.rest(head.length);
}

/** Splits a path at its slashes. It drops ".." and leading slashes, so no path leads outside the archive. */
function splitPath(name: string): string[] {
  const parts = name.replaceAll("\\", "/").split("/");
  return parts.filter((part) => part !== "" && part !== "." && part !== "..").map(escapeControlCharacters);
}

/**
 * Decodes the file names of an archive. The encoding is detected from all names together, which is more reliable than
 * detecting it for each name.
 */
function decodeNames(names: readonly Uint8Array[]): string[] {
  const others = names.filter((name) => !isUtf8(name));
  const encoding = others.length === 0 ? undefined : detectChineseEncoding(Buffer.concat(others));
  return names.map((name) => new TextDecoder(isUtf8(name) ? "utf-8" : (encoding ?? "latin1")).decode(name));
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}
