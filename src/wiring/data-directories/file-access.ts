import { InputError } from "../../core/errors/input-error.ts";
import { decompress } from "../../real-ensembles/archives/decompress.ts";
import { fileError } from "../files/file-errors.ts";
import { findFilesRecursively } from "../files/find-log-files.ts";
import type { Io } from "../files/io.ts";
import type { LogListener } from "../logs/warnings.ts";
import { isDataFile, nameOf, parentOf } from "./find-directories.ts";
import type { DiskAccess } from "./read-directory.ts";

/** @param listener shows the progress */
export function createFileAccess(io: Io, listener: LogListener): DiskAccess {
  return {
    list: (folder) =>
      listNames(folder, io).map((name) => {
        const path = `${folder}/${name}`;
        return { name, path, read: () => listener.watch({ file: path, chunks: readRaw(path, io) }).chunks };
      }),
    exists: (path) => io.find(path) !== undefined,
    gunzip: decompress,
  };
}

/**
 * A search lists each file once, perhaps under its real path. But a server whose version-2 is a link is not empty.
 * @param unlistable the folders that the search has reported already
 */
export function findLinkedData(files: readonly string[], unlistable: ReadonlySet<string>, io: Io): string[] {
  const folders = files.filter((file) => nameOf(file) === "myid").map((myid) => myid.replace(/myid$/, "version-2"));
  const unseen = folders.filter(
    (folder) => !unlistable.has(folder) && !files.some((file) => parentOf(file) === folder),
  );
  return unseen.flatMap((folder) => {
    try {
      return io.find(folder) === "directory" ? findFilesRecursively(folder, io, isDataFile) : [];
    } catch (error) {
      throw error instanceof InputError ? error : fileError(folder, error);
    }
  });
}

function listNames(folder: string, io: Io): string[] {
  try {
    return io
      .list(folder)
      .flatMap(({ name, kind }) => (kind === "file" ? [name] : []))
      .sort();
  } catch (error) {
    throw fileError(folder, error);
  }
}

/** A file that we cannot read says nothing about the server, so the reader must not take it for a damaged one. */
async function* readRaw(path: string, io: Io): AsyncGenerator<Uint8Array> {
  try {
    yield* io.raw(path).part(0);
  } catch (error) {
    throw error instanceof InputError ? error : fileError(path, error);
  }
}
