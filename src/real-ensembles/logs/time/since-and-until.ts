import { msOfDay, parseZoneOffset } from "./parse-timestamp.ts";
import { dayMs, daysFromCivil, offsetAtUtc, offsetOf, type Zone } from "./time-zone.ts";

const timeArgumentPattern =
  /^(?:(\d{4})-(\d\d)-(\d\d)(?:[ T]|$))?(?:(\d\d):(\d\d)(?::(\d\d)(?:[.,](\d{1,3}))?)?)?(Z|[+-]\d\d:?\d\d)?$/;

export interface TimeArgument {
  /** The time in ms since 1970 (UTC), or undefined if only a time of day was given. */
  readonly ms: number | undefined;
  readonly ofDay: number;
}

/**
 * Parses "2026-11-22 09:54:13,058", "2026-11-22", "2026-11-22T09:54Z" or "09:54". `zone` applies if the text has none.
 */
export function parseTimeArgument(text: string, zone: Zone): TimeArgument | undefined {
  const match = timeArgumentPattern.exec(text);
  const [, year, month, day, hour, minute, second, fraction, zoneText] = match ?? [];
  if (!match || (year === undefined && hour === undefined)) return undefined;
  const isTime = Number(hour ?? 0) < 24 && Number(minute ?? 0) < 60 && Number(second ?? 0) < 60;
  const isDay =
    year === undefined || (Number(month) >= 1 && Number(month) <= 12 && Number(day) >= 1 && Number(day) <= 31);
  if (!isTime || !isDay) return undefined;
  const ofDay = msOfDay(hour ?? "0", minute ?? "0", second ?? "0", fraction);
  if (year === undefined) return zoneText === undefined ? { ms: undefined, ofDay } : undefined;
  const local = daysFromCivil(Number(year), Number(month), Number(day)) * dayMs + ofDay;
  return { ms: local - (zoneText === undefined ? offsetOf(zone, local) : parseZoneOffset(zoneText)), ofDay };
}

/** If `moment` has no date, only the time of day is compared. */
export function isBefore(ms: number, moment: TimeArgument, zone: Zone): boolean {
  if (moment.ms !== undefined) return ms < moment.ms;
  const local = ms + offsetAtUtc(zone, ms);
  return ((local % dayMs) + dayMs) % dayMs < moment.ofDay;
}
