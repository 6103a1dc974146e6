/** Finds the members of a tar archive. */
import type { SequentialReader } from "./byte-reader.ts";

/** A member as it lies in the archive. */
export interface TarMember<Taken> {
  /** As it was written: the encoding is that of the system which made it. */
  readonly name: Uint8Array;
  /** Where its bytes begin, unpacked; holes of a sparse file are left out. */
  readonly from: number;
  readonly length: number;
  /** What was made of its bytes as they came by. */
  readonly taken: Taken;
  /** Whether the archive ends before it does. */
  readonly isCut: boolean;
}

/** A hard link: another name for a file that comes earlier in the archive. */
export interface TarLink {
  readonly name: Uint8Array;
  readonly target: Uint8Array;
}

const blockBytes = 512;
/** More of a member's names and sizes is no archive that somebody made. */
const mostOfHeader = 1 << 20;

/** Whether a text begins as a tar archive does: by the sum of its first block, which the oldest ones have, too. */
export function looksLikeTar(bytes: Uint8Array): boolean {
  return bytes.length >= blockBytes && bytes[0] !== 0 && isHeader(bytes.subarray(0, blockBytes));
}

/**
 * The ordinary files and hard links in an archive, in their order.
 *
 * @param take may take as many of these bytes as a member has
 * @returns whether the archive is whole; what there is of its last member is told in any case
 */
export async function* readTarMembers<Taken>(
  bytes: SequentialReader,
  take: (name: Uint8Array, length: number) => Promise<Taken>,
): AsyncGenerator<TarMember<Taken> | TarLink, boolean> {
  try {
    let said: Said = {};
    /** How many bytes the last member may have, or not. */
    let unsure = 0;
    for (;;) {
      const header = await bytes.take(blockBytes);
      if (header.length < blockBytes) return header.length === 0 && bytes.at > 0 && !bytes.isBroken;
      if (header.every((byte) => byte === 0)) return true;
      const maybe = unsure;
      unsure = 0;
      if (!isHeader(header)) {
        if (maybe === 0) return false;
        await bytes.skip(maybe + padding(maybe) - blockBytes);
        continue;
      }
      const type = String.fromCharCode(header[156] ?? 0);
      const stored = numberIn(header, 124, 12);
      if (type === "L" || type === "K" || type === "x") {
        if (stored > mostOfHeader) return false;
        const text = await bytes.take(stored);
        await bytes.skip(padding(stored));
        if (type === "x") said = { ...said, ...saidIn(text) };
        else said = { ...said, [type === "L" ? "name" : "target"]: untilZero(text) };
        continue;
      }
      if (type === "g") {
        await bytes.skip(stored + padding(stored));
        continue;
      }
      // A sparse file of GNU tar has the rest of its map behind the header.
      let hasMore = type === "S" && header[482] === 1;
      while (hasMore) hasMore = (await bytes.take(blockBytes))[504] === 1;
      const length = said.length ?? stored;
      const name = said.name ?? nameIn(header);
      const { isMapped } = said;
      if (type === "1") yield { name, target: said.target ?? untilZero(header.subarray(157, 257)) };
      said = {};
      // Links and directories have no bytes. Some programs say all the same how long that is to which a link leads, and few write it.
      unsure = /[1-6]/.test(type) ? length : 0;
      if (unsure > 0) continue;
      const end = bytes.at + length;
      if (isMapped) await skipMap(bytes);
      const from = bytes.at;
      if (/[0\0S7]/.test(type) && name.at(-1) !== slash) {
        const taken = await take(name, end - from);
        await bytes.skip(end - bytes.at);
        yield { name, from, length: bytes.at - from, taken, isCut: bytes.at < end };
      } else await bytes.skip(length);
      if (bytes.at < end) return false;
      await bytes.skip(padding(length));
    }
  } finally {
    await bytes.close();
  }
}

/** What stands before a header, for what has no room in it. */
interface Said {
  readonly name?: Uint8Array;
  /** The name that a link points to. */
  readonly target?: Uint8Array;
  readonly length?: number;
  /** Whether the bytes begin with the map of a sparse file. */
  readonly isMapped?: boolean;
}

const slash = 0x2f;
const latin = new TextDecoder("latin1");

/** Records of the pax format: `27 path=zk1/zookeeper.log`, the length first. */
function saidIn(text: Uint8Array): Said {
  const said: { -readonly [Key in keyof Said]: Said[Key] } = {};
  for (let at = 0; at < text.length; ) {
    const [all = "", digits, key] = /^(\d{1,7}) ([^=]+)=/.exec(latin.decode(text.subarray(at, at + 200))) ?? [];
    const length = Number(digits);
    if (!(length > all.length)) break;
    const value = text.subarray(at + all.length, at + length - 1);
    if (key === "path") said.name ??= value;
    if (key === "GNU.sparse.name") said.name = value;
    if (key === "linkpath") said.target = value;
    if (key === "size") said.length = Number(latin.decode(value));
    if (key === "GNU.sparse.major") said.isMapped = latin.decode(value) === "1";
    at += length;
  }
  if (said.length !== undefined && !Number.isSafeInteger(said.length)) delete said.length;
  return said;
}

/** The map of a sparse file: a number of parts, where each begins and how long it is, a line each, in whole blocks. */
async function skipMap(bytes: SequentialReader): Promise<void> {
  let text = "";
  for (let lines = 1; text.split("\n").length <= lines && text.length < mostOfHeader; ) {
    const block = latin.decode(await bytes.take(blockBytes));
    if (block === "") return;
    text += block;
    lines = 1 + 2 * Number(/^\d{1,6}(?=\n)/.exec(text)?.[0] ?? 0);
  }
}

function nameIn(header: Uint8Array): Uint8Array {
  const name = untilZero(header.subarray(0, 100));
  // GNU tar has times there.
  const isPosix = latin.decode(header.subarray(257, 263)) === "ustar\0";
  const prefix = isPosix ? untilZero(header.subarray(345, 500)) : new Uint8Array(0);
  return prefix.length === 0 ? name : Uint8Array.from([...prefix, slash, ...name]);
}

function untilZero(bytes: Uint8Array): Uint8Array {
  const end = bytes.indexOf(0);
  return end < 0 ? bytes : bytes.subarray(0, end);
}

/** The sum of all bytes, its own place counted as blanks; some old programs took them as signed. */
function isHeader(header: Uint8Array): boolean {
  let [sum, signed] = [0, 0];
  for (const [at, byte] of header.entries()) {
    const counted = at >= 148 && at < 156 ? 32 : byte;
    sum += counted;
    signed += counted > 127 ? counted - 256 : counted;
  }
  const said = numberIn(header, 148, 8);
  return said > 0 && (said === sum || said === signed);
}

/** Octal digits, or for what is too long for them a number in base 256. */
function numberIn(header: Uint8Array, from: number, length: number): number {
  const field = header.subarray(from, from + length);
  const [first = 0] = field;
  if (first >= 0x80) return field.subarray(1).reduce((all, byte) => all * 256 + byte, first & 0x3f);
  return Number.parseInt(latin.decode(field).replace(/\0/g, " ").trim(), 8) || 0;
}

function padding(length: number): number {
  return (blockBytes - (length % blockBytes)) % blockBytes;
}
