import { sanitize } from "../../text/strip-control-characters.ts";

export function timeOf(at: string): string {
  return /\d{2}:\d{2}:\d{2}/.exec(at)?.[0] ?? sanitize(at);
}

export function dayOf(at: string): string {
  return at.replace(/[T ]?\d{2}:\d{2}:\d{2}.*$/, "");
}

/** Leaves out the date if all the timestamps are from one day. */
export function chooseTimeFormat(timestamps: readonly string[]): (at: string) => string {
  if (new Set(timestamps.map(dayOf)).size <= 1) return timeOf;
  return (at) => sanitize(at).replace(/(\d{2}:\d{2}:\d{2}).*$/, "$1");
}
