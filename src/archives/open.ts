/** Opens archives: finds what is in them, and how to read it. */
import { InputError } from "../errors/input-error.ts";
import { Contents } from "./archive.ts";
import type { Raw } from "./byte-source.ts";
import { held, type Room } from "./memory-budget.ts";
import { type ArchiveKind, unpackingWith } from "./sniff.ts";
import { filesInTar } from "./tar-entries.ts";
import { filesInZip } from "./zip-entries.ts";

const commands = { tar: "tar xf", "tar.gz": "tar xzf", zip: "unzip" } as const;

/**
 * @param source a file, or what comes through a pipe
 * @param outerCommand the command that unpacks the archive around this one, if there is one
 * @throws {InputError} where nothing of it can be read, or it unpacks to more than logs do
 */
export async function openArchive(
  file: string,
  source: Raw | AsyncIterable<Uint8Array>,
  kind: ArchiveKind,
  room: Room,
  outerCommand?: string,
): Promise<{ readonly contents: Contents; readonly isBroken: boolean }> {
  const commandWith = (tool: string) => outerCommand ?? unpackingWith(tool, file);
  const command = commandWith(commands[kind]);
  const { files, isBroken } =
    kind === "zip"
      ? await filesInZip(file, "part" in source ? source : await held(file, source), commandWith, room)
      : await filesInTar(file, source, kind, command, room);
  if (isBroken && files.length === 0) throw new InputError([{ file, fault: ["brokenArchive"] }]);
  return { contents: new Contents(files, command, isBroken), isBroken };
}
