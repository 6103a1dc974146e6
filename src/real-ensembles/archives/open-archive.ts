import { InputError } from "../../core/errors/input-error.ts";
import { Archive, bufferInMemory, type MemoryBudget } from "./archive.ts";
import type { ByteSource } from "./byte-stream.ts";
import { type ArchiveKind, formatUnpackCommand } from "./detect-binary-format.ts";
import { readTarEntries } from "./tar-entries.ts";
import { readZipEntries } from "./zip.ts";

const commands = { tar: "tar xf", "tar.gz": "tar xzf", zip: "unzip" } as const;

/**
 * @param outerCommand the command that unpacks the enclosing archive
 * @throws {InputError} if nothing can be read, or the unpacked size exceeds the limit
 */
export async function openArchive(
  file: string,
  source: ByteSource | AsyncIterable<Uint8Array>,
  kind: ArchiveKind,
  budget: MemoryBudget,
  outerCommand?: string,
): Promise<{ readonly contents: Archive; readonly isBroken: boolean }> {
  const commandWith = (tool: string) => outerCommand ?? formatUnpackCommand(tool, file);
  const command = commandWith(commands[kind]);
  const { files, isBroken } =
    kind === "zip"
      ? await readZipEntries(file, "part" in source ? source : await bufferInMemory(file, source), commandWith, budget)
      : await readTarEntries(file, source, kind, command, budget);
  if (isBroken && files.length === 0) throw new InputError([{ file, fault: ["brokenArchive"] }]);
  return { contents: new Archive(files, command, isBroken), isBroken };
}
