/** Shorter pauses are normal even while a program is still writing. */
const idleMs = 1500;

/**
 * Passes a stream through, and yields an empty chunk whenever it is idle. With `tail -f`, this tells the caller to
 * print its results so far.
 */
export async function* markIdlePeriods(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const rest = chunks[Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = rest.next();
      if (await timesOut(next)) yield new Uint8Array(0);
      const { done, value } = await next;
      if (done) return;
      yield value;
    }
  } finally {
    await rest.return?.();
  }
}

async function timesOut(next: Promise<unknown>): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, idleMs, true);
  });
  try {
    return await Promise.race([next.then(() => false), late]);
  } finally {
    clearTimeout(timer);
  }
}
