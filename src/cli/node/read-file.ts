import * as fs from "node:fs";
import * as path from "node:path";
import { toSystemPath } from "../../core/text/byte-names.ts";

/** Large, because the file type is detected from it. */
const firstChunkBytes = 1 << 20;
/** Small enough to stay in the CPU cache while it is searched. */
const chunkBytes = 1 << 18;
/** After this many chunks, reading pauses briefly so that Node can handle signals such as Ctrl-C. */
const chunksPerTick = 32;
/** Counted over all files, so that a long series of short files pauses too. */
let chunksRead = 0;

/**
 * Yields a file's bytes in chunks. Each chunk overwrites the previous one. Data appended after opening is not read.
 *
 * A regular file is read synchronously, for speed. A pipe is read asynchronously, because it can block for a long time.
 */
export async function* readFileBytes(file: string): AsyncGenerator<Uint8Array> {
  const systemPath = toSystemPath(file);
  const found = fs.statSync(systemPath);
  const handle = found.isFile() ? undefined : await fs.promises.open(systemPath);
  const fd = handle?.fd ?? fs.openSync(systemPath, "r");
  try {
    let left = handle ? Number.POSITIVE_INFINITY : found.size;
    const buffer = Buffer.allocUnsafe(Math.min(firstChunkBytes, Math.max(left, 1)));
    for (let count = 0; left > 0; count++) {
      const wanted = Math.min(left, count === 0 ? firstChunkBytes : chunkBytes);
      const length = handle
        ? (await handle.read(buffer, 0, wanted, null)).bytesRead
        : fs.readSync(fd, buffer, 0, wanted, null);
      if (length === 0) return;
      left -= length;
      yield buffer.subarray(0, length);
      if (++chunksRead % chunksPerTick === 0) await new Promise((resolve) => setImmediate(resolve));
    }
  } finally {
    if (handle) await handle.close();
    else fs.closeSync(fd);
  }
}

/** A log is opened several times. If the server rotates it meanwhile, its name passes to another file. */
export class RenameTracker {
  readonly #inodes = new Map<string, bigint>();

  /** The path of the file that had this name at the first call, or `file` itself if that file has left the folder. */
  follow(file: string): string {
    const current = inodeOf(file);
    const first = this.#inodes.get(file) ?? current;
    if (first !== undefined) this.#inodes.set(file, first);
    if (first === current) return file;
    return listSiblings(file).find((sibling) => inodeOf(sibling) === first) ?? file;
  }
}

function inodeOf(file: string): bigint | undefined {
  try {
    return fs.statSync(toSystemPath(file), { bigint: true }).ino;
  } catch {
    return undefined; // The error is reported when the file is read.
  }
}

function listSiblings(file: string): string[] {
  const folder = path.dirname(file);
  try {
    return fs.readdirSync(folder).map((name) => path.join(folder, name));
  } catch {
    return [];
  }
}

/** Small, because many ranges may be read concurrently. */
const rangeChunkBytes = 1 << 17;

/** Yields the bytes from offset `from` up to, but not including, `to`. Each chunk overwrites the previous one. */
export async function* readFileRange(file: string, from: number, to: number): AsyncGenerator<Uint8Array> {
  if (to <= from) return;
  await using opened = await fs.promises.open(toSystemPath(file));
  const buffer = Buffer.allocUnsafe(Math.min(rangeChunkBytes, to - from));
  for (let at = from; at < to;) {
    const { bytesRead } = await opened.read(buffer, 0, Math.min(buffer.length, to - at), at);
    if (bytesRead === 0) return;
    at += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}
