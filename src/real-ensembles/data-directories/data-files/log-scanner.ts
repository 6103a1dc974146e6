import { isAllZeros } from "../../../core/text/byte-chunks.ts";
import { adler32, matchesChecksum } from "./adler32.ts";
import { hasSignature } from "./data-file.ts";

/**
 * How a transaction log ends. After "whole" and "cut", a server goes on with the next file. The others stop its start.
 * - `cut`: the last record is incomplete, as after a crash during a write
 * - `no-header`: the file is shorter than its header
 * - `damaged`: a signature, checksum or length is wrong
 */
export type LogEnd = "whole" | "cut" | "empty" | "no-header" | "damaged";

/** The default of jute.maxbuffer, and as much again (BinaryInputArchive.checkLength). */
export const defaultMaxRecordBytes = 2 * 0xf_ffff;

/** A file is a `header` and records. A record is a `start` with its checksum and length, a body, and a `marker`. */
export const partBytes = { header: 16, start: 12, marker: 1 } as const;
/** A body begins with a TxnHeader. */
export const txnHeaderBytes = 32;
export const zxidOffset = 12;
export const timeOffset = 20;
export const typeOffset = 28;
export const endMarker = "B";

/**
 * Follows FileTxnLog.FileTxnIterator.next. Records pass through in chunks, so no length in the file decides how much
 * memory is used.
 */
export class LogScanner {
  /** Whether an intact record exceeds the default of jute.maxbuffer. Its writer must have had a higher limit. */
  hasLongRecord = false;
  /** Whether more than padding follows the place where a server stops reading, as after a zeroed sector or a wrong length. */
  hasUnreadData = false;
  readonly #onTransaction: (zxid: bigint, timeMs: number) => void;
  readonly #parts = {
    header: new Uint8Array(partBytes.header),
    start: new Uint8Array(partBytes.start),
    body: new Uint8Array(defaultMaxRecordBytes),
    marker: new Uint8Array(partBytes.marker),
  };
  readonly #start = new DataView(this.#parts.start.buffer);
  readonly #txnHeader = new DataView(this.#parts.body.buffer);
  #part: keyof typeof partBytes | "body" = "header";
  /** How many bytes of the current part have arrived. */
  #filled = 0;
  #bodyBytes = 0;
  #checksum = 1;
  #end: LogEnd | undefined;

  constructor(onTransaction: (zxid: bigint, timeMs: number) => void) {
    this.#onTransaction = onTransaction;
  }

  /** Returns false once the rest of the file is not needed. */
  push(chunk: Uint8Array): boolean {
    let at = 0;
    while (at < chunk.length && !this.#end) {
      const size = this.#part === "body" ? this.#bodyBytes : partBytes[this.#part];
      const piece = chunk.subarray(at, at + size - this.#filled);
      this.#take(piece);
      at += piece.length;
      this.#filled += piece.length;
      if (this.#filled === size) this.#finishPart();
    }
    if (this.#end === "damaged") return false;
    this.hasUnreadData ||= !isAllZeros(chunk.subarray(at));
    return !this.hasUnreadData;
  }

  /** Call this after the last chunk. */
  finish(): LogEnd {
    if (this.#end) return this.#end;
    if (this.#part === "header") return this.#filled === 0 ? "empty" : "no-header";
    if (this.#part !== "start") return this.#endInRecord();
    return this.#parts.start.subarray(0, this.#filled).some((byte) => byte !== 0) ? "cut" : "whole";
  }

  #take(piece: Uint8Array): void {
    if (this.#part === "body") this.#checksum = adler32(piece, this.#checksum);
    const kept = this.#parts[this.#part];
    if (this.#filled < kept.length) kept.set(piece.subarray(0, kept.length - this.#filled), this.#filled);
  }

  #finishPart(): void {
    this.#filled = 0;
    switch (this.#part) {
      case "header":
        if (!hasSignature(this.#parts.header, "ZKLG")) this.#end = "damaged";
        this.#part = "start";
        break;
      case "start":
        this.#end = this.#beginRecord();
        this.#part = "body";
        break;
      case "body":
        this.#part = "marker";
        break;
      default:
        this.#end = this.#finishRecord();
        this.#part = "start";
    }
  }

  #beginRecord(): LogEnd | undefined {
    this.#bodyBytes = this.#start.getInt32(8);
    this.#checksum = 1;
    if (this.#bodyBytes < 0) return "damaged";
    if (this.#bodyBytes > 0) return undefined;
    // The server fills a new file with zeros in advance.
    return matchesChecksum(this.#start, 0) ? "whole" : "cut";
  }

  #finishRecord(): LogEnd | undefined {
    if (!hasSignature(this.#parts.marker, endMarker)) return this.#endInRecord();
    if (!matchesChecksum(this.#start, this.#checksum)) return "damaged";
    if (this.#bodyBytes < txnHeaderBytes) return "cut";
    this.hasLongRecord ||= this.#bodyBytes > defaultMaxRecordBytes;
    this.#onTransaction(this.#txnHeader.getBigUint64(zxidOffset), Number(this.#txnHeader.getBigInt64(timeOffset)));
    return undefined;
  }

  /** A server rejects an absurd length before it notices that the record is incomplete. */
  #endInRecord(): LogEnd {
    if (this.#bodyBytes > defaultMaxRecordBytes) return "damaged";
    this.hasUnreadData ||= this.#endsBeforeItsLength();
    return "cut";
  }

  /** A length that is too high looks like a crash during the write, but the checksum then fits a part of the body. */
  #endsBeforeItsLength(): boolean {
    const body = this.#parts.body.subarray(0, this.#part === "body" ? this.#filled : this.#bodyBytes);
    const marker = endMarker.charCodeAt(0);
    let checksum = 1;
    let from = 0;
    for (let end = body.indexOf(marker); end !== -1; end = body.indexOf(marker, end + 1)) {
      checksum = adler32(body.subarray(from, end), checksum);
      if (matchesChecksum(this.#start, checksum)) return true;
      from = end;
    }
    return false;
  }
}

/** Returns 0 for a log without a complete transaction. */
export function parseLastLoggedZxid(log: Uint8Array): bigint {
  let last = 0n;
  new LogScanner((zxid) => {
    last = zxid;
  }).push(log);
  return last;
}
