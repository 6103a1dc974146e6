/** A file in a `version-2` folder. */
export interface DataFile {
  readonly name: string;
  readonly path: string;
  /** A chunk is valid only until the next is requested. */
  read(): AsyncIterable<Uint8Array>;
}

/** For damaged data, it yields the intact part, and then ends or throws BrokenArchiveError. */
export type Gunzip = (chunks: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;

export interface DataFileName {
  readonly which: "snapshot" | "log";
  /** The last zxid of a snapshot, or the first zxid of a transaction log. */
  readonly zxid: bigint;
}

const maxJavaLong = 2n ** 63n - 1n;

/** Follows Util.getZxidFromName, which ignores any suffix. So `log.1.bak` is a transaction log too. */
export function parseDataFileName(name: string): DataFileName | undefined {
  const [, which, digits] = /^(snapshot|log)\.([\da-fA-F]+)(?:\.|$)/.exec(name) ?? [];
  if (digits === undefined) return undefined;
  const zxid = BigInt(`0x${digits}`);
  return zxid > maxJavaLong ? undefined : { which: which === "log" ? "log" : "snapshot", zxid };
}

/** Returns fewer than `count` bytes if the file is shorter. */
export async function readStart(file: DataFile, count: number): Promise<Uint8Array> {
  const start: number[] = [];
  for await (const chunk of file.read()) {
    start.push(...chunk.subarray(0, count - start.length));
    if (start.length === count) break;
  }
  return Uint8Array.from(start);
}

/** @param signature one character per byte */
export function hasSignature(bytes: Uint8Array, signature: string): boolean {
  return String.fromCharCode(...bytes.subarray(0, signature.length)) === signature;
}
