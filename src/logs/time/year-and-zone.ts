import type { Timestamp } from "./timestamp.ts";
import { daysFromCivil, offsetOf, type Zone } from "./zone.ts";

const dayMs = 86_400_000;
/**
 * If a log has no dates, a backward jump of more than this many ms means that a new day has begun. The value is more
 * than one hour, so that the end of daylight saving time does not count.
 */
const newDayJumpMs = 2 * 3_600_000;

/** Converts the timestamps of one server's log to UTC, supplying the year, date and time zone if they are missing. */
export class YearAndZoneResolver {
  private readonly zone: Zone;
  private year: number;
  private month = 0;
  /**
   * These two fields supply the date for a log that has only times of day. `days` counts the midnights passed so far,
   * and `time` is the last time of day seen.
   */
  private days = 0;
  private time = 0;

  /**
   * Creates a converter for the timestamps of one log.
   *
   * @param year the year of the log's first line, used if the timestamps have no year
   */
  constructor(zone: Zone, year: number) {
    this.zone = zone;
    this.year = year;
  }

  /**
   * Converts a timestamp to ms since 1970 (UTC). Pass the timestamps in line order, because a missing date is inferred
   * from the earlier ones.
   */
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
    // Handle a line from just before midnight that a slow thread logged after the first line of the new day. Such a
    // line belongs to the previous day.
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
