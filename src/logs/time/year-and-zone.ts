import type { Timestamp } from "./timestamp.ts";
import { daysFromCivil, offsetOf, type Zone } from "./zone.ts";

const dayMs = 86_400_000;
/** More than the hour by which clocks are put back in autumn. */
const putBackMs = 2 * 3_600_000;

/** Tells the times of one stream, of which the logs may not show year and zone. */
export class YearAndZoneResolver {
  private readonly zone: Zone;
  private year: number;
  private month = 0;
  /** Where only times are shown: how many midnights have passed, and the last time. */
  private days = 0;
  private time = 0;

  /** @param year of the first line, where the log shows none */
  constructor(zone: Zone, year: number) {
    this.zone = zone;
    this.year = year;
  }

  /** In ms since 1970 in UTC; to be asked in the order of the lines. */
  ms(stamp: Timestamp): number {
    const local = this.localOf(stamp);
    return local - (stamp.offset ?? offsetOf(this.zone, local));
  }

  private localOf(stamp: Timestamp): number {
    if (stamp.yearless === undefined) return stamp.local;
    return stamp.yearless === "time" ? this.onDay(stamp.local) : this.inYear(stamp, stamp.yearless);
  }

  /** A time that falls back by more than clocks are put back is one of the next day. */
  private onDay(time: number): number {
    const first = daysFromCivil(this.year, 1, 1);
    // Written a little late by another thread: it is still of the day before.
    if (this.days > 0 && time - this.time > dayMs - putBackMs) return (first + this.days - 1) * dayMs + time;
    if (this.time - time > putBackMs) this.days++;
    this.time = time;
    return (first + this.days) * dayMs + time;
  }

  /** A month that falls back by more than half a year is one of the next year. */
  private inYear(stamp: Timestamp, month: number): number {
    if (this.month - month > 6) this.year++;
    this.month = month;
    return stamp.local + (daysFromCivil(this.year, month, 1) - daysFromCivil(0, month, 1)) * 86_400_000;
  }
}
