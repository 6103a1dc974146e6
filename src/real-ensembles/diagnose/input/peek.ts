import { findUtf16 } from "../../../core/text/decode.ts";
import { shortenLongRuns } from "../../logs/long-words.ts";
import { concatChunks } from "../../logs/repair/chunks.ts";

export interface FileHead {
  readonly head: string;
  /** A file with more bytes than this goes on after `head`. */
  readonly coveredBytes: number;
  /** Includes the bytes of `head`. */
  readonly allBytes: AsyncIterable<Uint8Array>;
  /** Call this if you do not read `allBytes` to its end. */
  readonly close: () => Promise<unknown>;
}

/** A pipe may need several reads to deliver them. */
export const headBytes = 1 << 16;

/** Reads the beginning of a file without consuming it. */
export async function readFileHead(chunks: AsyncIterable<Uint8Array>): Promise<FileHead> {
  const iterator = chunks[Symbol.asyncIterator]();
  const first: Uint8Array[] = [];
  for (let bytes = 0; bytes < headBytes;) {
    const next = await iterator.next();
    if (next.done) break;
    bytes += next.value.length;
    // The next read may overwrite the buffer. The last chunk needs no copy, because no read follows here.
    first.push(bytes < headBytes ? new Uint8Array(next.value) : next.value);
  }
  const [begin] = first;
  const close = async () => iterator.return?.();
  if (!begin) return { head: "", coveredBytes: 0, allBytes: concatChunks([], iterator), close };
  const decoder = decoderOf(begin);
  const head = first.map((piece) => decoder.decode(piece, { stream: true })).join("");
  const kept = firstLines(head.slice(0, maxConfigLength));
  return {
    head: shortenLongRuns(kept),
    coveredBytes: kept.length < head.length ? 0 : first.reduce((sum, { length }) => sum + length, 0),
    allBytes: concatChunks(first, iterator),
    close,
  };
}

/** Dozens of parsers scan each line. */
export const maxHeadLines = 30_000;

function firstLines(text: string): string {
  const lineEnd = /\r\n?|\n/g;
  for (let count = 0; count < maxHeadLines; count++) if (!lineEnd.test(text)) return text;
  return text.slice(0, lineEnd.lastIndex);
}

/** In characters. Reading stops after this. */
export const maxConfigLength = 1 << 20;

/** A byte order mark stays in the text, so that the diagnosis sees the file as ZooKeeper does. */
function decoderOf(head: Uint8Array) {
  return new TextDecoder(findUtf16(head) ?? "utf-8", { ignoreBOM: true });
}

/** @param onCut called with the lines that were read, if the rest of the file is left out */
export async function decodeAllText(
  chunks: AsyncIterable<Uint8Array>,
  onCut?: (kept: string) => void,
): Promise<string> {
  let decoder: ReturnType<typeof decoderOf> | undefined;
  let text = "";
  for await (const chunk of chunks) {
    if (text.length > maxConfigLength) {
      // Half a line could look like a wrong setting.
      text = text.slice(0, text.lastIndexOf("\n") + 1 || undefined);
      onCut?.(text);
      break;
    }
    decoder ??= decoderOf(chunk);
    text += decoder.decode(chunk, { stream: true });
  }
  return shortenLongRuns(text);
}
