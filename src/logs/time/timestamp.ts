/** Times as logs and those who forward them write them. */
import { dateOf, daysFromCivil, timeOfDay } from "./zone.ts";

/** When a line was written. */
export interface Timestamp {
  /** As the line has it. */
  readonly at: string;
  /** By the clock that is shown there, in ms since 1970; with year 0 where none is shown, and since midnight without a date. */
  readonly local: number;
  /** In ms east of UTC, undefined where it is not shown. */
  readonly offset: number | undefined;
  /** The month, where the year is not shown; "time" where no date is. */
  readonly yearless: number | "time" | undefined;
  /** How finely it tells the time, in ms: 1, or 1000 for whole seconds. */
  readonly tickMs: number;
}

const dayMs = 86_400_000;
const monthNames = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");

const month = "(?<name>Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*\\.?";
const time =
  "(?<h>\\d{1,2}):(?<m>\\d\\d):(?<s>\\d\\d)(?:(?:[.,]|:(?=\\d{1,9}(?![\\d:])))(?<f>\\d{1,9})(?!\\d))?(?:[ \\u202f](?<half>[AP]M)\\b)?";
const zone = "(?: ?(?<zone>Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?)(?![\\w:-]))?";
const between = "(?:[ T_:]|, | @ | at )+";

/**
 * Every way in which a time is written, the more telling ones first. Names of groups: `y` year, `M` month or `name`, `d` day,
 * `h`, `m`, `s`, `f` fraction of a second, `half` of the day, `a` and `b` day and month in either order.
 */
const forms: readonly RegExp[] = [
  `(?<![\\d.])(?<y>\\d{4})([-/.])(?<M>\\d{1,2})\\2(?<d>\\d{1,2})${between}${time}${zone}`,
  `(?<!\\d)(?<y>\\d{4})年(?<M>\\d{1,2})月(?<d>\\d{1,2})日 ?${time}${zone}`,
  `(?<!\\d)(?<d>\\d{1,2})[-/ .]${month}[-/ .](?<y>\\d{4})${between}${time}${zone}`,
  `\\b${month} +(?<d>\\d{1,2}),? (?<y>\\d{4})${between}${time}${zone}`,
  `\\b${month} +(?<d>\\d{1,2}) ${time}(?: [A-Z]{3,4})? (?<y>\\d{4})(?!\\d)`,
  `(?<![\\d.])(?<a>\\d{1,2})([-/.])(?<b>\\d{1,2})\\2(?<y>\\d{4})${between}${time}${zone}`,
  `(?<![\\d.])(?<y>\\d\\d)([-/])(?<M>\\d\\d)\\2(?<d>\\d\\d)${between}${time}${zone}`,
  `(?<!\\d)(?<y>\\d{4})(?<M>\\d\\d)(?<d>\\d\\d)[T_ -]?(?<h>\\d\\d):?(?<m>\\d\\d):?(?<s>\\d\\d)(?:[.,]?(?<f>\\d{1,9}))?${zone}(?!\\d)`,
  `\\b${month} +(?<d>\\d{1,2}) ${time}`,
  `(?<!\\d)(?<M>\\d{1,2})月 *(?<d>\\d{1,2})日? ${time}`,
  `(?<![\\d.])(?<M>\\d\\d)[-/](?<d>\\d\\d)[ T]${time}`,
  `(?<![\\d:.])${time}`,
].map((form) => new RegExp(form, "gi"));

/** Seconds, ms, µs or ns since 1970, between 2001 and 2286. */
const epoch = /(?<![\w.:-])(1\d{9})(?:[.,](\d{1,9})|(\d{3}|\d{6}|\d{9}))?(?![\w.:-])/g;
/** TAI64N of daemontools: seconds in 16 hexadecimal digits, which begin at 2^62, and ns in 8. */
const tai = /@4([0-9a-f]{15})([0-9a-f]{8})\b/g;

/** A time, and where it stands. */
export interface LocatedTimestamp {
  readonly from: number;
  readonly to: number;
  readonly stamp: Timestamp;
}

/** All times in a text, in their order. */
export function findTimestamps(text: string): LocatedTimestamp[] {
  const found: LocatedTimestamp[] = [];
  const add = (match: RegExpExecArray, stamp: Timestamp | undefined) => {
    const [from, to] = [match.index, match.index + match[0].length];
    if (stamp && !found.some((other) => from < other.to && other.from < to)) found.push({ from, to, stamp });
  };
  // Most lines have one time, which one of the first forms fits.
  const clocks = text.match(/\d:\d\d:\d\d/g)?.length ?? 0;
  for (const form of clocks > 0 || /\d{8}/.test(text) ? forms : []) {
    // `matchAll` would copy the pattern for every line, which takes longer than the search.
    for (let match = form.exec(text); match; match = form.exec(text)) add(match, written(match));
    if (clocks > 0 && found.length >= clocks) break;
  }
  if (found.length === 0) {
    for (const match of text.matchAll(epoch)) add(match, sinceEpoch(match));
    for (const match of text.matchAll(tai)) {
      // TAI is ahead of UTC by the leap seconds, 37 since 2017; daemontools count from 10 at 1970.
      const seconds = Number.parseInt(match[1] as string, 16) - 37;
      add(match, timestampFromEpochMs(seconds * 1000 + Math.floor(Number.parseInt(match[2] as string, 16) / 1e6), 1));
    }
  }
  return found.sort((one, other) => one.from - other.from);
}

/** @returns undefined where it is no time after all */
function written(match: RegExpExecArray): Timestamp | undefined {
  const { y, M, name, d, a, b, h, m, s, f, half, zone: shown } = match.groups ?? {};
  const time = msOfDay(String((Number(h) % (half ? 12 : 24)) + (/p/i.test(half ?? "") ? 12 : 0)), m, s, f);
  const at = match[0];
  const offset = shown === undefined ? undefined : parseZoneOffset(shown);
  const tickMs = f === undefined ? 1000 : 1;
  if (Number(h) > 23 || Number(m) > 59 || Number(s) > 60) return undefined;
  if (d === undefined && a === undefined) return { at, offset, tickMs, local: time, yearless: "time" };
  // The day comes first nearly everywhere but in America, where the day has two halves.
  const isMonthFirst = Number(b) > 12 || (half !== undefined && Number(a) <= 12);
  const named = name === undefined ? Number(M) : monthNames.indexOf(name.slice(0, 3).toLowerCase()) + 1;
  const monthOfYear = a === undefined ? named : Number(isMonthFirst ? a : b);
  const day = a === undefined ? Number(d) : Number(isMonthFirst ? b : a);
  if (monthOfYear < 1 || monthOfYear > 12 || day < 1 || day > 31) return undefined;
  const year = y === undefined ? 0 : Number(y) + (y.length === 2 ? 2000 : 0);
  const local = daysFromCivil(year, monthOfYear, day) * dayMs + time;
  return { at, offset, tickMs, local, yearless: y === undefined ? monthOfYear : undefined };
}

function sinceEpoch([, seconds, fraction = "", more = ""]: RegExpExecArray): Timestamp {
  const digits = fraction + more;
  return timestampFromEpochMs(
    Number(seconds) * 1000 + Number(digits.slice(0, 3).padEnd(3, "0")),
    digits === "" ? 1000 : 1,
  );
}

/**
 * A time that a log shows as a number, in the form in which others show it.
 *
 * @param ms since 1970 in UTC
 */
export function timestampFromEpochMs(ms: number, tickMs: number): Timestamp {
  const days = Math.floor(ms / dayMs);
  const time = timeOfDay(ms - days * dayMs);
  const at = `${dateOf(days)}T${tickMs === 1000 ? time.slice(0, -4) : time}Z`;
  return { at, local: ms, offset: 0, yearless: undefined, tickMs };
}

export function msOfDay(hour?: string, minute?: string, second?: string, fraction = "0"): number {
  const seconds = (Number(hour) * 60 + Number(minute)) * 60 + Number(second);
  return seconds * 1000 + Number(fraction.slice(0, 3).padEnd(3, "0"));
}

/** @param zone "Z", "+08:00", "+0800" or "+08" */
export function parseZoneOffset(zone: string): number {
  const match = /([+-])(\d\d):?(\d\d)?/.exec(zone);
  if (!match) return 0;
  const minutes = Number(match[2]) * 60 + Number(match[3] ?? 0);
  return (match[1] === "-" ? -minutes : minutes) * 60_000;
}

/** Zones differ from UTC by quarters of an hour, and lines are forwarded sooner than after half of one. */
const quarterMs = 15 * 60_000;

/**
 * The time that a server wrote, with what it does not show taken from the time at which the line was forwarded: the day,
 * and the zone.
 *
 * @param outer the time of who forwarded it; undefined without one
 */
export function completeTimestamp(own: Timestamp, outer: Timestamp | undefined): Timestamp {
  if (!outer || own.offset !== undefined) return own;
  if (own.yearless === "time") {
    if (outer.yearless === "time") return own;
    return outer.tickMs <= own.tickMs ? outer : onDayOf(own, outer);
  }
  if (outer.offset === undefined || own.yearless !== undefined || outer.yearless !== undefined) return own;
  const apart = own.local - (outer.local - outer.offset);
  const offset = Math.round(apart / quarterMs) * quarterMs;
  return Math.abs(offset) <= 14 * 3_600_000 ? { ...own, offset } : own;
}

/** A time of day where the day is known: the line was written less than half a day before or after it was forwarded. */
function onDayOf(own: Timestamp, outer: Timestamp): Timestamp {
  const ofDay = ((outer.local % dayMs) + dayMs) % dayMs;
  const apart = own.local - ofDay;
  const nearest = apart - Math.round(apart / dayMs) * dayMs;
  // Clocks of two zones: the difference is that of the zones, and the rest the time it took.
  const zones = Math.round(nearest / quarterMs) * quarterMs;
  return { ...own, local: outer.local + nearest - zones, offset: outer.offset, yearless: outer.yearless };
}
