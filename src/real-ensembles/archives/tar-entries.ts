import { deflateRawSync, inflateRawSync } from "node:zlib";
import { InputError } from "../../core/errors/input-error.ts";
import { isAllZeros, looksLikeText } from "../../core/text/byte-chunks.ts";
import { type ArchiveEntry, type ArchiveListing, headLengthFor, type MemoryBudget, maxMegabytes } from "./archive.ts";
import { RestartableReader, SequentialReader } from "./byte-reader.ts";
import type { ByteSource } from "./byte-stream.ts";
import { detectDataFile, looksLikeGzip } from "./detect-binary-format.ts";
import { decompressWithLimit } from "./size-limit.ts";
import { readTarMembers, type TarMember } from "./tar-headers.ts";
import { exceedsSizeLimit, maxPaddedLogs } from "./unpack-limit.ts";

/** A .tar.gz or a pipe can only be read in order, but callers read logs side by side. So contents are cached. */
export async function readTarEntries(
  file: string,
  source: ByteSource | AsyncIterable<Uint8Array>,
  kind: "tar" | "tar.gz",
  command: string,
  budget: MemoryBudget,
): Promise<ArchiveListing> {
  const unpack = (packed: AsyncIterable<Uint8Array>) =>
    kind === "tar" ? packed : decompressWithLimit(packed, file, ["unpacksToMore", command], { mayHoldData: true });
  const isPipe = !("part" in source);
  const { bytes, parts } = openTar(source, kind, unpack);
  const tooLargeError = () => new InputError([{ file, fault: ["unpacksToMore", command] }]);
  const packedBytes = kind === "tar.gz" && !isPipe ? source.length : undefined;
  const members = readTarMembers(bytes, (name, length) => {
    // The member may be an archive of transaction logs, so allow for the most padding.
    if (packedBytes !== undefined && exceedsSizeLimit(bytes.at + length, packedBytes, maxPaddedLogs))
      throw tooLargeError();
    return bufferFile(name, length, bytes, budget, parts !== source);
  });
  const files: ArchiveEntry[] = [];
  const byName = new Map<string, ArchiveEntry>();
  const add = (stored: ArchiveEntry) => {
    files.push(stored);
    byName.set(keyOf(stored.name), stored);
  };
  let linkedBytes = 0;
  for (;;) {
    const next = await members.next();
    if (next.done) {
      // The last file of a damaged archive may be incomplete.
      const last = next.value ? undefined : files.pop();
      return { files: last ? [...files, { ...last, isTruncated: true }] : files, isBroken: !next.value };
    }
    if ("target" in next.value) {
      const target = byName.get(keyOf(next.value.target));
      if (!target) continue;
      // Count each hard link as a copy, or many links could bypass the size limit.
      linkedBytes += target.length;
      if (exceedsSizeLimit(linkedBytes, isPipe ? bytes.at : (source.length ?? 0))) {
        await members.return(false);
        throw tooLargeError();
      }
      add({ ...target, name: next.value.name });
      continue;
    }
    add(toEntry(file, next.value, parts));
  }
}

type Parts = ByteSource | RestartableReader;

/** `bytes` reads the archive once. `parts` reads a range again later, which a pipe cannot do. */
function openTar(
  source: ByteSource | AsyncIterable<Uint8Array>,
  kind: "tar" | "tar.gz",
  unpack: (packed: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>,
): { bytes: SequentialReader; parts?: Parts } {
  if (!("part" in source)) return { bytes: new SequentialReader(unpack(source)) };
  if (kind === "tar") return { bytes: new SequentialReader(source), parts: source };
  return { bytes: new SequentialReader(unpack(source.part(0))), parts: new RestartableReader(source, unpack) };
}

function toEntry(
  file: string,
  { name, from, length, isTruncated, isSparse, taken }: TarMember<Awaited<ReturnType<typeof bufferFile>>>,
  parts: Parts | undefined,
): ArchiveEntry {
  return {
    name,
    length,
    isTruncated,
    isSparse,
    head: () => inflateRawSync(taken.head),
    async *rest() {
      for (const part of taken.more) yield typeof part === "number" ? zeros.subarray(0, part) : inflateRawSync(part);
      if (taken.length >= length) return;
      if (!parts) throw new InputError([{ file, fault: ["longPipe", maxMegabytes] }]);
      yield* parts.part(from + taken.length, from + length);
    },
  };
}

function keyOf(name: Uint8Array): string {
  return Buffer.from(name).toString("latin1");
}

/** Each chunk is compressed separately. */
interface BufferedFile {
  readonly head: Uint8Array;
  /** A number stands for that many zeros. */
  readonly more: readonly (Uint8Array | number)[];
  /** Uncompressed. */
  readonly length: number;
}

const emptyDeflated = deflateRawSync(new Uint8Array(0));
const partBytes = 1 << 20;
/** One for the start of a transaction log, and one for data that follows a run of zeros. */
const maxTransactionParts = 2;
const zeros = new Uint8Array(partBytes);

/** @param keepsMore also keep more than the head of a log, as far as the budget allows */
async function bufferFile(
  name: Uint8Array,
  fileLength: number,
  bytes: SequentialReader,
  budget: MemoryBudget,
  keepsMore: boolean,
): Promise<BufferedFile> {
  const firstBytes = await bytes.take(Math.min(fileLength, headLengthFor(name)));
  const isGzip = looksLikeGzip(firstBytes);
  const packed = (part: Uint8Array) => budget.keep(deflateRawSync(part, { level: isGzip ? 0 : 1 }));
  const head = firstBytes.length > 0 ? packed(firstBytes) : emptyDeflated;
  if (head.length === 0) return { head: emptyDeflated, more: [], length: 0 };
  const more: (Uint8Array | number)[] = [];
  let { length } = firstBytes;
  let partsLeft = keepsMore ? countPartsToKeep(firstBytes) : 0;
  const wanted = partsLeft > 0 ? fileLength : 0;
  while (length < wanted && budget.hasRoomForWholeFiles) {
    const part = await bytes.take(Math.min(wanted - length, partBytes));
    if (part.length === 0) break;
    if (isAllZeros(part)) more.push(part.length);
    else if (partsLeft-- > 0) more.push(packed(part));
    else break;
    length += part.length;
  }
  return { head, more, length };
}

/** Parts that have only zeros take no memory, and do not count. */
function countPartsToKeep(firstBytes: Uint8Array): number {
  // A server with many transaction logs after its snapshot has short ones. The rest of each is padding.
  if (detectDataFile(firstBytes) === "log") return maxTransactionParts;
  const mayBeLog = looksLikeGzip(firstBytes) || looksLikeText(firstBytes) || isAllZeros(firstBytes);
  return mayBeLog ? Number.POSITIVE_INFINITY : 0;
}
