/** Keeps the memory small while long logs are read: left alone, V8 takes twice as much for them, and is no faster. */

/** What is made of fewer bytes, of all inputs together, is no large part of the program's memory. */
const manyBytes = 4 << 20;
/** So much room for new objects is enough. */
const youngBytes = 16_000_000;

type V8 = typeof import("node:v8");

let v8: V8 | undefined;
let read = 0;
let isHeld = false;

/** The same pieces; as more of them come, V8 is told that what is made of them is soon of no use any more. */
export async function* limitHeapGrowth(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const piece of pieces) {
    if (read + piece.length > manyBytes) {
      // Loading node:v8 takes several milliseconds, which short input should not pay.
      v8 ??= await import("node:v8");
      if (read > manyBytes) holdYoung(v8);
      else collectSooner(v8);
    }
    read += piece.length;
    yield piece;
  }
}

function collectSooner({ setFlagsFromString }: V8): void {
  setFlagsFromString("--heap-growing-percent=30");
  // The first records of a log are held for long; from that it would conclude that all are, and put them where they stay.
  setFlagsFromString("--no-allocation-site-pretenuring");
}

/** Lets the room for new objects grow no more, once it is large enough. */
function holdYoung({ getHeapSpaceStatistics, setFlagsFromString }: V8): void {
  if (isHeld) return;
  const young = getHeapSpaceStatistics().find(({ space_name: name }) => name === "new_space");
  if (!young || young.space_size < youngBytes) return;
  isHeld = true;
  setFlagsFromString("--semi-space-growth-factor=1");
}
