/** Helpers for zxids. A zxid is an unsigned 64-bit transaction id: 32 bits of epoch, then 32 bits of counter. */

/** The maximum value of each 32-bit half of a zxid: the epoch and the transaction counter. */
export const maxEpoch = 2 ** 32 - 1;
export const maxZxid = 2n ** 64n - 1n;

/** Matches a hexadecimal zxid as ZooKeeper logs it. Leading zeros do not count towards the 64 bits. */
export const hexZxidPattern = /^0[xX]0*[0-9a-fA-F]{1,16}$/;
/** Matches a zxid written as `epoch:counter`, both in decimal. */
export const pairZxidPattern = /^0*[0-9]{1,10}:0*[0-9]{1,10}$/;

/** Combines an epoch and a counter into a 64-bit zxid (ZxidUtils.makeZxid). Counter 0 is the start of the epoch. */
export function makeZxid(epoch: number, counter = 0): bigint {
  return BigInt.asUintN(64, (BigInt(epoch) << 32n) | BigInt(counter));
}

/** Returns the epoch of a zxid: its upper 32 bits. */
export function epochOf(zxid: bigint): number {
  return Number(zxid >> 32n);
}

/** Returns the counter of a zxid: its lower 32 bits. Transactions count from 1, and 0 marks the start of the epoch. */
export function counterOf(zxid: bigint): number {
  return Number(zxid & 0xffff_ffffn);
}

/** Returns the zxid of the first transaction in the same epoch. */
export function firstOfEpoch(zxid: bigint): bigint {
  return makeZxid(epochOf(zxid), 1);
}

export function compareZxids(a: bigint, b: bigint): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** Formats a zxid as lowercase hexadecimal without leading zeros, such as `0x100000008`. */
export function hexZxid(zxid: bigint): string {
  return `0x${zxid.toString(16)}`;
}

/** Formats a zxid as `epoch:counter`, such as `1:8`. */
export function pairZxid(zxid: bigint): string {
  return `${epochOf(zxid)}:${counterOf(zxid)}`;
}

/** Checks whether a zxid only marks the start of an epoch, such as 2:0, and so is not a transaction. */
export function isEpochStart(zxid: bigint): boolean {
  return zxid !== 0n && counterOf(zxid) === 0;
}

/** Formats a zxid as `8` in epoch 0, and as `1:8` in later epochs. */
export function shortZxid(zxid: bigint): string {
  return epochOf(zxid) > 0 ? pairZxid(zxid) : String(zxid);
}

/**
 * Why a value is not a valid zxid:
 * - "notZxid": it has the wrong format.
 * - "tooLarge": it exceeds 64 bits.
 * - "largeHalf": its epoch or counter exceeds 32 bits.
 * - "inexact": it is a number that JavaScript may have rounded.
 */
export type ZxidParseError = "notZxid" | "tooLarge" | "largeHalf" | "inexact";

/** Parses a zxid given as a number, as `"0x100000008"` or as `"1:8"` (epoch:counter). */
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

/** Parses a zxid that has already been validated. Returns 0 for an invalid value. */
export function readZxid(value: number | string): bigint {
  const zxid = parseZxid(value);
  return typeof zxid === "bigint" ? zxid : 0n;
}
