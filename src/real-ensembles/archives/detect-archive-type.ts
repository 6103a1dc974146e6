/** This needs node:zlib, so it is kept apart from detect-binary-format.ts, which also runs in a browser. */

import { BrokenArchiveError } from "./byte-stream.ts";
import { decompress } from "./decompress.ts";
import {
  type ArchiveKind,
  detectCompression,
  detectDocumentFormat,
  hex,
  isCompressed,
} from "./detect-binary-format.ts";
import { looksLikeTar } from "./tar-headers.ts";

export async function archiveKindOf(head: Uint8Array): Promise<ArchiveKind | undefined> {
  // An empty zip archive starts with its end record.
  if (hex(head).startsWith("504b0506") || detectCompression(head)?.[0] === "zip")
    return detectDocumentFormat(head) === undefined ? "zip" : undefined;
  if (looksLikeTar(head)) return "tar";
  return isCompressed(head) && looksLikeTar(await unpackedHead(head)) ? "tar.gz" : undefined;
}

async function unpackedHead(head: Uint8Array): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  const all = async function* () {
    yield head;
  };
  try {
    for await (const part of decompress(all())) parts.push(part);
  } catch (error) {
    // `head` is only the start of the file.
    if (!(error instanceof BrokenArchiveError)) throw error;
  }
  return Buffer.concat(parts);
}
