/**
 * Repairs archives that passed through a terminal, as with `kubectl exec -it zk-0 -- tar cz /logs > logs.tgz`. The
 * terminal changes every LF to CR LF, and puts tar's warnings before the data.
 */
import { isCompressed } from "./detect-binary-format.ts";
import { looksLikeTar } from "./tar-headers.ts";

const lineFeed = 10;
const carriageReturn = 13;
const messages = /^(?:tar: [^\n]{1,300}\n)+/;
const minDamagedLines = 4;
const blockBytes = 512;

interface Changes {
  /** The length of tar's warnings. */
  readonly messageBytes: number;
  readonly hasCarriageReturns: boolean;
}

/** `length` is the size of the whole file. Undefined if it is undamaged or not an archive. */
export function detectTtyChanges(head: Uint8Array, length: number): Changes | undefined {
  const text = Buffer.from(head).toString("latin1");
  const messageBytes = messages.exec(text)?.[0].length ?? 0;
  const bytes = head.subarray(messageBytes);
  const isTar = looksLikeTar(bytes);
  if (!isTar && !isCompressed(bytes)) return undefined;
  const lines = text.slice(messageBytes).split("\n");
  // An intact tar of Windows text files also has CR LF, but its length is a multiple of 512.
  const mayBeDamaged = !isTar || (length - messageBytes) % blockBytes !== 0;
  const hasCarriageReturns =
    mayBeDamaged && lines.length > minDamagedLines && lines.slice(0, -1).every((line) => line.endsWith("\r"));
  return messageBytes > 0 || hasCarriageReturns ? { messageBytes, hasCarriageReturns } : undefined;
}

export async function* undoTtyChanges(
  chunks: AsyncIterable<Uint8Array>,
  { messageBytes, hasCarriageReturns }: Changes,
): AsyncGenerator<Uint8Array> {
  let left = messageBytes;
  let hasPendingCarriageReturn = false;
  for await (const chunk of chunks) {
    const bytes = chunk.subarray(left);
    left = Math.max(0, left - chunk.length);
    if (!hasCarriageReturns) {
      yield bytes;
      continue;
    }
    const restored = new Uint8Array(bytes.length + 1);
    let length = 0;
    for (const byte of bytes) {
      if (hasPendingCarriageReturn && byte !== lineFeed) restored[length++] = carriageReturn;
      hasPendingCarriageReturn = byte === carriageReturn;
      if (!hasPendingCarriageReturn) restored[length++] = byte;
    }
    yield restored.subarray(0, length);
  }
}
