import type { createGunzip } from "node:zlib";
import { withMinFirstChunk } from "../text/encoding.ts";
import { BrokenArchiveError } from "./byte-source.ts";
import { looksLikeGzip } from "./sniff.ts";

/** The bytes, unpacked when they begin as gzip does. */
export async function* decompress(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let gunzip: Gunzip | undefined;
  let isFirst = true;
  try {
    for await (const piece of withMinFirstChunk(pieces, 2)) {
      if (isFirst && looksLikeGzip(piece)) gunzip = await startGunzip();
      isFirst = false;
      if (gunzip && piece.length > 0) yield* gunzip.unpack(piece);
      else yield piece;
    }
    if (gunzip) yield* gunzip.end();
  } finally {
    gunzip?.stop();
  }
}

/** Unpacks bytes that are deflated and have nothing around them, as in a zip archive. */
export async function* inflateRawStream(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const { createInflateRaw } = await import("node:zlib");
  const inflate = unpacking(createInflateRaw({ chunkSize }));
  try {
    for await (const piece of pieces) yield* inflate.unpack(piece);
    yield* inflate.end();
  } finally {
    inflate.stop();
  }
}

interface Gunzip {
  unpack(piece: Uint8Array): AsyncGenerator<Uint8Array>;
  end(): AsyncGenerator<Uint8Array>;
  stop(): void;
}

/** Little enough that the bytes it unpacks to, at most a thousand times as many, can be held. */
const packedBytes = 16 << 10;
/** How much node:zlib unpacks at a time, in bytes: each time costs as much as unpacking some ten thousand. */
const chunkSize = 128 << 10;

async function startGunzip(): Promise<Gunzip> {
  const { createGunzip } = await import("node:zlib");
  return unpacking(createGunzip({ chunkSize }));
}

/** Gives all that was unpacked before it throws, which reading node:zlib as a stream does not. */
function unpacking(gunzip: ReturnType<typeof createGunzip>): Gunzip {
  let out: Buffer[] = [];
  let broken = false;
  // A write that fails is not answered.
  let goOn = () => {};
  gunzip.on("data", (bytes: Buffer) => out.push(bytes));
  gunzip.on("error", () => {
    broken = true;
    goOn();
  });
  function* take(): Generator<Uint8Array> {
    yield* out;
    out = [];
    if (broken) throw new BrokenArchiveError();
  }
  return {
    async *unpack(piece) {
      for (let at = 0; at < piece.length; at += packedBytes) {
        await new Promise<void>((done) => {
          goOn = done;
          gunzip.write(piece.subarray(at, at + packedBytes), () => done());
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
