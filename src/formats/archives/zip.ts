import { constants, inflateRawSync } from "node:zlib";
import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError } from "../../errors/input-error.ts";
import { type ArchiveEntry, type ArchiveListing, headBytes, headLengthFor, type MemoryBudget } from "./archive.ts";
import { BufferedReader, readByteRange } from "./byte-reader.ts";
import { BrokenArchiveError, type ByteSource } from "./byte-stream.ts";
import { inflateRawStream } from "./decompress.ts";
import { decompressWithLimit } from "./size-limit.ts";
import { exceedsSizeLimit } from "./unpack-limit.ts";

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

/** Lists the files of a zip archive from its central directory or, if it is truncated, from each file's own header. */

interface ZipMember {
  readonly name: Uint8Array;
  /** The offset of the local header. */
  readonly at: number;
  /** The compressed size. */
  readonly packed: number;
  readonly length: number;
  /** 0 is uncompressed, and 8 is deflate. */
  readonly method: number;
  readonly isEncrypted: boolean;
  readonly isTruncated: boolean;
}

const signature = { member: 0x04034b50, listed: 0x02014b50, end: 0x06054b50, end64: 0x06064b50, locator: 0x07064b50 };
/** Even small archives may use Zip64. */
const [endBytes, end64Bytes, locatorBytes] = [22, 56, 20];
const longestComment = 0xffff;
const zip64Marker = 0xffffffff;

async function readZipDirectory(
  raw: ByteSource,
  reader: BufferedReader,
): Promise<{ readonly members: readonly ZipMember[]; readonly isWhole: boolean }> {
  const { length = 0 } = raw;
  const from = Math.max(0, length - longestComment - endBytes - locatorBytes);
  const tail = await readByteRange(raw, from, length);
  for (let at = tail.length - endBytes; at >= 0; at--) {
    if (tail.readUInt32LE(at) !== signature.end) continue;
    const list = await readCentralDirectory(raw, tail, from, at);
    if (list) return { members: parseCentralDirectory(list.bytes, list.shift), isWhole: true };
  }
  return { members: await scanLocalHeaders(reader, length), isWhole: false };
}

/** `at` is the position of the end record in `tail`. `shift` is the number of unrelated bytes before the archive. */
async function readCentralDirectory(raw: ByteSource, tail: Buffer, from: number, at: number) {
  let [size, start, end] = [tail.readUInt32LE(at + 12), tail.readUInt32LE(at + 16), from + at];
  const locator = at - locatorBytes;
  if (locator >= 0 && tail.readUInt32LE(locator) === signature.locator) {
    // The locator's offset is wrong if other data was put before the archive, so also look directly before the locator.
    for (const place of [readUint64(tail, locator + 8), from + locator - end64Bytes]) {
      const zip64Record = await readByteRange(raw, place, place + end64Bytes);
      if (zip64Record.length < end64Bytes || zip64Record.readUInt32LE(0) !== signature.end64) continue;
      [size, start, end] = [readUint64(zip64Record, 40), readUint64(zip64Record, 48), place];
      break;
    }
  }
  const shift = end - size - start;
  if (shift < 0) return undefined;
  const bytes = await readByteRange(raw, end - size, end);
  return size === 0 || (bytes.length > 4 && bytes.readUInt32LE(0) === signature.listed) ? { bytes, shift } : undefined;
}

function parseCentralDirectory(list: Buffer, shift: number): ZipMember[] {
  const members: ZipMember[] = [];
  for (let at = 0; at + 46 <= list.length && list.readUInt32LE(at) === signature.listed; ) {
    const nameEnd = at + 46 + list.readUInt16LE(at + 28);
    const extraEnd = nameEnd + list.readUInt16LE(at + 30);
    const [madeBy, mode] = [list.readUInt8(at + 5), list.readUInt16LE(at + 40)];
    const isLink = madeBy === 3 && (mode & 0xf000) === 0xa000;
    const extraFields = list.subarray(nameEnd, extraEnd);
    const headerSizes = {
      length: list.readUInt32LE(at + 24),
      packed: list.readUInt32LE(at + 20),
      at: list.readUInt32LE(at + 42),
    };
    const { name = list.subarray(at + 46, nameEnd), ...zip64Sizes } = parseExtraFields(extraFields, headerSizes);
    const flags = list.readUInt16LE(at + 8);
    const sizes = { ...headerSizes, ...zip64Sizes };
    const storage = { method: list.readUInt16LE(at + 10), isEncrypted: (flags & 1) === 1, isTruncated: false };
    if (!isLink && !isFolder(name)) members.push({ ...sizes, ...storage, name, at: sizes.at + shift });
    at = extraEnd + list.readUInt16LE(at + 32);
  }
  return members;
}

type Sizes = Pick<ZipMember, "length" | "packed" | "at">;

/** Reads Zip64 sizes and offsets, and the file name in UTF-8. */
function parseExtraFields(extraFields: Buffer, headerSizes: Sizes): Partial<Sizes> & { name?: Buffer } {
  const found: { -readonly [Key in keyof Sizes]?: number } & { name?: Buffer } = {};
  for (let at = 0; at + 4 <= extraFields.length; ) {
    const field = extraFields.subarray(at + 4, at + 4 + extraFields.readUInt16LE(at + 2));
    const kind = extraFields.readUInt16LE(at);
    if (kind === 0x7075 && field.length > 5) found.name = field.subarray(5);
    const wide = (["length", "packed", "at"] as const).filter((key) => headerSizes[key] === zip64Marker);
    if (kind === 1)
      for (const [place, key] of wide.entries())
        if (place * 8 + 8 <= field.length) found[key] = readUint64(field, place * 8);
    at += 4 + field.length;
  }
  return found;
}

async function scanLocalHeaders(reader: BufferedReader, end: number): Promise<ZipMember[]> {
  const members: ZipMember[] = [];
  // `zip -s` writes a 4-byte marker before the first file.
  const first = (await signatureAt(reader, 0)) === signature.member ? 0 : 4;
  for (let at = first; (await signatureAt(reader, at)) === signature.member && at + 30 <= end; ) {
    const header = await reader.part(at, at + 30);
    const [flags, method] = [header.readUInt16LE(6), header.readUInt16LE(8)];
    const nameEnd = at + 30 + header.readUInt16LE(26);
    const start = nameEnd + header.readUInt16LE(28);
    const name = new Uint8Array(await reader.part(at + 30, nameEnd));
    const headerSizes = { length: header.readUInt32LE(22), packed: header.readUInt32LE(18), at: 0 };
    const sizes = { ...headerSizes, ...parseExtraFields(await reader.part(nameEnd, start), headerSizes) };
    // If the archive was written to a pipe, a file's sizes come after its data instead of in its header.
    const hasDataDescriptor = (flags & 8) !== 0 && sizes.packed === 0;
    const { length, packed } = hasDataDescriptor ? await findDataDescriptor(reader, start, end) : sizes;
    const place = { at, length, packed: Math.min(packed, Math.max(0, end - start)), isTruncated: start + packed > end };
    if (!isFolder(name) && name.length > 0) members.push({ name, ...place, method, isEncrypted: (flags & 1) === 1 });
    at = await nextHeaderOffset(reader, start + packed);
  }
  return members;
}

/** A data descriptor follows a file's data. It has 32-bit or 64-bit sizes, and an optional signature. */
const descriptorLengths = [16, 24, 12, 20];

/** Skips a data descriptor at `end`. */
async function nextHeaderOffset(reader: BufferedReader, end: number): Promise<number> {
  for (const gap of descriptorLengths) if (isHeader(await signatureAt(reader, end + gap))) return end + gap;
  return end;
}

async function findDataDescriptor(
  reader: BufferedReader,
  start: number,
  end: number,
): Promise<Pick<Sizes, "length" | "packed">> {
  for (let from = start; from + 4 <= end; ) {
    const bytes = await reader.readAtLeast(from, 4);
    for (let at = bytes.indexOf("PK"); at >= 0 && at + 4 <= bytes.length; at = bytes.indexOf("PK", at + 1)) {
      const sizes = isHeader(bytes.readUInt32LE(at)) ? await sizesBefore(reader, start, from + at) : undefined;
      if (sizes) return sizes;
    }
    from += bytes.length - 3;
  }
  return (await sizesBefore(reader, start, end)) ?? { packed: Number.POSITIVE_INFINITY, length: end - start };
}

async function sizesBefore(reader: BufferedReader, start: number, next: number) {
  for (const gap of descriptorLengths) {
    const isLong = gap >= 20;
    const sizes = await reader.part(next - (isLong ? 16 : 8), next);
    const [packed, length] = isLong
      ? [readUint64(sizes, 0), readUint64(sizes, 8)]
      : [sizes.readUInt32LE(0), sizes.readUInt32LE(4)];
    if (start + packed + gap === next) return { packed, length };
  }
  return undefined;
}

async function signatureAt(reader: BufferedReader, at: number): Promise<number> {
  const bytes = await reader.part(at, at + 4);
  return bytes.length === 4 ? bytes.readUInt32LE(0) : 0;
}

function isHeader(found: number): boolean {
  return found === signature.member || found === signature.listed;
}

/** Undefined if the file's header is missing. */
async function findDataOffset(reader: BufferedReader, { at }: ZipMember): Promise<number | undefined> {
  const header = await reader.part(at, at + 30);
  if (header.length < 30 || header.readUInt32LE(0) !== signature.member) return undefined;
  return at + 30 + header.readUInt16LE(26) + header.readUInt16LE(28);
}

function isFolder(name: Uint8Array): boolean {
  return name.at(-1) === 0x2f || name.at(-1) === 0x5c;
}

function readUint64(bytes: Buffer, at: number): number {
  return bytes.readUInt32LE(at) + bytes.readUInt32LE(at + 4) * 2 ** 32;
}
