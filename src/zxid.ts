/** A zxid, the 64-bit id of a transaction: its epoch in the upper 32 bits, its counter in the lower. Unsigned. */

/** The largest epoch, and the largest counter. */
export const maxEpoch = 2 ** 32 - 1;
export const maxZxid = 2n ** 64n - 1n;

/** Hexadecimal, as ZooKeeper's logs print it; leading zeros do not count towards the 64 bits. */
export const hexZxidPattern = /^0[xX]0*[0-9a-fA-F]{1,16}$/;
/** `epoch:counter`, both decimal. */
export const pairZxidPattern = /^0*[0-9]{1,10}:0*[0-9]{1,10}$/;

/** The zxid of that epoch and counter (ZxidUtils.makeZxid), in 64 bits as there; with counter 0 it is where the epoch begins. */
export function makeZxid(epoch: number, counter = 0): bigint {
  return BigInt.asUintN(64, (BigInt(epoch) << 32n) | BigInt(counter));
}

/** The epoch of a zxid: its upper 32 bits. */
export function epochOf(zxid: bigint): number {
  return Number(zxid >> 32n);
}

/** Its lower 32 bits: which transaction of its epoch it is, from 1; 0 is no transaction, but where an epoch begins. */
export function counterOf(zxid: bigint): number {
  return Number(zxid & 0xffff_ffffn);
}

/** The first transaction of the same epoch. */
export function firstOfEpoch(zxid: bigint): bigint {
  return makeZxid(epochOf(zxid), 1);
}

/** Ascending order, for `sort`. */
export function compareZxids(a: bigint, b: bigint): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** `0x100000008`: lower case, no leading zeros. */
export function hexZxid(zxid: bigint): string {
  return `0x${zxid.toString(16)}`;
}

/** `1:8`, epoch:counter. */
export function pairZxid(zxid: bigint): string {
  return `${epochOf(zxid)}:${counterOf(zxid)}`;
}

/** Whether it is where an epoch begins, as a snapshot of a new leader brings it, and the zxid of no write. */
export function isEpochStart(zxid: bigint): boolean {
  return zxid !== 0n && counterOf(zxid) === 0;
}

/** `8`, or `1:8` where it has an epoch. */
export function shortZxid(zxid: bigint): string {
  return epochOf(zxid) > 0 ? pairZxid(zxid) : String(zxid);
}

/**
 * Why a value is no zxid: it is written like none, it is larger than 64 bits, one of its halves is larger than 32, or it
 * is a number that may have been rounded.
 */
export type ZxidParseError = "notZxid" | "tooLarge" | "largeHalf" | "inexact";

/** The zxid that somebody wrote: a number, `"0x100000008"`, or `"1:8"` (epoch:counter). */
export function parseZxid(value: unknown): bigint | ZxidParseError {
  if (typeof value === "number") {
    if (!Number.isInteger(value) || value < 0) return "notZxid";
    if (value > maxZxid) return "tooLarge";
    return Number.isSafeInteger(value) ? BigInt(value) : "inexact";
  }
  if (typeof value === "bigint" && value >= 0n) return value > maxZxid ? "tooLarge" : value;
  if (typeof value !== "string") return "notZxid";
  if (/^0[xX][0-9a-fA-F]+$/.test(value)) return hexZxidPattern.test(value) ? BigInt(value) : "tooLarge";
  if (!/^\d+:\d+$/.test(value)) return "notZxid";
  const [epoch = 0, counter = 0] = value.split(":").map(Number);
  return epoch > maxEpoch || counter > maxEpoch ? "largeHalf" : makeZxid(epoch, counter);
}

/** The zxid that a value stands for which has been checked; 0 for any other. */
export function readZxid(value: number | string): bigint {
  const zxid = parseZxid(value);
  return typeof zxid === "bigint" ? zxid : 0n;
}
