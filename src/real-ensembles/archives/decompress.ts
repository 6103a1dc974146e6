import type { createGunzip } from "node:zlib";
import { withMinFirstChunk } from "../../core/text/byte-chunks.ts";
import { BrokenArchiveError } from "./byte-stream.ts";
import { looksLikeGzip } from "./detect-binary-format.ts";

/** Passes the stream through unless it is gzip. */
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

/** For the deflate data in a zip archive. */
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

/** Data can expand about 1,000 times, so one write produces at most about 16 MB. */
const inputChunkBytes = 16 << 10;
/** Large, because each output chunk costs about as much as decompressing 10,000 bytes. */
const chunkSize = 128 << 10;

async function startGunzip(): Promise<Gunzip> {
  const { createGunzip } = await import("node:zlib");
  return wrapZlibStream(createGunzip({ chunkSize }));
}

/** Yields all intact data of a damaged file before the error. A plain `for await` would lose some. */
function wrapZlibStream(gunzip: ReturnType<typeof createGunzip>): Gunzip {
  let out: Buffer[] = [];
  let broken = false;
  // zlib does not run the callback of a failed write, so the error handler does.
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
