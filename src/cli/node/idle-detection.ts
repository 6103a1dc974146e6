/** So long nothing has to come before that is called a pause: what only works on its output is quicker. */
const pauseMs = 1500;

/** The pieces of a stream, and an empty one wherever it pauses: who follows a log wants to know what there is so far. */
export async function* markIdlePeriods(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const rest = pieces[Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = rest.next();
      if (await isLate(next)) yield new Uint8Array(0);
      const { done, value } = await next;
      if (done) return;
      yield value;
    }
  } finally {
    await rest.return?.();
  }
}

async function isLate(next: Promise<unknown>): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, pauseMs, true);
  });
  try {
    return await Promise.race([next.then(() => false), late]);
  } finally {
    clearTimeout(timer);
  }
}
