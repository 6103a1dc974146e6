/** Tunes V8's garbage collector for long logs and large ensembles. By default, V8 uses twice the memory and is no faster. */

/** Total input size, in bytes, above which the tuning starts. Smaller input needs little memory anyway. */
const tuningThresholdBytes = 4 << 20;
/** Size in bytes at which V8's young generation stops growing. */
const maxYoungBytes = 16_000_000;

type V8 = typeof import("node:v8");

let v8: V8 | undefined;
let bytesRead = 0;
let isCapped = false;

/** Passes chunks through unchanged. Once enough bytes have been read, it tunes V8 for short-lived objects. */
export async function* limitHeapGrowth(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const piece of pieces) {
    if (bytesRead + piece.length > tuningThresholdBytes) {
      // Loading node:v8 takes several milliseconds, which short input should not pay.
      v8 ??= await import("node:v8");
      if (bytesRead > tuningThresholdBytes) capYoungGeneration(v8);
      else collectSooner(v8);
    }
    bytesRead += piece.length;
    yield piece;
  }
}

function collectSooner({ setFlagsFromString }: V8): void {
  setFlagsFromString("--heap-growing-percent=30");
  // The first records of a log live long. Pretenuring would therefore allocate all later records in the old generation.
  setFlagsFromString("--no-allocation-site-pretenuring");
}

/** Stops V8's young generation from growing once it is large enough. */
function capYoungGeneration({ getHeapSpaceStatistics, setFlagsFromString }: V8): void {
  if (isCapped) return;
  const young = getHeapSpaceStatistics().find(({ space_name: name }) => name === "new_space");
  if (!young || young.space_size < maxYoungBytes) return;
  isCapped = true;
  setFlagsFromString("--semi-space-growth-factor=1");
}

/** With more servers than this, an election allocates enough for V8's guesses about object lifetimes to matter. */
const largeEnsemble = 200;

/**
 * Tunes V8 for the simulation of a large ensemble. V8 may otherwise allocate all short-lived notifications in the old
 * generation, which doubles both time and memory.
 */
export async function prepareHeapFor(servers: number): Promise<void> {
  if (servers <= largeEnsemble) return;
  v8 ??= await import("node:v8");
  v8.setFlagsFromString("--no-allocation-site-pretenuring");
}
