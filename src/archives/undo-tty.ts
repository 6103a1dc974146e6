/**
 * Archives that came through a terminal, as `kubectl exec -it zk-0 -- tar cz /logs > logs.tgz` gives them: it puts a return before
 * each line feed, and what tar says stands before its bytes. Both can be taken back.
 */
import { isCompressed } from "./sniff.ts";
import { looksLikeTar } from "./tar-headers.ts";

const [lineFeed, carriageReturn] = [10, 13];
const messages = /^(?:tar: [^\n]{1,300}\n)+/;
/** Of as many line feeds one has no return before it, unless they were put there. */
const fewLines = 4;
/** A tar archive has no other lengths than multiples of it. */
const blockBytes = 512;

interface Changes {
  /** How long the messages are. */
  readonly said: number;
  readonly hasReturns: boolean;
}

/**
 * What a terminal changed in an archive; undefined for any other file.
 *
 * @param head its first bytes, of so many in all
 */
export function detectTtyChanges(head: Uint8Array, length: number): Changes | undefined {
  const text = Buffer.from(head).toString("latin1");
  const said = messages.exec(text)?.[0].length ?? 0;
  const bytes = head.subarray(said);
  const isTar = looksLikeTar(bytes);
  if (!isTar && !isCompressed(bytes)) return undefined;
  const lines = text.slice(said).split("\n");
  // Texts in a tar archive may have such ends of their own.
  const isOdd = !isTar || (length - said) % blockBytes !== 0;
  const hasReturns = isOdd && lines.length > fewLines && lines.slice(0, -1).every((line) => line.endsWith("\r"));
  return said > 0 || hasReturns ? { said, hasReturns } : undefined;
}

/** The bytes as they were before. */
export async function* undoTtyChanges(
  pieces: AsyncIterable<Uint8Array>,
  { said, hasReturns }: Changes,
): AsyncGenerator<Uint8Array> {
  let left = said;
  let isReturn = false;
  for await (const piece of pieces) {
    const bytes = piece.subarray(left);
    left = Math.max(0, left - piece.length);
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
