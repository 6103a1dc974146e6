/**
 * Tunes V8's garbage collector for long logs and large ensembles. Without tuning, V8 uses twice the memory and is no
 * faster.
 */

/** Smaller input needs little memory anyway. */
const tuningThresholdBytes = 4 << 20;
/** For V8's young generation, the part of the heap for new objects. */
const maxYoungBytes = 16_000_000;

type V8 = typeof import("node:v8");

let v8: V8 | undefined;
let bytesRead = 0;
let isCapped = false;

export async function* limitHeapGrowth(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    if (bytesRead + chunk.length > tuningThresholdBytes) {
      // Loading node:v8 takes several milliseconds.
      v8 ??= await import("node:v8");
      if (bytesRead > tuningThresholdBytes) capYoungGeneration(v8);
      else collectSooner(v8);
    }
    bytesRead += chunk.length;
    yield chunk;
  }
}

function collectSooner({ setFlagsFromString }: V8): void {
  setFlagsFromString("--heap-growing-percent=30");
  // Turn off pretenuring, where V8 guesses which objects will live long. It guesses wrong for log records, which wastes
  // memory.
  setFlagsFromString("--no-allocation-site-pretenuring");
}

function capYoungGeneration({ getHeapSpaceStatistics, setFlagsFromString }: V8): void {
  if (isCapped) return;
  const young = getHeapSpaceStatistics().find(({ space_name: name }) => name === "new_space");
  if (!young || young.space_size < maxYoungBytes) return;
  isCapped = true;
  setFlagsFromString("--semi-space-growth-factor=1");
}

const largeEnsemble = 200;

/** V8 may treat the many short-lived votes of a large ensemble as long-lived, which costs time and memory. */
export async function prepareHeapFor(servers: number): Promise<void> {
  if (servers <= largeEnsemble) return;
  v8 ??= await import("node:v8");
  v8.setFlagsFromString("--no-allocation-site-pretenuring");
}
