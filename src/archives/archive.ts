/** What an archive has in it, as a directory would show it. Nothing of it is ever written to disk. */

import type { ErrorCode } from "../errors/error-codes.ts";
import { InputError } from "../errors/input-error.ts";
import { escapeControlCharacters } from "../errors/quote.ts";
import { decodeBytes, detectChineseEncoding, withMinFirstChunk } from "../text/encoding.ts";
import { BrokenArchiveError } from "./byte-source.ts";
import { decompressWithLimit } from "./size-limit.ts";
import { detectCompression } from "./sniff.ts";

/** A file in an archive. */
export interface ArchiveEntry {
  /** As it was written. */
  readonly name: Uint8Array;
  /** In bytes. */
  readonly length: number;
  /** Its first bytes, or all of them. */
  head(): Uint8Array;
  /** Those behind these, of which there are so many. */
  rest(from: number): AsyncIterable<Uint8Array>;
  /** Why it cannot be read. */
  readonly fault?: ErrorCode;
  /** Whether the archive ends before it does. */
  readonly isCut?: boolean;
}

/** The files of an archive as far as it can be read. */
export interface ArchiveListing {
  readonly files: readonly ArchiveEntry[];
  /** Whether it ends too early or is damaged. */
  readonly isBroken: boolean;
}

type Kind = "file" | "directory";

/** So many bytes tell what a file is. */
export const headBytes = 1 << 16;
/** Directories within each other, as no system has them. */
export const deepest = 64;

/** Programs, pages and pictures, of which nobody wants to know how they begin. */
const ofNoUse = /\.(?:class|jar|war|java|s?html?|css|js|map|png|jpe?g|gif|svg|so|dll|exe|pdf)$/i;

/** How many of the first bytes of a file are wanted. */
export function headLengthFor(name: Uint8Array): number {
  return ofNoUse.test(Buffer.from(name.subarray(-8)).toString("latin1")) ? 0 : headBytes;
}

/** The files of an archive by their paths in it. */
export class Archive {
  readonly #files = new Map<string, ArchiveEntry>();
  readonly #folders = new Map<string, Map<string, Kind>>([["", new Map()]]);

  /** What unpacks the archive. */
  readonly command: string;
  readonly #isBroken: boolean;

  /**
   * @param stored in their order: of two with one name the later one counts
   * @param command what unpacks the archive
   * @param isBroken whether it is damaged, which the user is told once
   */
  constructor(stored: readonly ArchiveEntry[], command: string, isBroken: boolean) {
    this.command = command;
    this.#isBroken = isBroken;
    const names = textsOf(stored.map(({ name }) => name));
    for (const [at, file] of stored.entries()) {
      const parts = partsOf(names[at] ?? "");
      if (parts.length === 0 || parts.length > deepest || parts.includes("__MACOSX")) continue;
      for (let depth = 0; depth < parts.length; depth++) {
        const folder = parts.slice(0, depth).join("/");
        const inIt = this.#folders.get(folder) ?? new Map<string, Kind>();
        this.#folders.set(folder, inIt);
        inIt.set(parts[depth] as string, depth === parts.length - 1 ? "file" : "directory");
      }
      this.#files.set(parts.join("/"), file);
    }
  }

  /** The paths of all files. */
  get paths(): string[] {
    return [...this.#files.keys()];
  }

  /** The paths of those that go on behind the end of the archive. */
  get cut(): string[] {
    return this.paths.filter((path) => this.#files.get(path)?.isCut);
  }

  lengthOf(path: string): number {
    return this.#files.get(path)?.length ?? 0;
  }

  /** Leaves out some of its files. */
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

  /** The first bytes of a file. */
  head(path: string): Uint8Array {
    return this.#files.get(path)?.head().subarray(0, headBytes) ?? new Uint8Array(0);
  }

  /** How a file begins, as text. */
  beginning(path: string): string {
    return decodeBytes(this.head(path));
  }

  /** The bytes of a file as they are, packed or not; none of what cannot be read. */
  async *bytes(path: string): AsyncGenerator<Uint8Array> {
    const file = this.#files.get(path);
    if (file && !file.fault) yield* bytesOf(file);
  }

  /**
   * The bytes of a file, unpacked where it is gzip.
   *
   * @param shown its path for messages
   * @throws {BrokenArchive} behind what there is of one that was cut off
   */
  async *read(path: string, shown: string): AsyncGenerator<Uint8Array> {
    const file = this.#files.get(path);
    if (!file) return;
    if (file.fault) throw new InputError([{ file: shown, fault: file.fault }]);
    let isFirst = true;
    const bytes = decompressWithLimit(bytesOf(file), shown, ["unpacksToMore", this.command]);
    try {
      for await (const piece of withMinFirstChunk(bytes, 512)) {
        // It would have to be unpacked out of this one first.
        if (isFirst && detectCompression(piece))
          throw new InputError([{ file: shown, fault: ["innerArchive", this.command] }]);
        isFirst = false;
        yield piece;
      }
      if (file.isCut) throw new BrokenArchiveError();
    } catch (error) {
      throw error instanceof BrokenArchiveError ? new BrokenArchiveError(this.#isBroken) : error;
    }
  }
}

/** The rest is not sought before it is asked for: many files may be looked at, and then read one after the other. */
async function* bytesOf(file: ArchiveEntry): AsyncGenerator<Uint8Array> {
  const head = file.head();
  if (head.length > 0) yield head;
  yield* file.rest(head.length);
}

/** As tar and unzip have it: nothing lies above the archive, or at a place of its own. */
function partsOf(name: string): string[] {
  const parts = name.replaceAll("\\", "/").split("/");
  return parts.filter((part) => part !== "" && part !== "." && part !== "..").map(escapeControlCharacters);
}

/** Names as texts: all are in the encoding of the system that made the archive, which together they tell better. */
function textsOf(names: readonly Uint8Array[]): string[] {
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
