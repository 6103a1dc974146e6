/**
 * Lines are decoded as Latin-1, so any encoding passes through. An empty chunk means that a live log has no new data.
 * `transform` returns the output with its line breaks, and `flush` returns what it still holds at the end.
 */
export async function* mapLines(
  chunks: AsyncIterable<Uint8Array>,
  transform: (line: string) => string,
  flush = (_hasFinalBreak: boolean) => "",
): AsyncGenerator<Uint8Array> {
  let rest = "";
  for await (const chunk of chunks) {
    const lines = (rest + Buffer.from(chunk).toString("latin1")).split("\n");
    rest = lines.pop() ?? "";
    const text = lines.map(transform).join("");
    if (text !== "" || chunk.length === 0) yield Buffer.from(text, "latin1");
  }
  const text = rest === "" ? "" : transform(rest);
  const held = flush(rest === "");
  const last = held === "" ? text.replace(/\n$/, "") : text + held;
  if (last !== "") yield Buffer.from(last, "latin1");
}

export function stripCarriageReturn(line: string): string {
  return line.replace(/\r$/, "");
}

/** Reads the first chunk, if there is one. `all` still yields every chunk. */
export async function peek(
  chunks: AsyncIterable<Uint8Array>,
): Promise<{ first: Uint8Array | undefined; all: AsyncGenerator<Uint8Array> }> {
  const rest = chunks[Symbol.asyncIterator]();
  const { done, value } = await rest.next();
  return { first: done ? undefined : value, all: concatChunks(done ? [] : [value], rest) };
}

export async function* concatChunks(
  first: readonly Uint8Array[],
  rest: AsyncIterator<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  yield* first;
  for (let next = await rest.next(); !next.done; next = await rest.next()) yield next.value;
}

/** Each iteration calls `read` again. */
export function rereadable(read: () => AsyncIterator<Uint8Array>): AsyncIterable<Uint8Array> {
  return { [Symbol.asyncIterator]: read };
}
