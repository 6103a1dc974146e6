import { InputError } from "../../errors/input-error.ts";
import { decompress } from "../../formats/archives/decompress.ts";
import { fileError } from "../files/file-errors.ts";
import type { Io } from "../files/io.ts";
import type { LogListener } from "../logs/warnings.ts";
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
