/** Lists the files of a zip archive from its central directory or, if it is truncated, from each file's own header. */

import { type BufferedReader, readByteRange } from "./byte-reader.ts";
import type { ByteSource } from "./byte-stream.ts";

export interface ZipMember {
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
const endBytes = 22;
const end64Bytes = 56;
const locatorBytes = 20;
const longestComment = 0xffff;
const zip64Marker = 0xffffffff;

export async function readZipDirectory(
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
  let size = tail.readUInt32LE(at + 12);
  let start = tail.readUInt32LE(at + 16);
  let end = from + at;
  const locator = at - locatorBytes;
  if (locator >= 0 && tail.readUInt32LE(locator) === signature.locator) {
    // The locator's offset is wrong if other data was put before the archive, so also look directly before the locator.
    for (const place of [readUint64(tail, locator + 8), from + locator - end64Bytes]) {
      const zip64Record = await readByteRange(raw, place, place + end64Bytes);
      if (zip64Record.length < end64Bytes || zip64Record.readUInt32LE(0) !== signature.end64) continue;
      size = readUint64(zip64Record, 40);
      start = readUint64(zip64Record, 48);
      end = place;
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
  for (let at = 0; at + 46 <= list.length && list.readUInt32LE(at) === signature.listed;) {
    const nameEnd = at + 46 + list.readUInt16LE(at + 28);
    const extraEnd = nameEnd + list.readUInt16LE(at + 30);
    const madeBy = list.readUInt8(at + 5);
    const mode = list.readUInt16LE(at + 40);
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
  for (let at = 0; at + 4 <= extraFields.length;) {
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
  for (let at = first; (await signatureAt(reader, at)) === signature.member && at + 30 <= end;) {
    const header = await reader.part(at, at + 30);
    const flags = header.readUInt16LE(6);
    const method = header.readUInt16LE(8);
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
  for (let from = start; from + 4 <= end;) {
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
export async function findDataOffset(reader: BufferedReader, { at }: ZipMember): Promise<number | undefined> {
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
