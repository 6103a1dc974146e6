import type { SequentialReader } from "./byte-reader.ts";

export interface TarMember<Taken> {
  /** In the encoding of the system that created the archive. */
  readonly name: Uint8Array;
  /** The offset of the data in the uncompressed archive. */
  readonly from: number;
  readonly length: number;
  /** What `take` returned for this file. */
  readonly taken: Taken;
  readonly isTruncated: boolean;
  readonly isSparse: boolean;
}

/** A hard link to an earlier file. */
export interface TarLink {
  readonly name: Uint8Array;
  readonly target: Uint8Array;
}

const blockBytes = 512;
/** For one file's extra metadata, such as a long name. Real archives need far less. */
const maxHeaderBytes = 1 << 20;

/** Even the oldest tar formats have a checksum. */
export function looksLikeTar(bytes: Uint8Array): boolean {
  return bytes.length >= blockBytes && bytes[0] !== 0 && isHeader(bytes.subarray(0, blockBytes));
}

/**
 * Yields the regular files and hard links, including a truncated last file.
 * @param take may read up to `length` bytes from `bytes`
 * @returns true if the archive is complete
 */
export async function* readTarMembers<Taken>(
  bytes: SequentialReader,
  take: (name: Uint8Array, length: number) => Promise<Taken>,
): AsyncGenerator<TarMember<Taken> | TarLink, boolean> {
  try {
    let optionalDataBytes = 0;
    for (;;) {
      const header = await readHeader(bytes, optionalDataBytes);
      if (header === "end") return true;
      if (header === "broken") return false;
      const { type, name, target, length } = header;
      if (type === "1") yield { name, target };
      // Links, devices, directories and FIFOs may declare a size. Some tar programs then write that many bytes, and
      // others write none.
      optionalDataBytes = /[1-6]/.test(type) ? length : 0;
      if (optionalDataBytes > 0) continue;
      const end = bytes.at + length;
      if (header.hasSparseMap) await skipSparseMap(bytes);
      const from = bytes.at;
      if (/[0\0S7]/.test(type) && name.at(-1) !== slash) {
        const taken = await take(name, end - from);
        await bytes.skip(end - bytes.at);
        yield { name, from, length: bytes.at - from, taken, isTruncated: bytes.at < end, isSparse: header.isSparse };
      } else await bytes.skip(length);
      await bytes.skip(padding(length));
      if (bytes.at < end + padding(length)) return false;
    }
  } finally {
    await bytes.close();
  }
}

interface Header {
  readonly type: string;
  readonly name: Uint8Array;
  readonly target: Uint8Array;
  readonly length: number;
  readonly hasSparseMap: boolean;
  readonly isSparse: boolean;
}

/** Reads a member's header, together with the extended headers before it. */
async function readHeader(bytes: SequentialReader, optionalDataBytes: number): Promise<Header | "end" | "broken"> {
  let extended: ExtendedHeader = {};
  let block = await readHeaderBlock(bytes, optionalDataBytes);
  for (; typeof block !== "string"; block = await readHeaderBlock(bytes, 0)) {
    const type = String.fromCharCode(block[156] ?? 0);
    const stored = parseNumber(block, 124, 12);
    if (type === "g") {
      await bytes.skip(stored + padding(stored));
    } else if (type === "L" || type === "K" || type === "x") {
      if (stored > maxHeaderBytes) return "broken";
      extended = { ...extended, ...parseExtendedHeader(type, await bytes.take(stored)) };
      await bytes.skip(padding(stored));
    } else {
      // A GNU sparse file can have extra header blocks.
      let hasMore = type === "S" && block[482] === 1;
      while (hasMore) hasMore = (await bytes.take(blockBytes))[504] === 1;
      return {
        type,
        name: extended.name ?? parseName(block),
        target: extended.target ?? untilZero(block.subarray(157, 257)),
        length: extended.length ?? stored,
        hasSparseMap: Boolean(extended.hasSparseMap),
        isSparse: type === "S" || Boolean(extended.isSparse),
      };
    }
  }
  return block;
}

/** If the next block is no header, it begins the `optionalDataBytes` of the previous member, which are skipped. */
async function readHeaderBlock(
  bytes: SequentialReader,
  optionalDataBytes: number,
): Promise<Uint8Array | "end" | "broken"> {
  const block = await bytes.take(blockBytes);
  if (block.length < blockBytes) return block.length === 0 && bytes.at > 0 && !bytes.isBroken ? "end" : "broken";
  if (block.every((byte) => byte === 0)) return "end";
  if (isHeader(block)) return block;
  if (optionalDataBytes === 0) return "broken";
  await bytes.skip(optionalDataBytes + padding(optionalDataBytes) - blockBytes);
  return readHeaderBlock(bytes, 0);
}

function parseExtendedHeader(type: "L" | "K" | "x", text: Uint8Array): ExtendedHeader {
  if (type === "x") return parsePaxRecords(text);
  return type === "L" ? { name: untilZero(text) } : { target: untilZero(text) };
}

/** Values from a pax or GNU header, which do not fit in a normal one. */
interface ExtendedHeader {
  readonly name?: Uint8Array;
  readonly target?: Uint8Array;
  readonly length?: number;
  readonly hasSparseMap?: boolean;
  readonly isSparse?: boolean;
}

const slash = 0x2f;
const latin = new TextDecoder("latin1");

/** As in `26 path=zk1/zookeeper.log`. The number is the line's length. */
function parsePaxRecords(text: Uint8Array): ExtendedHeader {
  const extended: { -readonly [Key in keyof ExtendedHeader]: ExtendedHeader[Key] } = {};
  for (let at = 0; at < text.length;) {
    const [all = "", digits, key] = /^(\d{1,7}) ([^=]+)=/.exec(latin.decode(text.subarray(at, at + 200))) ?? [];
    const length = Number(digits);
    if (!(length > all.length)) break;
    const value = text.subarray(at + all.length, at + length - 1);
    if (key === "path") extended.name ??= value;
    if (key === "GNU.sparse.name") extended.name = value;
    if (key === "linkpath") extended.target = value;
    if (key === "size") extended.length = Number(latin.decode(value));
    if (key?.startsWith("GNU.sparse.")) extended.isSparse = true;
    if (key === "GNU.sparse.major") extended.hasSparseMap = latin.decode(value) === "1";
    at += length;
  }
  if (extended.length !== undefined && !Number.isSafeInteger(extended.length)) delete extended.length;
  return extended;
}

/** The map has one number per line: the count of non-empty regions, then each one's offset and length. */
async function skipSparseMap(bytes: SequentialReader): Promise<void> {
  let text = "";
  for (let lines = 1; text.split("\n").length <= lines && text.length < maxHeaderBytes;) {
    const block = latin.decode(await bytes.take(blockBytes));
    if (block === "") return;
    text += block;
    lines = 1 + 2 * Number(/^\d{1,6}(?=\n)/.exec(text)?.[0] ?? 0);
  }
}

function parseName(header: Uint8Array): Uint8Array {
  const name = untilZero(header.subarray(0, 100));
  // In POSIX, bytes 345 to 499 hold the start of a long path. GNU tar stores timestamps there.
  const isPosix = latin.decode(header.subarray(257, 263)) === "ustar\0";
  const prefix = isPosix ? untilZero(header.subarray(345, 500)) : new Uint8Array(0);
  return prefix.length === 0 ? name : Uint8Array.from([...prefix, slash, ...name]);
}

function untilZero(bytes: Uint8Array): Uint8Array {
  const end = bytes.indexOf(0);
  return end < 0 ? bytes : bytes.subarray(0, end);
}

/** The checksum counts its own field as spaces. Some old tar programs treat the bytes as signed. */
function isHeader(header: Uint8Array): boolean {
  let sum = 0;
  let signed = 0;
  for (const [at, byte] of header.entries()) {
    const counted = at >= 148 && at < 156 ? 32 : byte;
    sum += counted;
    signed += counted > 127 ? counted - 256 : counted;
  }
  const storedChecksum = parseNumber(header, 148, 8);
  return storedChecksum > 0 && (storedChecksum === sum || storedChecksum === signed);
}

/** Octal digits, or base 256 for large values. */
function parseNumber(header: Uint8Array, from: number, length: number): number {
  const field = header.subarray(from, from + length);
  const [first = 0] = field;
  if (first >= 0x80) return field.subarray(1).reduce((all, byte) => all * 256 + byte, first & 0x3f);
  return Number.parseInt(latin.decode(field).replace(/\0/g, " ").trim(), 8) || 0;
}

function padding(length: number): number {
  return (blockBytes - (length % blockBytes)) % blockBytes;
}
