import { adler32 } from "../../../../src/real-ensembles/data-directories/data-files/adler32.ts";
import { concat, int64, utf8, withLength } from "../../../../src/real-ensembles/lab/jute.ts";
import { z } from "../../../core/trace/zab-events.ts";
import { logOf } from "../../../core/zab/builders.ts";
import { buildLog, buildSnapshot } from "../../diagnose/support/modelled-disks.ts";

export type File = readonly [name: string, bytes: Uint8Array];

export const logHeader = buildLog([]).subarray(0, 16);

export function recordOf(zxid: bigint, dataBytes: number, byte = 0): Uint8Array {
  const body = concat(new Uint8Array(12), int64(zxid), new Uint8Array(12 + dataBytes).fill(byte, 12));
  return concat(int64(adler32(body)), withLength(body), utf8("B"));
}

/** A log with writes such as `1:1-1:5 2:1`, and then the bytes `end`. */
export function logFile(writes: string, ...end: Uint8Array[]): File {
  const zxids = logOf(writes).flatMap(({ first, last }) =>
    Array.from({ length: Number(last - first) + 1 }, (_, index) => first + BigInt(index)),
  );
  return [`log.${zxids[0]?.toString(16)}`, concat(logHeader, ...zxids.map((zxid) => recordOf(zxid, 0)), ...end)];
}

export function snapshotFile(zxid: string, bytes = buildSnapshot([])): File {
  return [`snapshot.${z(zxid).toString(16)}`, bytes];
}

/** Data after zeros, which a server takes for the end of its log. */
export const unreadEnd = new Uint8Array(99).fill(7, 20);
