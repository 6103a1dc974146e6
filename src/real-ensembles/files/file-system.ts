import type { SiblingFileReader } from "../../core/formats/containers/compose-files.ts";
import { maxLength } from "../../core/scenario/model/limits.ts";
import { looksLikeText } from "../../core/text/byte-chunks.ts";
import { decodeStream } from "../../core/text/decode.ts";
import { isPipe } from "../../core/text/shell-quote.ts";
import type { ByteSource } from "../archives/byte-stream.ts";
import { rejectUnreadableFormats } from "../archives/detect-binary-format.ts";
import { fileError } from "./file-errors.ts";

/** The files that a command can read, and its standard input. */
export interface FileSystem {
  /** True for a pipe or a file, and false for a terminal or /dev/null. */
  readonly stdinIsPiped: boolean;
  readonly isWindows?: boolean;
  /** By file name. `readInputChunks` fills it, so that an error can name a wrong guess as its possible cause. */
  readonly guessedEncodings: Map<string, string>;
  stdin(onGuess?: (encoding: string) => void): AsyncIterable<string>;
  /** Decompresses gzip. An empty chunk means that the input has paused. */
  stdinBytes(): AsyncIterable<Uint8Array>;
  /**
   * Decompresses gzip. Data appended after opening is not read. A chunk is valid only until the next is requested.
   * @throws node:fs errors, or BrokenArchiveError after the intact part of a damaged file
   */
  readBytes(file: string): AsyncIterable<Uint8Array>;
  /** `-` is standard input. Reading throws node:fs errors. */
  raw(file: string): ByteSource;
  /** Up to the first 64 KiB, or "" if the file cannot be read. */
  beginning(file: string): string;
  /** Throws node:fs errors. */
  list(directory: string): readonly FolderEntry[];
  /** Throws node:fs errors. */
  realPath(file: string): string;
  /** Undefined for a missing path. Throws any other node:fs error. */
  find(file: string): "file" | "directory" | undefined;
  /**
   * Added by `mountArchives` if it finds any archive.
   * - "open": an archive that can be read like a directory
   * - "closed": an archive that could not be opened, or another file that is named like one
   */
  archive?(file: string): "open" | "closed" | undefined;
}

/** A link has the kind of its target. "other" is a pipe, a device, or a link without a target. */
export interface FolderEntry {
  readonly name: string;
  readonly kind: "file" | "directory" | "other";
  readonly isLink?: boolean;
}

export function readInputText(name: string, io: FileSystem): Promise<string> {
  return joinChunks(readInputChunks(name, io));
}

export function siblingsOf(file: string, io: FileSystem): SiblingFileReader {
  const folder = file.replace(/[^/\\]*$/, "");
  return async (name) => (isPipe(file) ? undefined : readInputText(`${folder}${name}`, io).catch(() => undefined));
}

/** Stops as soon as the text exceeds the size limit for scenarios. */
export async function joinChunks(chunks: AsyncIterable<string>): Promise<string> {
  let text = "";
  for await (const chunk of chunks) {
    text += chunk;
    if (text.length > maxLength) break;
  }
  return text;
}

export async function* readInputChunks(name: string, io: FileSystem): AsyncGenerator<string> {
  const onGuess = (encoding: string) => io.guessedEncodings.set(name, encoding);
  try {
    if (name === "-") yield* io.stdin(onGuess);
    else yield* decodeStream(rejectUnreadableFormats(name, io.readBytes(name)), onGuess);
  } catch (error) {
    throw fileError(name, error);
  }
}

export function existsAs(kind: "file" | "directory", path: string, io: FileSystem): boolean {
  try {
    return io.find(path) === kind;
  } catch {
    return false;
  }
}

/** A pipe or a device, such as /dev/zero, delivers a lot of data but no text. */
export class NotTextError extends Error {}

/** The limit is high, because a truncated log can start with many zero bytes. */
export const maxBytesWithoutText = 64 << 20;

/** Stops endless binary input such as /dev/zero. */
export async function* guardAgainstBinary(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let read = 0;
  let isText = false;
  for await (const chunk of chunks) {
    isText ||= looksLikeText(chunk);
    read += chunk.length;
    if (!isText && read > maxBytesWithoutText) throw new NotTextError();
    yield chunk;
  }
}
