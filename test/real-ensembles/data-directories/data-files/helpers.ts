import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { DataFile } from "../../../../src/real-ensembles/data-directories/data-files/data-file.ts";

export const disks = join(import.meta.dirname, "../../../../fixtures/disks");

/** What real servers did with each directory or ensemble. */
export const truth = readFileSync(join(disks, "truth.tsv"), "utf8")
  .trim()
  .split("\n")
  .slice(1)
  .map((row) => {
    const [input = "", start = "", real = "", in395 = "", in3414 = "", comment = ""] = row.split("\t");
    return { input, start, real, in395, in3414, comment };
  });

export type Folder = Map<string, Uint8Array>;

/** Returns the files in the version-2 folder of a directory in fixtures/disks. */
export function readFolder(directory: string): Folder {
  const folder = join(disks, directory, "version-2");
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return new Map(names.map((name) => [name, readFileSync(join(folder, name))]));
}

/** Like a real file, each chunk overwrites the one before it. */
export function toDataFiles(folder: Folder, chunkBytes = 4096): DataFile[] {
  return Array.from(folder, ([name, bytes]) => ({
    name,
    path: name,
    async *read() {
      const buffer = new Uint8Array(chunkBytes);
      for (let at = 0; at < bytes.length; at += chunkBytes) {
        const chunk = bytes.subarray(at, at + chunkBytes);
        buffer.set(chunk);
        yield buffer.subarray(0, chunk.length);
      }
    },
  }));
}
