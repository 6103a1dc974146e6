import { deflateSync } from "node:zlib";
import { expect, test } from "vitest";
import { parseLastLoggedZxid } from "../../../src/real-ensembles/data-directories/data-files/log-scanner.ts";
import { buildDataFiles } from "../../../src/real-ensembles/lab/data-files.ts";

const files = buildDataFiles({
  ...{ currentEpoch: 12, acceptedEpoch: 13, snapshot: 0xa_0000_0000n },
  log: [0xa_0000_0001n, 0xa_0000_0002n, 0xc_0000_0001n],
});
const read = (name: string) => Buffer.from(files.get(name) ?? []);

/** Returns zlib's Adler-32, which ends every deflate stream. */
const adler32 = (bytes: Buffer) => BigInt(deflateSync(bytes).subarray(-4).readUInt32BE());

test("zxids are hexadecimal in the file names, and epochs are decimal in the files", () => {
  expect([...files.keys()]).toEqual(["currentEpoch", "acceptedEpoch", "snapshot.a00000000", "log.a00000001"]);
  expect([read("currentEpoch").toString(), read("acceptedEpoch").toString()]).toEqual(["12", "13"]);
});

test("a snapshot ends with its checksum and a second end mark", () => {
  const snapshot = read("snapshot.a00000000");
  expect(snapshot).toHaveLength(389);
  expect(snapshot.toString("latin1", 0, 8)).toBe("ZKSN\0\0\0\x02");
  expect(snapshot.readBigInt64BE(376)).toBe(adler32(snapshot.subarray(0, 376)));
  expect(snapshot.toString("latin1", 384)).toBe("\0\0\0\x01/");
});

test("each entry of a transaction log has its zxid and the checksum of its record", () => {
  const log = read("log.a00000001");
  const zxids = [];
  for (let at = 16; at < log.length; at += 13 + log.readInt32BE(at + 8)) {
    const record = log.subarray(at + 12, at + 12 + log.readInt32BE(at + 8));
    expect(log.readBigInt64BE(at)).toBe(adler32(record));
    zxids.push(record.readBigInt64BE(12));
  }
  expect(zxids).toEqual([0xa_0000_0001n, 0xa_0000_0002n, 0xc_0000_0001n]);
});

test("the last logged zxid ignores preallocated zeros and a half-written entry", () => {
  const log = read("log.a00000001");
  expect(parseLastLoggedZxid(log)).toBe(0xc_0000_0001n);
  expect(parseLastLoggedZxid(Buffer.concat([log, Buffer.alloc(100)]))).toBe(0xc_0000_0001n);
  expect(parseLastLoggedZxid(Buffer.concat([log.subarray(0, -5), Buffer.alloc(100)]))).toBe(0xa_0000_0002n);
  expect(parseLastLoggedZxid(Buffer.alloc(0))).toBe(0n);
});
