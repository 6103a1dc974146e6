import { constants, inflateRawSync } from "node:zlib";
import type { ErrorCode } from "../../core/errors/error-codes.ts";
import { InputError } from "../../core/errors/input-error.ts";
import { type ArchiveEntry, type ArchiveListing, headBytes, headLengthFor, type MemoryBudget } from "./archive.ts";
import { BufferedReader } from "./byte-reader.ts";
import { BrokenArchiveError, type ByteSource } from "./byte-stream.ts";
import { inflateRawStream } from "./decompress.ts";
import { decompressWithLimit } from "./size-limit.ts";
import { exceedsSizeLimit } from "./unpack-limit.ts";
import { findDataOffset, readZipDirectory, type ZipMember } from "./zip-members.ts";

/** Unsupported methods. Windows uses Deflate64 for files over 2 GB. */
const methods: Readonly<Record<number, string>> = { 9: "Deflate64", 12: "bzip2", 14: "LZMA", 93: "zstd", 95: "xz" };

/** None, deflate, Deflate64 and bzip2. Other methods and AES encryption need 7-Zip. */
const unzipMethods = [0, 8, 9, 12];

/** @param commandWith returns the command that unpacks the archive with the given tool */
export async function readZipEntries(
  file: string,
  raw: ByteSource,
  commandWith: (tool: string) => string,
  budget: MemoryBudget,
): Promise<ArchiveListing> {
  const reader = new BufferedReader(raw);
  const { members, isWhole } = await readZipDirectory(raw, reader);
  const command = commandWith(members.every(({ method }) => unzipMethods.includes(method)) ? "unzip" : "7z x");
  const tooLargeError: ErrorCode = ["unpacksToMore", command];
  const totalBytes = members.reduce((sum, { length }) => sum + length, 0);
  const logs = members.filter(({ name }) => /version-2[/\\]log\.[\da-f]+$/.test(Buffer.from(name).toString("latin1")));
  // In a zip bomb, many files can share the same compressed data.
  if (exceedsSizeLimit(totalBytes, raw.length ?? 0, logs.length))
    throw new InputError([{ file, fault: tooLargeError }]);
  if (members.length > 0 && members.every(({ isEncrypted }) => isEncrypted))
    throw new InputError([{ file, fault: ["encrypted", command] }]);
  const files: ArchiveEntry[] = [];
  for (const member of members) {
    const { name, length, packed, method, isTruncated } = member;
    const from = await findDataOffset(reader, member);
    const fault = faultOf(member, command);
    const isWanted = !fault && from !== undefined && headLengthFor(name) > 0;
    const packedHead = budget.keep(
      isWanted ? await reader.part(from, from + Math.min(packed, headBytes)) : new Uint8Array(0),
    );
    let packedInHead = packedHead.length;
    files.push({
      name,
      length,
      isTruncated,
      ...(fault && { fault }),
      head() {
        if (method !== 8) return packedHead;
        const { bytes, used } = inflateHead(packedHead);
        packedInHead = used;
        return bytes;
      },
      async *rest(skipped) {
        if (skipped > 0 && packedInHead === packed) return;
        if (from === undefined) throw new BrokenArchiveError();
        const bytes = raw.part(from, from + packed);
        yield* skipBytes(
          skipped,
          method === 8 ? decompressWithLimit(bytes, file, tooLargeError, { unpack: inflateRawStream }) : bytes,
        );
      },
    });
  }
  return { files, isBroken: !isWhole };
}

function faultOf({ method, isEncrypted }: ZipMember, command: string): ErrorCode | undefined {
  if (isEncrypted) return ["encrypted", command];
  return method === 0 || method === 8 ? undefined : ["packed", methods[method] ?? String(method), command];
}

/** Without a limit, 64 KiB of compressed empty lines would expand to 64 MiB. */
const maxHeadBytes = 2 << 20;

/** `used` is the number of compressed bytes read. Damaged data gives an empty result. */
function inflateHead(packed: Uint8Array): { readonly bytes: Uint8Array; readonly used: number } {
  try {
    const bytes = inflateRawSync(packed, { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: maxHeadBytes });
    return { bytes, used: packed.length };
  } catch (error) {
    if (error instanceof RangeError) return inflateHead(packed.subarray(0, packed.length >> 1));
    return { bytes: new Uint8Array(0), used: 0 };
  }
}

async function* skipBytes(skipped: number, bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let left = skipped;
  for await (const chunk of bytes) {
    if (chunk.length > left) yield chunk.subarray(left);
    left = Math.max(0, left - chunk.length);
  }
}
