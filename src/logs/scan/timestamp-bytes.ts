import { daysFromCivil } from "../time/time-zone.ts";

/** The length of a timestamp in the most common format, `2026-11-22 09:54:13,058`. */
export const timestampLength = 23;
/** The length of a timestamp without its millisecond digits. */
const secondLength = 20;
const toTheSecond = /^(\d{4})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])[ T]([01]\d|2[0-3]):([0-5]\d):([0-5]\d)[,.]$/;
const maxTimestampOffset = 120;

const colon = 58;
const hyphen = 45;

/** Consecutive lines often differ only in their milliseconds, so the rest of the previous timestamp is reused. */
export class ByteTimestampParser {
  readonly #bytes = new DataView(new ArrayBuffer(secondLength));
  #second = "";
  #secondMs = 0;
  #ms = 0;

  get at(): string {
    return this.#second + threeDigits(this.#ms);
  }

  /** The last timestamp found, as local time in ms since 1970. */
  get local(): number {
    return this.#secondMs + this.#ms;
  }

  /**
   * Returns the offset of the first timestamp like `2026-11-22 09:54:13,058`, or `end` if there is none near the start.
   */
  find(view: DataView, start: number, end: number): number {
    const last = Math.min(end - timestampLength, start + maxTimestampOffset);
    for (let at = start; at <= last; at++) {
      if (view.getUint8(at + 13) !== colon || view.getUint8(at + 4) !== hyphen) continue;
      this.#ms = 100 * digitAt(view, at + 20) + 10 * digitAt(view, at + 21) + digitAt(view, at + 22);
      if (this.#ms >= 0 && (this.#isLast(view, at) || this.#parseSecond(view, at))) return at;
    }
    return end;
  }

  #isLast(view: DataView, from: number): boolean {
    for (let at = 0; at < secondLength; at += 4) {
      if (view.getInt32(from + at, true) !== this.#bytes.getInt32(at, true)) return false;
    }
    return true;
  }

  /** Parses and caches the date and time up to the second. Returns false if they are invalid. */
  #parseSecond(view: DataView, from: number): boolean {
    const written = Buffer.from(view.buffer, view.byteOffset + from, secondLength).toString("latin1");
    const match = toTheSecond.exec(written);
    if (!match) return false;
    const days = daysFromCivil(Number(match[1]), Number(match[2]), Number(match[3]));
    this.#secondMs = (((days * 24 + Number(match[4])) * 60 + Number(match[5])) * 60 + Number(match[6])) * 1000;
    this.#second = written;
    for (let at = 0; at < secondLength; at += 4) this.#bytes.setInt32(at, view.getInt32(from + at, true), true);
    return true;
  }
}

/** Returns a digit's value, or a large negative number for any other byte. */
function digitAt(view: DataView, at: number): number {
  const digit = view.getUint8(at) - 48;
  return digit >= 0 && digit <= 9 ? digit : -1000;
}

function threeDigits(number: number): string {
  return String.fromCharCode(48 + Math.floor(number / 100), 48 + (Math.floor(number / 10) % 10), 48 + (number % 10));
}
