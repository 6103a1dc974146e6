import type { Timestamp } from "./timestamp.ts";
import { daysFromCivil, offsetOf, type Zone } from "./zone.ts";

const dayMs = 86_400_000;
/**
 * In a log without dates, a backward jump of more than this many ms means a new day. It exceeds the one-hour change at
 * the end of daylight saving time.
 */
const newDayJumpMs = 2 * 3_600_000;

/** Converts the timestamps of one server's log to UTC, supplying the year, date and time zone if they are missing. */
export class YearAndZoneResolver {
  private readonly zone: Zone;
  private year: number;
  private month = 0;
  /** For timestamps without a date: the number of midnights passed, and the last time of day. */
  private days = 0;
  private time = 0;

  /** @param year the year of the first line, used if the timestamps have none */
  constructor(zone: Zone, year: number) {
    this.zone = zone;
    this.year = year;
  }

  /** Returns the time in ms since 1970 (UTC). Call it in line order. */
  ms(stamp: Timestamp): number {
    const local = this.localOf(stamp);
    return local - (stamp.offset ?? offsetOf(this.zone, local));
  }

  private localOf(stamp: Timestamp): number {
    if (stamp.yearless === undefined) return stamp.local;
    return stamp.yearless === "time" ? this.onDay(stamp.local) : this.inYear(stamp, stamp.yearless);
  }

  /** Assigns a date to a time of day. A large backward jump starts the next day. */
  private onDay(time: number): number {
    const first = daysFromCivil(this.year, 1, 1);
    // Keep a line from just before midnight on the previous day, even if a slow thread logged it after the new day's
    // first line.
    if (this.days > 0 && time - this.time > dayMs - newDayJumpMs) return (first + this.days - 1) * dayMs + time;
    if (this.time - time > newDayJumpMs) this.days++;
    this.time = time;
    return (first + this.days) * dayMs + time;
  }

  /** Assigns a year to a date. A backward jump of more than six months starts the next year. */
  private inYear(stamp: Timestamp, month: number): number {
    if (this.month - month > 6) this.year++;
    this.month = month;
    return stamp.local + (daysFromCivil(this.year, month, 1) - daysFromCivil(0, month, 1)) * 86_400_000;
  }
}
