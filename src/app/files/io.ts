import type { ByteSource } from "../../archives/byte-source.ts";

/** Where the program writes; a write that fails throws. */
export interface Sink {
  write(text: string): void;
  readonly isTTY: boolean;
  /** Width of the terminal; undefined where there is none. */
  readonly columns: number | undefined;
}

/** A terminal: what does not fit it can be shown page by page. */
export interface Terminal extends Sink {
  /** Height of the terminal; undefined where there is none. */
  readonly rows?: number | undefined;
  /** Hands a whole text to the user's pager, and waits until it is left; false where there is none. */
  page?(text: string): Promise<boolean>;
}

/** A file that is being written: nothing stands under its name until `commit`. */
export interface OutputFile {
  write(text: string): void;
  /** Puts it in place; when that throws, nothing is left behind. */
  commit(): void;
  /** Leaves nothing behind. */
  discard(): void;
}

/** What the commands are given. */
export interface Io extends Platform {
  /** For what is worth knowing and no error: standard error, or nowhere where nobody wants to read it. */
  readonly notes: Sink;
  /**
   * Whether an archive stands under a name: an open one is a directory for `find` and `list`, of a closed one it is told why when it is
   * read. Absent until archives are sought.
   */
  archive?(file: string): "open" | "closed" | undefined;
}

/** Everything outside the program that it touches; tests bring their own. */
export interface Platform {
  readonly stdout: Terminal;
  /** Writing here never throws: there is nobody left to tell. */
  readonly stderr: Sink;
  /** Whether standard input is a pipe or a file, from which something may come without anybody typing it. */
  readonly stdinIsPiped: boolean;
  /**
   * What comes first on standard input: a text, or its end. Where no other program is seen to write there it waits no longer than
   * so many ms, since who starts this one may leave a pipe open and write nothing.
   */
  stdinBegins(ms: number): Promise<"text" | "end" | "silent">;
  /** Since the program began, in ms; only what is said of progress may depend on it. */
  elapsedMs(): number;
  /** What was remembered when the program ran before; undefined where there is nothing, or it cannot be read. */
  recall(): string | undefined;
  /** Keeps a text for later runs, in place of the one before. Returns whether it could. */
  remember(text: string): boolean;
  /** A number that nobody has chosen, 0 to 2^32-1: another one each time, for what is to be new each time. */
  seed(): number;
  /** How the program is called: by its name, or `node bin/zk-elect.cjs` in a clone. */
  readonly program: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Text of standard input, in pieces as they come. */
  stdin(): AsyncIterable<string>;
  /** Text of a file, in pieces; an error as node:fs gives it when it cannot be read. */
  read(file: string): AsyncIterable<string>;
  /** Bytes of standard input, as `readBytes` gives those of a file; an empty piece wherever nothing comes for a while. */
  stdinBytes(): AsyncIterable<Uint8Array>;
  /**
   * Bytes of a file, unpacked where it is gzip by its content, up to the length that it has when it is opened. Each
   * piece is good only until the next is asked for. Throws BrokenArchive after what could be unpacked, and errors as
   * node:fs gives them.
   */
  readBytes(file: string): AsyncIterable<Uint8Array>;
  /** A file, or standard input for `-`; reading it throws errors as node:fs gives them. */
  raw(file: string): ByteSource;
  /** How a file begins, as text, 64 KiB at most; empty where it cannot be read. */
  beginning(file: string): string;
  /** What is in a directory, links to files as files and links to directories left out; an error as node:fs gives it. */
  list(directory: string): readonly { readonly name: string; readonly kind: "file" | "directory" }[];
  /** The one path of a file that may have several; an error as node:fs gives it. */
  realPath(file: string): string;
  /** What stands under a name, whether or not it can be read; an error as node:fs gives it when that is unknown. */
  find(file: string): "file" | "directory" | undefined;
  create(file: string): OutputFile;
}

/** Whoever read the output has gone: nothing more to do, and nothing wrong. */
export class ClosedPipeError extends Error {}

/** What may never end has no text in it. */
export class NotTextError extends Error {}
