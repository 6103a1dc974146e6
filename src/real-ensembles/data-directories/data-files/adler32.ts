const modulus = 65_521;
/** After this many bytes, the sums still fit into signed 32-bit integers, with which V8 is fastest. */
const blockBytes = 3800;

/** @param before the checksum of all earlier bytes */
export function adler32(bytes: Uint8Array, before = 1): number {
  let low = before & 0xffff;
  let high = before >>> 16;
  for (let at = 0; at < bytes.length;) {
    for (const end = Math.min(at + blockBytes, bytes.length); at < end; at++) {
      low = (low + (bytes[at] as number)) | 0;
      high = (high + low) | 0;
    }
    low %= modulus;
    high %= modulus;
  }
  return high * 0x10000 + low;
}

/** ZooKeeper stores a checksum as a Java long. */
export function matchesChecksum(stored: DataView, checksum: number): boolean {
  return stored.getUint32(0) === 0 && stored.getUint32(4) === checksum;
}
