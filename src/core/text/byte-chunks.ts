/** Stops waiting for `count` bytes if the stream ends, or if an empty chunk signals that no more data is there yet. */
export async function* withMinFirstChunk(chunks: AsyncIterable<Uint8Array>, count: number): AsyncGenerator<Uint8Array> {
  let head: Uint8Array | undefined = new Uint8Array(0);
  for await (const chunk of chunks) {
    if (!head) {
      yield chunk;
      continue;
    }
    const isPause: boolean = chunk.length === 0 && head.length > 0;
    const bytes: Uint8Array = head.length === 0 && chunk.length >= count ? chunk : concatBytes(head, chunk);
    head = bytes.length < count && !isPause ? bytes : undefined;
    if (!head) yield bytes;
    if (isPause) yield chunk;
  }
  if (head && head.length > 0) yield head;
}

/** Always copies, because a stream may reuse a chunk's memory. */
export function concatBytes(a: Uint8Array, b: Uint8Array): Uint8Array {
  const both = new Uint8Array(a.length + b.length);
  both.set(a);
  both.set(b, a.length);
  return both;
}

export function looksLikeText(chunk: Uint8Array): boolean {
  if (!chunk.includes(10)) return false;
  const sample = chunk.subarray(-4096);
  const controlBytes = sample.filter((byte) => byte < 32 && byte !== 27 && (byte < 9 || byte > 13));
  // UTF-16 text has zeros.
  return controlBytes.length * 20 < sample.length || controlBytes.every((byte) => byte === 0);
}

/** Compares four bytes at a time, because the padding of a transaction log has 64 MiB. */
export function countLeadingZeros(bytes: Uint8Array): number {
  const { length } = bytes;
  const view = new DataView(bytes.buffer, bytes.byteOffset, length);
  let at = 0;
  while (at + 4 <= length && view.getInt32(at, true) === 0) at += 4;
  while (at < length && bytes[at] === 0) at++;
  return at;
}

export function isAllZeros(bytes: Uint8Array): boolean {
  return countLeadingZeros(bytes) === bytes.length;
}
