import { dateOf, dayMs, daysFromCivil, offsetOf, quarterMs, timeOfDay, type Zone } from "./time-zone.ts";

export interface Timestamp {
  /** The timestamp as written in the line. A Unix or TAI64N timestamp is converted to ISO 8601. */
  readonly at: string;
  /**
   * The local time in ms since 1970. If the timestamp has no year, year 0 is used. If it has no date, this is the time
   * in ms since midnight.
   */
  readonly local: number;
  /** The time zone offset in ms east of UTC, or undefined if the timestamp has none. */
  readonly offset: number | undefined;
  /** The month (1 to 12) if there is no year, "time" if there is no date, and undefined if the date is complete. */
  readonly yearless: number | "time" | undefined;
  /** The timestamp's resolution in ms: 1, or 1000 for whole seconds. */
  readonly tickMs: number;
}

const monthNames = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");

const month = "(?<name>Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*\\.?";
const time =
  "(?<h>\\d{1,2}):(?<m>\\d\\d):(?<s>\\d\\d)(?:(?:[.,]|:(?=\\d{1,9}(?![\\d:])))(?<f>\\d{1,9})(?!\\d))?(?:[ \\u202f](?<half>[AP]M)\\b)?";
const zone = "(?: ?(?<zone>Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?)(?![\\w:-]))?";
const between = "(?:[ T_:]|, | @ | at )+";

/**
 * The patterns for all timestamp formats, most specific first. Their named groups are:
 * - `y`, `M`, `d`: year, month and day; `name`: the month's name
 * - `a`, `b`: day and month, in unknown order
 * - `h`, `m`, `s`, `f`: hour, minute, second and fraction; `half`: AM or PM
 */
const timestampFormats: readonly RegExp[] = [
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

/** Matches a Unix timestamp in seconds, ms, µs or ns, from 2001 to 2033. */
const epoch = /(?<![\w.:-])(1\d{9})(?:[.,](\d{1,9})|(\d{3}|\d{6}|\d{9}))?(?![\w.:-])/g;
/** daemontools' TAI64N: "@4", 15 hexadecimal digits of seconds, and 8 of nanoseconds. */
const tai = /@4([0-9a-f]{15})([0-9a-f]{8})\b/g;

export interface LocatedTimestamp {
  readonly from: number;
  readonly to: number;
  readonly stamp: Timestamp;
}

/** Returns the timestamps in the text, in order. Unix and TAI64N timestamps count only if there are no others. */
export function findTimestamps(text: string): LocatedTimestamp[] {
  const found: LocatedTimestamp[] = [];
  const add = (match: RegExpExecArray, stamp: Timestamp | undefined) => {
    const from = match.index;
    const to = match.index + match[0].length;
    if (stamp && !found.some((other) => from < other.to && other.from < to)) found.push({ from, to, stamp });
  };
  const timeCount = text.match(/\d:\d\d:\d\d/g)?.length ?? 0;
  for (const form of timeCount > 0 || /\d{8}/.test(text) ? timestampFormats : []) {
    // `matchAll` would copy the regular expression for every line, which takes longer than the search.
    for (let match = form.exec(text); match; match = form.exec(text)) add(match, toTimestamp(match));
    if (timeCount > 0 && found.length >= timeCount) break;
  }
  if (found.length === 0) {
    for (const match of text.matchAll(epoch)) add(match, parseUnixTimestamp(match));
    for (const match of text.matchAll(tai)) {
      // Since 2017, TAI is 37 s ahead of UTC.
      const seconds = Number.parseInt(match[1] as string, 16) - 37;
      add(match, timestampFromEpochMs(seconds * 1000 + Math.floor(Number.parseInt(match[2] as string, 16) / 1e6), 1));
    }
  }
  return found.sort((one, other) => one.from - other.from);
}

function toTimestamp(match: RegExpExecArray): Timestamp | undefined {
  const { y, M, name, d, a, b, h, m, s, f, half, zone: zoneText } = match.groups ?? {};
  const time = msOfDay(String((Number(h) % (half ? 12 : 24)) + (/p/i.test(half ?? "") ? 12 : 0)), m, s, f);
  const at = match[0];
  const offset = zoneText === undefined ? undefined : parseZoneOffset(zoneText);
  const tickMs = f === undefined ? 1000 : 1;
  if (Number(h) > 23 || Number(m) > 59 || Number(s) > 60) return undefined;
  if (d === undefined && a === undefined) return { at, offset, tickMs, local: time, yearless: "time" };
  // Read 03/04/2026 as day/month, unless the date looks American: the second number exceeds 12, or the time has AM/PM.
  const isMonthFirst = Number(b) > 12 || (half !== undefined && Number(a) <= 12);
  const named = name === undefined ? Number(M) : monthNames.indexOf(name.slice(0, 3).toLowerCase()) + 1;
  const monthOfYear = a === undefined ? named : Number(isMonthFirst ? a : b);
  const day = a === undefined ? Number(d) : Number(isMonthFirst ? b : a);
  if (monthOfYear < 1 || monthOfYear > 12 || day < 1 || day > 31) return undefined;
  const year = y === undefined ? 0 : Number(y) + (y.length === 2 ? 2000 : 0);
  const local = daysFromCivil(year, monthOfYear, day) * dayMs + time;
  return { at, offset, tickMs, local, yearless: y === undefined ? monthOfYear : undefined };
}

function parseUnixTimestamp([, seconds, fraction = "", more = ""]: RegExpExecArray): Timestamp {
  const digits = fraction + more;
  return timestampFromEpochMs(
    Number(seconds) * 1000 + Number(digits.slice(0, 3).padEnd(3, "0")),
    digits === "" ? 1000 : 1,
  );
}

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

/** Converts "Z", "+08:00", "+0800" or "+08" to ms east of UTC. */
export function parseZoneOffset(zone: string): number {
  const match = /([+-])(\d\d):?(\d\d)?/.exec(zone);
  if (!match) return 0;
  const minutes = Number(match[2]) * 60 + Number(match[3] ?? 0);
  return (match[1] === "-" ? -minutes : minutes) * 60_000;
}

/** Fills in a missing date or zone from `outer`, which a forwarder such as Docker or syslog added to the line. */
export function completeTimestamp(own: Timestamp, outer: Timestamp | undefined): Timestamp {
  if (!outer || own.offset !== undefined) return own;
  if (own.yearless === "time") {
    if (outer.yearless === "time") return own;
    return outer.tickMs <= own.tickMs ? outer : addForwarderDate(own, outer);
  }
  if (outer.offset === undefined || own.yearless !== undefined || outer.yearless !== undefined) return own;
  const apart = own.local - (outer.local - outer.offset);
  const offset = Math.round(apart / quarterMs) * quarterMs;
  return Math.abs(offset) <= 14 * 3_600_000 ? { ...own, offset } : own;
}

/** The result is in the time zone of `outer`. */
function addForwarderDate(own: Timestamp, outer: Timestamp): Timestamp {
  const ofDay = ((outer.local % dayMs) + dayMs) % dayMs;
  const apart = own.local - ofDay;
  const nearest = apart - Math.round(apart / dayMs) * dayMs;
  // The two timestamps may be in different time zones.
  const zones = Math.round(nearest / quarterMs) * quarterMs;
  return { ...own, local: outer.local + nearest - zones, offset: outer.offset, yearless: outer.yearless };
}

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
    return stamp.local + (daysFromCivil(this.year, month, 1) - daysFromCivil(0, month, 1)) * dayMs;
  }
}
