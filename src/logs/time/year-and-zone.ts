import type { Timestamp } from "./parse-timestamp.ts";
import { daysFromCivil, offsetOf, type Zone } from "./time-zone.ts";

const dayMs = 86_400_000;
/** In a log without dates, a larger jump back begins a new day. The end of daylight saving time must not count. */
const newDayJumpMs = 2 * 3_600_000;

/** Converts the timestamps of one server's log to UTC, supplying the year, date and time zone if they are missing. */
export class YearAndZoneResolver {
  private readonly zone: Zone;
  private year: number;
  private month = 0;
  /** In a log without dates, the number of midnights passed so far. */
  private days = 0;
  private time = 0;

  /** `year` is that of the first line, for timestamps that have none. */
  constructor(zone: Zone, year: number) {
    this.zone = zone;
    this.year = year;
  }

  /** Pass the timestamps in line order, because a missing date is inferred from the earlier ones. */
  ms(stamp: Timestamp): number {
    const local = this.localOf(stamp);
    return local - (stamp.offset ?? offsetOf(this.zone, local));
  }

  private localOf(stamp: Timestamp): number {
    if (stamp.yearless === undefined) return stamp.local;
    return stamp.yearless === "time" ? this.onDay(stamp.local) : this.inYear(stamp, stamp.yearless);
  }

  private onDay(time: number): number {
    const first = daysFromCivil(this.year, 1, 1);
    // Around midnight, threads can log 00:00:00 before 23:59:59. The late line belongs to the previous day.
    if (this.days > 0 && time - this.time > dayMs - newDayJumpMs) return (first + this.days - 1) * dayMs + time;
    if (this.time - time > newDayJumpMs) this.days++;
    this.time = time;
    return (first + this.days) * dayMs + time;
  }

  /** A jump such as from December to January begins a new year. */
  private inYear(stamp: Timestamp, month: number): number {
    if (this.month - month > 6) this.year++;
    this.month = month;
    return stamp.local + (daysFromCivil(this.year, month, 1) - daysFromCivil(0, month, 1)) * 86_400_000;
  }
}
