import type { createGunzip } from "node:zlib";
import { withMinFirstChunk } from "../../text/detect-encoding.ts";
import { BrokenArchiveError } from "./byte-stream.ts";
import { looksLikeGzip } from "./detect-binary-format.ts";

/** Decompresses a stream if it starts with gzip's magic bytes, and otherwise passes it through. */
export async function* decompress(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let gunzip: Gunzip | undefined;
  let isFirst = true;
  try {
    for await (const chunk of withMinFirstChunk(chunks, 2)) {
      if (isFirst && looksLikeGzip(chunk)) gunzip = await startGunzip();
      isFirst = false;
      if (gunzip && chunk.length > 0) yield* gunzip.unpack(chunk);
      else yield chunk;
    }
    if (gunzip) yield* gunzip.end();
  } finally {
    gunzip?.stop();
  }
}

/** Decompresses raw deflate data, as stored in a zip archive. */
export async function* inflateRawStream(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const { createInflateRaw } = await import("node:zlib");
  const inflate = wrapZlibStream(createInflateRaw({ chunkSize }));
  try {
    for await (const chunk of chunks) yield* inflate.unpack(chunk);
    yield* inflate.end();
  } finally {
    inflate.stop();
  }
}

interface Gunzip {
  unpack(chunk: Uint8Array): AsyncGenerator<Uint8Array>;
  end(): AsyncGenerator<Uint8Array>;
  stop(): void;
}

/**
 * How many compressed bytes are passed to zlib at a time. Data can expand about 1,000 times, so one write produces at
 * most about 16 MB.
 */
const inputChunkBytes = 16 << 10;
/**
 * The size of zlib's output chunks, in bytes. It is large because every chunk has a fixed cost, about the time needed
 * to decompress 10,000 bytes.
 */
const chunkSize = 128 << 10;

async function startGunzip(): Promise<Gunzip> {
  const { createGunzip } = await import("node:zlib");
  return wrapZlibStream(createGunzip({ chunkSize }));
}

/**
 * Wraps a zlib stream so that a damaged file yields all its intact data before the error is thrown. With a plain `for
 * await`, some of that data would be lost.
 */
function wrapZlibStream(gunzip: ReturnType<typeof createGunzip>): Gunzip {
  let out: Buffer[] = [];
  let broken = false;
  // Resolves the promise of the pending zlib write. The error handler calls it, because zlib does not run the callback
  // of a failed write.
  let resolveWrite = () => {};
  gunzip.on("data", (bytes: Buffer) => out.push(bytes));
  gunzip.on("error", () => {
    broken = true;
    resolveWrite();
  });
  function* take(): Generator<Uint8Array> {
    yield* out;
    out = [];
    if (broken) throw new BrokenArchiveError();
  }
  return {
    async *unpack(chunk) {
      for (let at = 0; at < chunk.length; at += inputChunkBytes) {
        await new Promise<void>((done) => {
          resolveWrite = done;
          gunzip.write(chunk.subarray(at, at + inputChunkBytes), () => done());
        });
        yield* take();
      }
    },
    async *end() {
      await new Promise<void>((done) => gunzip.once("close", done).end());
      yield* take();
    },
    stop: () => gunzip.destroy(),
  };
}
