import { looksLikeText } from "../../core/text/detect-encoding.ts";
import type { ByteSource } from "../../real-ensembles/archives/byte-stream.ts";
import type { Network } from "../../real-ensembles/status/network.ts";

/** A failed write throws. */
export interface Sink {
  write(text: string): void;
  /** Set if `write` escapes control codes. Only for the progress line, never for a user's text. */
  writeRaw?(text: string): void;
  readonly isTTY: boolean;
  /** Undefined if the stream is not a terminal. */
  readonly columns: number | undefined;
}

export interface Terminal extends Sink {
  readonly rows?: number | undefined;
  /** Waits for the user's pager to exit. Returns false if there is no pager, or it fails. */
  page?(text: string): Promise<boolean>;
}

/** Gets its real name only on `commit`, so it is never left half written. */
export interface OutputFile {
  write(text: string): void;
  /** If this throws, no temporary file remains. */
  commit(): void;
  discard(): void;
}

/** A link has the kind of its target. "other" is a pipe, a device, or a link without a target. */
export interface FolderEntry {
  readonly name: string;
  readonly kind: "file" | "directory" | "other";
  readonly isLink?: boolean;
}

export interface Io extends Platform {
  /** Standard error, for notes and progress. With `--quiet`, it discards everything. */
  readonly notes: Sink;
  /**
   * Added by `mountArchives` if it finds any archive.
   * - "open": an archive that can be read like a directory
   * - "closed": an archive that could not be opened, or another file that is named like one
   */
  archive?(file: string): "open" | "closed" | undefined;
}

/** Streams, files and the environment. Tests supply their own. */
export interface Platform {
  readonly stdout: Terminal;
  /** A failed write is ignored, because there is nowhere to report it. */
  readonly stderr: Sink;
  /** True for a pipe or a file, and false for a terminal or /dev/null. */
  readonly stdinIsPiped: boolean;
  /**
   * "silent" means that nothing happened within `ms`, as when a parent process leaves an unused pipe open. In a shell
   * pipeline, which only Linux can detect, the wait has no time limit.
   */
  waitForStdin(ms: number): Promise<"text" | "end" | "silent">;
  /** Whether standard input is redirected from this file, as with `< file`. */
  isStdin?(file: string): boolean;
  /** Since the program started. */
  elapsedMs(): number;
  /** Where the lesson progress is saved. Undefined if the user has no folder for it. */
  readonly stateFile: string | undefined;
  /** The lesson progress of an earlier run, or undefined if it cannot be read. */
  loadState(): string | undefined;
  /** Returns true on success. */
  saveState(text: string): boolean;
  /** A new random seed from 0 to 2^32-1. */
  seed(): number;
  /** The command that runs this program: `zk-elect`, or in a git checkout `npm start -s "--"` or `node bin/zk-elect.cjs`. */
  readonly program: string;
  readonly isWindows?: boolean;
  readonly env: Readonly<Record<string, string | undefined>>;
  stdin(): AsyncIterable<string>;
  /** Throws node:fs errors. */
  read(file: string): AsyncIterable<string>;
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
  create(file: string): OutputFile;
  /** A path in a new temporary folder. The folder stays, because a browser reads it after the program has ended. */
  temporaryPath(name: string): Promise<string>;
  /** Returns false if no browser could be started. */
  openInBrowser(path: string): Promise<boolean>;
  /** Loads the network client and the wall clock, for `status`. */
  openNetwork(): Promise<Network>;
  /** Tunes the garbage collector before a simulation. */
  readonly prepareHeapFor?: (servers: number) => Promise<void>;
}

/** The reader of the output has exited, as with `| head`. */
export class ClosedPipeError extends Error {}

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
