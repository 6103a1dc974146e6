/** 10207 as 10,207. */
export function formatThousands(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ",");
}

/** The least and the most of several numbers. */
export type Span = readonly [least: number, most: number];

/** "200", or "200 to 208" with the language's word between. */
export function formatSpan([least, most]: Span, to: string): string {
  return least === most ? String(least) : `${least}${to}${most}`;
}

/** What stands where a number must, as Integer.parseInt names it. */
export function extractInvalidNumber(reason: string): string {
  return /^For input string: "(.*)"/.exec(reason)?.[1] ?? reason;
}

/** A whole number that was shortened, as "6e+07", written out; undefined where a text is none. */
export function expandExponent(text: string): string | undefined {
  return /^["']?[\d.]+e\+?\d{1,2}["']?$/i.test(text) ? String(Number(text.replace(/["']/g, ""))) : undefined;
}

/** Whether so many votes, or groups, are enough. */
export function isEnough({ have, need }: { readonly have: number; readonly need: number }): boolean {
  return have >= need;
}

const quarterMs = 900_000;
/** Of UTC-12 and UTC+14. */
const mostQuarters = 104;
/** Clocks that are kept right differ less. */
const nearMs = 5000;

/**
 * How far two time zones are apart, as "5 h" or "5 h 30 min", where that is by how much clocks seem to differ: all zones are whole
 * quarters of an hour apart. Undefined where a clock is wrong.
 */
export function formatZoneDifference(ms: number): string | undefined {
  const quarters = Math.round(Math.abs(ms) / quarterMs);
  if (quarters === 0 || quarters > mostQuarters || Math.abs(Math.abs(ms) - quarters * quarterMs) > nearMs)
    return undefined;
  const [hours, minutes] = [Math.floor(quarters / 4), (quarters % 4) * 15];
  return [...(hours > 0 ? [`${hours} h`] : []), ...(minutes > 0 ? [`${minutes} min`] : [])].join(" ");
}
