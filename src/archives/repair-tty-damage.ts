/**
 * Repairs archives that passed through a terminal, as with `kubectl exec -it zk-0 -- tar cz /logs > logs.tgz`. The
 * terminal changes every LF byte to CR LF, and puts tar's warnings before the data.
 */
import { isCompressed } from "./detect-format.ts";
import { looksLikeTar } from "./tar-headers.ts";

const [lineFeed, carriageReturn] = [10, 13];
const messages = /^(?:tar: [^\n]{1,300}\n)+/;
/**
 * A terminal changes every LF byte to CR LF. An archive needs at least this many CR LF pairs to count as damaged in
 * that way.
 */
const minDamagedLines = 4;
/** The length of a tar archive is always a multiple of this. */
const blockBytes = 512;

interface Changes {
  /** The length in bytes of the messages ("tar: Removing leading …") that tar printed before the archive's data. */
  readonly said: number;
  readonly hasReturns: boolean;
}

/**
 * Detects the damage that a terminal did to an archive. Returns undefined if the file is undamaged or not an archive.
 *
 * @param head the first bytes of the file
 * @param length the size of the whole file
 */
export function detectTtyChanges(head: Uint8Array, length: number): Changes | undefined {
  const text = Buffer.from(head).toString("latin1");
  const said = messages.exec(text)?.[0].length ?? 0;
  const bytes = head.subarray(said);
  const isTar = looksLikeTar(bytes);
  if (!isTar && !isCompressed(bytes)) return undefined;
  const lines = text.slice(said).split("\n");
  // CR LF in an uncompressed tar may just come from Windows text files. So also require a wrong length: an intact tar
  // is a multiple of 512 bytes.
  const isOdd = !isTar || (length - said) % blockBytes !== 0;
  const hasReturns = isOdd && lines.length > minDamagedLines && lines.slice(0, -1).every((line) => line.endsWith("\r"));
  return said > 0 || hasReturns ? { said, hasReturns } : undefined;
}

/** Restores the original bytes of an archive that a terminal has changed. */
export async function* undoTtyChanges(
  chunks: AsyncIterable<Uint8Array>,
  { said, hasReturns }: Changes,
): AsyncGenerator<Uint8Array> {
  let left = said;
  let isReturn = false;
  for await (const chunk of chunks) {
    const bytes = chunk.subarray(left);
    left = Math.max(0, left - chunk.length);
    if (!hasReturns) {
      yield bytes;
      continue;
    }
    const before = new Uint8Array(bytes.length + 1);
    let length = 0;
    for (const byte of bytes) {
      if (isReturn && byte !== lineFeed) before[length++] = carriageReturn;
      isReturn = byte === carriageReturn;
      if (!isReturn) before[length++] = byte;
    }
    yield before.subarray(0, length);
  }
}
