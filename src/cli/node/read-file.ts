/** Reads files, also very large ones. */
import * as fs from "node:fs";

/** What a file is, its first piece tells. */
const firstBytes = 1 << 20;
/** The others are small enough to be near the processor still when they are searched. */
const pieceBytes = 1 << 18;
/** After so many of them there is time for a signal. */
const piecesInTurn = 32;
/** Counted over all files, so that many short files leave time for a signal, too. */
let piecesRead = 0;

/**
 * The bytes of a file in one buffer that is used again; of one that grows, no more than it has now. Only a pipe, which may have
 * nothing for long, is read by another thread: to hand bytes over from there takes longer than to read them.
 */
export async function* readFileBytes(file: string): AsyncGenerator<Uint8Array> {
  const found = fs.statSync(file);
  const handle = found.isFile() ? undefined : await fs.promises.open(file);
  const fd = handle?.fd ?? fs.openSync(file, "r");
  try {
    let left = handle ? Number.POSITIVE_INFINITY : found.size;
    const buffer = Buffer.allocUnsafe(Math.min(firstBytes, Math.max(left, 1)));
    for (let count = 0; left > 0; count++) {
      const wanted = Math.min(left, count === 0 ? firstBytes : pieceBytes);
      const length = handle
        ? (await handle.read(buffer, 0, wanted, null)).bytesRead
        : fs.readSync(fd, buffer, 0, wanted, null);
      if (length === 0) return;
      left -= length;
      yield buffer.subarray(0, length);
      if (++piecesRead % piecesInTurn === 0) await new Promise((resolve) => setImmediate(resolve));
    }
  } finally {
    if (handle) await handle.close();
    else fs.closeSync(fd);
  }
}

/** Little enough that many parts can be read side by side. */
const partBytes = 1 << 17;

/** The bytes of an ordinary file from one place to another, in one buffer that is used again. */
export async function* readFileRange(file: string, from: number, to: number): AsyncGenerator<Uint8Array> {
  if (to <= from) return;
  const opened = await fs.promises.open(file);
  try {
    const buffer = Buffer.allocUnsafe(Math.min(partBytes, to - from));
    for (let at = from; at < to; ) {
      const { bytesRead } = await opened.read(buffer, 0, Math.min(buffer.length, to - at), at);
      if (bytesRead === 0) return;
      at += bytesRead;
      yield buffer.subarray(0, bytesRead);
    }
  } finally {
    await opened.close();
  }
}
