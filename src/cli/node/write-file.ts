import * as fs from "node:fs";
import * as path from "node:path";
import { ClosedPipeError, type OutputFile } from "../../wiring/io.ts";

/** Synchronous, so that the caller can catch errors such as a closed pipe or a full disk. */
export function writeAll(fd: number, text: string): void {
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length;) {
    try {
      at += fs.writeSync(fd, bytes, at);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // These codes mean that the reader has exited. ECONNRESET occurs if the output is a socket, and EOF on Windows.
      if (code === "EPIPE" || code === "ECONNRESET" || code === "EOF") throw new ClosedPipeError();
      if (code !== "EAGAIN") throw error;
      // EAGAIN means that the output is a non-blocking pipe and is full. Wait 5 ms, and try again.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
    }
  }
}

export function createOutputFile(file: string): OutputFile {
  // This comes first, because it throws for a loop of links.
  const found = fs.statSync(file, { throwIfNoEntry: false });
  // Do not look at a device or pipe again: on Windows, each look at a named pipe opens a connection to it.
  if (found && !found.isFile() && !found.isSocket()) return createDirect(file);
  const target = resolveSymlinks(file);
  const fd = descriptorOf(target);
  if (found && fd !== undefined) return borrowDescriptor(fd);
  // Only a regular file can be replaced atomically.
  return found?.isSocket() ? createDirect(file) : createAtomic(target, found?.mode);
}

/**
 * Follows links even if the target does not exist yet. Writing there keeps the links intact.
 *
 * Only the system may resolve `..`: after a linked folder, it means the parent of the real folder.
 */
function resolveSymlinks(file: string): string {
  const isLink = fs.lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink();
  if (!isLink) return file;
  const folder = fs.realpathSync.native(path.dirname(file));
  const link = path.join(folder, path.basename(file));
  if (descriptorOf(link) !== undefined) return link;
  const target = fs.readlinkSync(link);
  return resolveSymlinks(path.isAbsolute(target) ? target : appendPath(folder, target));
}

/** Unlike `path.join`, this keeps each `..`. Windows itself resolves them by the text alone. */
function appendPath(folder: string, name: string): string {
  if (process.platform === "win32") return path.join(folder, name);
  return folder.endsWith("/") ? folder + name : `${folder}/${name}`;
}

/** Returns 1 for `/dev/fd/1`. On Linux, `/dev/fd` is a link to the folder of this process. */
function descriptorOf(file: string): number | undefined {
  const isDescriptor = ["/dev/fd", `/proc/${process.pid}/fd`].includes(path.dirname(file));
  return isDescriptor ? Number(path.basename(file)) : undefined;
}

/** Opening the path again would empty a file that the shell is writing, and would fail for a socket. */
function borrowDescriptor(fd: number): OutputFile {
  return { write: (text) => writeAll(fd, text), commit: () => {}, discard: () => {} };
}

function createDirect(file: string): OutputFile {
  const fd = fs.openSync(file, "w");
  return { write: (text) => writeAll(fd, text), commit: () => fs.closeSync(fd), discard: () => fs.closeSync(fd) };
}

/**
 * Creates an output file that replaces `target` atomically on `commit`.
 *
 * Writes go to a temporary file that is deleted at once but kept open, so a killed process leaves nothing behind.
 * `commit` copies that data to a new file, and renames the new file to `target`.
 *
 * @param mode the permissions of the existing file, if there is one
 */
function createAtomic(target: string, mode: number | undefined): OutputFile {
  const temporary = openTemporary(path.dirname(target));
  fs.rmSync(temporary.name);
  return {
    write: (text) => writeAll(temporary.fd, text),
    commit: () => {
      // Ctrl-C would leave the half-copied file behind, and the command is about to end anyway.
      const ignore = () => {};
      process.on("SIGINT", ignore);
      try {
        copyIntoPlace(temporary.fd, target, mode);
      } finally {
        process.off("SIGINT", ignore);
        fs.closeSync(temporary.fd);
      }
    },
    discard: () => fs.closeSync(temporary.fd),
  };
}

function copyIntoPlace(from: number, target: string, mode: number | undefined): void {
  const { fd, name } = openTemporary(path.dirname(target));
  try {
    copyAll(from, fd);
    if (mode !== undefined) fs.fchmodSync(fd, mode);
    fs.closeSync(fd);
    fs.renameSync(name, target);
  } catch (error) {
    fs.rmSync(name, { force: true });
    throw error;
  }
}

function copyAll(from: number, to: number): void {
  const buffer = Buffer.allocUnsafe(1 << 20);
  for (let at = 0; ;) {
    const length = fs.readSync(from, buffer, 0, buffer.length, at);
    if (length === 0) return;
    for (let done = 0; done < length;) done += fs.writeSync(to, buffer, done, length - done);
    at += length;
  }
}

/** No name is used twice, because Windows keeps the name of a deleted file reserved until the file is closed. */
let temporaryNames = 0;

function openTemporary(folder: string): { fd: number; name: string } {
  for (;;) {
    const name = appendPath(folder, `.zk-elect.${process.pid}.${temporaryNames++}.part`);
    try {
      return { fd: fs.openSync(name, "wx+"), name };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
    }
  }
}
