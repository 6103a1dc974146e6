/**
 * Repairs archives that passed through a terminal, as with `kubectl exec -it zk-0 -- tar cz /logs > logs.tgz`. The
 * terminal changes every LF byte to CR LF, and puts tar's warnings before the data.
 */
import { isCompressed } from "./detect-binary-format.ts";
import { looksLikeTar } from "./tar-headers.ts";

const [lineFeed, carriageReturn] = [10, 13];
const messages = /^(?:tar: [^\n]{1,300}\n)+/;
/**
 * Copying an archive through a terminal (`kubectl exec -it`) turns every LF byte into CR LF. At least this many CR LF
 * pairs must be seen before that damage is assumed.
 */
const minDamagedLines = 4;
/** The length of a tar archive is always a multiple of this. */
const blockBytes = 512;

interface Changes {
  /** The length in bytes of the messages ("tar: Removing leading …") that tar printed before the archive's data. */
  readonly messageBytes: number;
  readonly hasCarriageReturns: boolean;
}

/**
 * Detects whether an archive was damaged by copying it through a terminal, as with `kubectl exec -it`. A terminal turns
 * every LF byte into CR LF, and puts tar's warnings before the data.
 *
 * @param head the first bytes of the file
 * @param length the size of the whole file
 * @returns the damage found, or undefined if the file is undamaged or not an archive
 */
export function detectTtyChanges(head: Uint8Array, length: number): Changes | undefined {
  const text = Buffer.from(head).toString("latin1");
  const messageBytes = messages.exec(text)?.[0].length ?? 0;
  const bytes = head.subarray(messageBytes);
  const isTar = looksLikeTar(bytes);
  if (!isTar && !isCompressed(bytes)) return undefined;
  const lines = text.slice(messageBytes).split("\n");
  // A terminal damages an archive by turning LF into CR LF, but an intact tar of Windows text files also has CR LF. The
  // length tells them apart: an intact tar is a multiple of 512 bytes long.
  const mayBeDamaged = !isTar || (length - messageBytes) % blockBytes !== 0;
  const hasCarriageReturns =
    mayBeDamaged && lines.length > minDamagedLines && lines.slice(0, -1).every((line) => line.endsWith("\r"));
  return messageBytes > 0 || hasCarriageReturns ? { messageBytes, hasCarriageReturns } : undefined;
}

/**
 * Repairs an archive that was copied through a terminal, as with `kubectl exec -it`. It removes tar's warnings from the
 * start, and turns each CR LF back into LF.
 */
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
