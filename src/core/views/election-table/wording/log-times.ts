/** Shortens the timestamps of real logs, whose format depends on the server's logging configuration. */
import { sanitize } from "../../../text/strip-control-characters.ts";
import type { Row } from "../rows/row.ts";

export function formatLogTime(timestamp: string | undefined, withDay: boolean): string | undefined {
  if (!withDay) return timeOfDay(timestamp);
  const parts = [dayOf(timestamp), timeOfDay(timestamp)].filter((part) => part !== undefined);
  return parts.join(" ") || undefined;
}

export function spansSeveralDays(rows: readonly Row[]): boolean {
  const days = rows.map(({ cause }) => ("at" in cause ? dayOf(cause.at) : undefined));
  return new Set(days.filter((day) => day !== undefined)).size > 1;
}

export function timeOfDay(timestamp: string | undefined): string | undefined {
  if (timestamp === undefined) return undefined;
  return /\d{1,2}:\d\d(:\d\d)?/.exec(timestamp)?.[0] ?? sanitize(timestamp);
}

function dayOf(timestamp: string | undefined): string | undefined {
  if (timestamp === undefined) return undefined;
  return /(?:\d\d[-/]\d\d|[A-Z][a-z]{2} +\d{1,2})(?=[T ]\d)/.exec(timestamp)?.[0];
}
