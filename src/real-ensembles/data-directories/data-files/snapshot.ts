import { uncompress } from "snappyjs";
import { SequentialReader } from "../../archives/byte-reader.ts";
import { BrokenArchiveError } from "../../archives/byte-stream.ts";
import { adler32, matchesChecksum } from "./adler32.ts";
import { type DataFile, type Gunzip, hasSignature, readStart } from "./data-file.ts";
import type { TimedRun } from "./startup.ts";
import { readZnodeWrites, type ZnodeWrite } from "./znodes.ts";

/**
 * - `incomplete`: a server does not even try to load it (SnapStream.isValidSnapshot)
 * - `damaged`: a server tries, and fails (FileSnap.deserialize)
 */
export type SnapshotState = "intact" | "incomplete" | "damaged";

const snappySignature = "\x82SNAPPY\0";

function findCompression({ name }: DataFile, gunzip: Gunzip) {
  const compressions = [
    { suffix: /\.gz$/i, signature: "\x1f\x8b", unpack: gunzip },
    { suffix: /\.snappy$/i, signature: snappySignature, unpack: unpackSnappy },
  ];
  return compressions.find(({ suffix }) => suffix.test(name));
}

export async function checkSnapshot(file: DataFile, gunzip: Gunzip): Promise<SnapshotState> {
  const compression = findCompression(file, gunzip);
  if (!compression) return checkSeal(file.read());
  const { signature, unpack } = compression;
  if (!hasSignature(await readStart(file, signature.length), signature)) return "incomplete";
  return (await checkSeal(unpack(file.read()))) === "intact" ? "intact" : "damaged";
}

/**
 * Compares `runs` with the writes that created or last changed the znodes of an intact snapshot. Returns a write with
 * one of their zxids and another time if there is one, and otherwise the last write in common.
 */
export async function findLastInSnapshot(
  file: DataFile,
  gunzip: Gunzip,
  runs: readonly TimedRun[],
): Promise<TimedRun | undefined> {
  let shared: TimedRun | undefined;
  let conflicting: TimedRun | undefined;
  const compare = ({ zxid, timeMs }: ZnodeWrite) => {
    const run = runs.find(({ first, last }) => first <= zxid && zxid <= last);
    if (!run) return;
    const write = { first: zxid, last: zxid, timesMs: [timeMs] };
    if (run.timesMs[Number(zxid - run.first)] !== timeMs) conflicting = write;
    else if (zxid > (shared?.last ?? 0n)) shared = write;
  };
  try {
    await readZnodeWrites(findCompression(file, gunzip)?.unpack(file.read()) ?? file.read(), compare);
  } catch (error) {
    // An intact snapshot may have damage after its last seal.
    if (!(error instanceof BrokenArchiveError)) throw error;
  }
  return conflicting ?? shared;
}

/** A seal is the checksum of all earlier bytes, and the string "/" (SnapStream.sealStream). */
const checksumBytes = 8;
const sealEnd = "\0\0\0\x01/";
const sealBytes = checksumBytes + sealEnd.length;
const signature = "ZKSN";

/** The last seal covers the earlier ones, so the tree need not be parsed. */
async function checkSeal(chunks: AsyncIterable<Uint8Array>): Promise<SnapshotState> {
  let start: Uint8Array = new Uint8Array(0);
  /** The last bytes so far. They join the checksum only when others follow. */
  let seal: Uint8Array = new Uint8Array(0);
  let checksum = 1;
  try {
    for await (const chunk of chunks) {
      if (start.length < signature.length) start = Uint8Array.of(...start, ...chunk.subarray(0, signature.length));
      const bytes = chunk.length < sealBytes ? Uint8Array.of(...seal, ...chunk) : chunk;
      if (bytes === chunk) checksum = adler32(seal, checksum);
      checksum = adler32(bytes.subarray(0, -sealBytes), checksum);
      seal = new Uint8Array(bytes.subarray(-sealBytes));
    }
  } catch (error) {
    // A server stops reading at the last seal, so the bytes before the damage decide.
    if (!(error instanceof BrokenArchiveError)) throw error;
  }
  if (seal.length < sealBytes || !hasSignature(seal.subarray(checksumBytes), sealEnd)) return "incomplete";
  return hasSignature(start, signature) && matchesChecksum(new DataView(seal.buffer), checksum) ? "intact" : "damaged";
}

/** The signature, and two version numbers. */
const snappyHeaderBytes = snappySignature.length + 8;
/** ZooKeeper writes blocks of 32 KiB. */
const maxBlockBytes = 1 << 20;

/** The format of snappy-java's SnappyOutputStream: a header, and then blocks that each start with their length. */
async function* unpackSnappy(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = new SequentialReader(chunks);
  try {
    await reader.skip(snappyHeaderBytes);
    for (let start = await reader.take(4); start.length === 4; start = await reader.take(4)) {
      const length = new DataView(start.buffer, start.byteOffset).getUint32(0);
      if (length > maxBlockBytes) throw new BrokenArchiveError();
      yield unpackBlock(await reader.take(length));
    }
  } finally {
    await reader.close();
  }
}

function unpackBlock(block: Uint8Array): Uint8Array {
  try {
    return uncompress(block, maxBlockBytes);
  } catch {
    throw new BrokenArchiveError();
  }
}
