import type { ByteSource } from "../../formats/archives/byte-stream.ts";
import type { Network } from "../../status/network.ts";

/** An output stream. A failed write throws. */
export interface Sink {
  write(text: string): void;
  readonly isTTY: boolean;
  /** The terminal's width, or undefined if the stream is not a terminal. */
  readonly columns: number | undefined;
}

/** Standard output. If it is a terminal, it can show long text in a pager such as `less`. */
export interface Terminal extends Sink {
  /** The terminal's height, or undefined if the stream is not a terminal. */
  readonly rows?: number | undefined;
  /** Shows text in the user's pager and waits for it to exit. Returns false if there is no pager, or it fails. */
  page?(text: string): Promise<boolean>;
}

/** A file for the program's output. It gets its real name only on `commit`, so it is never left half written. */
export interface OutputFile {
  write(text: string): void;
  /** Gives the finished output file its final name. If this throws, no temporary file remains. */
  commit(): void;
  discard(): void;
}

/**
 * The I/O that commands use. It extends `Platform` with archive support, and with a stream for messages that `--quiet`
 * hides.
 */
export interface Io extends Platform {
  /** The stream for notes and progress: standard error. With `--quiet`, it discards everything. */
  readonly notes: Sink;
  /**
   * Checks whether a file is an archive. `mountArchives` adds this method if it finds any archive.
   *
   * - "open": an archive that can be read like a directory.
   * - "closed": an archive that could not be opened, or another file that is named like an archive.
   * - undefined: any other file.
   */
  archive?(file: string): "open" | "closed" | undefined;
}

/** Gives commands access to streams, files and the environment. Tests supply their own implementation. */
export interface Platform {
  readonly stdout: Terminal;
  /** Standard error. A failed write is ignored, because there is nowhere to report it. */
  readonly stderr: Sink;
  /** Whether standard input is a pipe or a file, rather than a terminal or /dev/null. */
  readonly stdinIsPiped: boolean;
  /**
   * Waits for standard input, and returns what happened:
   *
   * - "text": data arrived.
   * - "end": the input ended without data.
   * - "silent": nothing happened within `ms`, as when a parent process leaves an unused pipe open.
   *
   * In a shell pipeline such as `slow-command | zk-elect`, the wait has no time limit. Only Linux can detect this case.
   */
  waitForStdin(ms: number): Promise<"text" | "end" | "silent">;
  /** Returns the time since the program started, in ms. */
  elapsedMs(): number;
  /** Returns the lesson progress that `saveState` saved in an earlier run, or undefined if it cannot be read. */
  loadState(): string | undefined;
  /** Saves the user's lesson progress for later runs. Returns true on success. */
  saveState(text: string): boolean;
  /** Returns a new random seed from 0 to 2^32-1, for random quizzes. */
  seed(): number;
  /** The command that runs this program: `zk-elect`, or `node bin/zk-elect.cjs` in a git checkout. */
  readonly program: string;
  readonly isWindows?: boolean;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Yields the text of standard input in chunks, as it arrives. */
  stdin(): AsyncIterable<string>;
  /**
   * Yields the text of a file in chunks. If the file cannot be read, throws the error from `node:fs`, such as ENOENT.
   */
  read(file: string): AsyncIterable<string>;
  /** Yields the bytes of standard input, and decompresses gzip. An empty chunk means that the input has paused. */
  stdinBytes(): AsyncIterable<Uint8Array>;
  /**
   * Yields a file's bytes, decompressed if they are gzip. Data appended after opening is not read. Each chunk is valid
   * only until the next is requested.
   *
   * @throws node:fs errors, or BrokenArchiveError after the intact part of a damaged file
   */
  readBytes(file: string): AsyncIterable<Uint8Array>;
  /** Returns the raw bytes of a file, or of standard input for `-`. Reading throws node:fs errors. */
  raw(file: string): ByteSource;
  /** Returns up to the first 64 KiB of a file as text, or "" if it cannot be read. */
  beginning(file: string): string;
  /**
   * Lists a directory. Symbolic links to files count as files, and links to directories are omitted. Throws node:fs
   * errors.
   */
  list(directory: string): readonly { readonly name: string; readonly kind: "file" | "directory" }[];
  /** Returns the canonical path of a file. Throws node:fs errors. */
  realPath(file: string): string;
  /**
   * Returns "file" or "directory" for an existing path, and undefined for a missing path. Throws any other error from
   * node:fs.
   */
  find(file: string): "file" | "directory" | undefined;
  create(file: string): OutputFile;
  /** Loads the network client and the wall clock, for `status`. */
  openNetwork(): Promise<Network>;
  /** Tunes the garbage collector before a simulation with the given number of servers. */
  readonly prepareHeapFor?: (servers: number) => Promise<void>;
}

/** Thrown when the reader of the output has exited, as with `| head`. The program then stops without an error. */
export class ClosedPipeError extends Error {}

/** Thrown when a pipe or a device, such as /dev/zero, delivers a lot of data but no text. */
export class NotTextError extends Error {}
