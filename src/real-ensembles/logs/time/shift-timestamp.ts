import { dateOf, dayMs, daysFromCivil, timeOfDay } from "./time-zone.ts";

const timestamp = /(?:(\d{4})-(\d\d)-(\d\d)([ T]))?(\d\d):(\d\d):(\d\d)(?:([.,])(\d{3}))?/;

/** Moves a timestamp by `deltaMs`, and keeps its format. Returns it unchanged if the format does not allow that. */
export function shiftTimestamp(at: string, deltaMs: number): string {
  return at.replace(timestamp, (whole, year, month, day, separator, hours, minutes, seconds, point, millis = "0") => {
    const ms = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 + Number(millis) + deltaMs;
    const days = Math.floor(ms / dayMs);
    const hasOtherDateFormat = year === undefined && whole !== at;
    if (days !== 0 && hasOtherDateFormat) return whole;
    const shifted = timeOfDay(ms - days * dayMs);
    const time = point === undefined ? shifted.slice(0, 8) : shifted.replace(".", point);
    if (year === undefined) return time;
    return dateOf(daysFromCivil(Number(year), Number(month), Number(day)) + days) + separator + time;
  });
}
