/** Reads which writes the data directories of an input hold. It shares no code with the program. */

export interface RawDisk {
  readonly sid: number;
  /** The zxids that the files show, even behind a wrong checksum. */
  readonly shown: readonly bigint[];
  /** Whether there is a snapshot for the logs to begin at, and every log can be read to its end. */
  readonly isWhole: boolean;
  readonly has: (zxid: bigint) => boolean;
}

/** @param files data files are Latin-1 text */
export function readDisks(files: Readonly<Record<string, string>>): RawDisk[] {
  return Object.entries(files).flatMap(([myidFile, sid]) => {
    if (!/(?:^|\/)myid$/.test(myidFile)) return [];
    const folder = myidFile.replace(/myid$/, "version-2/");
    const listFiles = (kind: string) =>
      Object.entries(files).filter(([file]) => file.startsWith(`${folder}${kind}.`) && /\.[\da-f]+$/.test(file));
    const zxidOf = ([file]: [string, string]) => BigInt(`0x${file.split(".").at(-1)}`);

    const logs = listFiles("log").map(([, text]) => readLog(Buffer.from(text, "latin1")));
    const logged = logs.flatMap(({ zxids }) => zxids);
    const snapshots = listFiles("snapshot");
    const loadable = snapshots.filter(([, text]) => text.endsWith("\0\0\0\x01/")).map(zxidOf);
    return {
      sid: Number(sid),
      // The counter 0 begins an epoch, and is no write.
      shown: [...snapshots.map(zxidOf), ...logged].filter((zxid) => zxid % 2n ** 32n > 0n),
      isWhole: loadable.length > 0 && logs.every(({ isWhole }) => isWhole),
      has: (zxid: bigint) => logged.includes(zxid) || loadable.some((last) => zxid <= last),
    };
  });
}

/** After 16 bytes, each record has an 8-byte checksum, a 4-byte length, the transaction and a "B". */
function readLog(bytes: Buffer): { zxids: bigint[]; isWhole: boolean } {
  const zxids: bigint[] = [];
  let isWhole = bytes.toString("latin1", 0, 4) === "ZKLG";
  for (let at = 16; at + 12 < bytes.length;) {
    const length = bytes.readInt32BE(at + 8);
    const end = at + 12 + length;
    if (length < 0 || length > 2 ** 21) return { zxids, isWhole: false };
    // Padding, or a record that a crash has cut short.
    if (length === 0 || bytes.toString("latin1", end, end + 1) !== "B") break;
    const transaction = bytes.subarray(at + 12, end);
    isWhole &&= bytes.readBigInt64BE(at) === computeAdler32(transaction);
    zxids.push(transaction.readBigInt64BE(12));
    at = end + 1;
  }
  return { zxids, isWhole };
}

function computeAdler32(bytes: Buffer): bigint {
  let [low, high] = [1, 0];
  for (const byte of bytes) {
    low = (low + byte) % 65_521;
    high = (high + low) % 65_521;
  }
  return BigInt(high * 65_536 + low);
}
