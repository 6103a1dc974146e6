/** 10207 becomes "10,207". */
export function formatThousands(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ",");
}

export type Span = readonly [least: number, most: number];

/** "200 to 208", or "200" if both ends are equal. */
export function formatSpan([least, most]: Span, separator: string): string {
  return least === most ? String(least) : `${least}${separator}${most}`;
}

/** "950 ms" or "1.1 s". `seconds` is the unit's name in the user's language. */
export function formatDuration(ms: number, seconds: string): string {
  const { amount, unit } = roundDuration(ms, seconds);
  return `${amount} ${unit}`;
}

/** "1-38 ms" or "950 ms-1.1 s". If both ends round to the same value, it is named once. */
export function formatDurationSpan([fromMs, toMs]: Span, seconds: string): string {
  const from = roundDuration(fromMs, seconds);
  const to = roundDuration(toMs, seconds);
  if (from.unit === to.unit) return `${formatSpan([from.amount, to.amount], "-")} ${to.unit}`;
  return `${from.amount} ${from.unit}-${to.amount} ${to.unit}`;
}

function roundDuration(ms: number, seconds: string): { amount: number; unit: string } {
  return ms < 1000 ? { amount: ms, unit: "ms" } : { amount: Number((ms / 1000).toFixed(1)), unit: seconds };
}

/** Extracts `abc` from Java's error message `For input string: "abc"`. Returns other messages unchanged. */
export function extractInvalidNumber(reason: string): string {
  return /^For input string: "(.*)"/.exec(reason)?.[1] ?? reason;
}

/** Expands scientific notation such as "6e+07" to plain digits. Returns undefined for any other string. */
export function expandExponent(text: string): string | undefined {
  return /^["']?[\d.]+e\+?\d{1,2}["']?$/i.test(text) ? String(Number(text.replace(/["']/g, ""))) : undefined;
}

const quarterMs = 900_000;
/** The largest difference between time zones (UTC-12 and UTC+14), in quarter hours. */
const maxQuarters = 104;
const maxDriftMs = 5000;

/**
 * Formats the difference between two clocks as a time zone offset, such as "5 h 30 min". Returns undefined if it is not
 * close to a multiple of 15 minutes.
 */
export function formatZoneDifference(ms: number): string | undefined {
  const quarters = Math.round(Math.abs(ms) / quarterMs);
  if (quarters === 0 || quarters > maxQuarters || Math.abs(Math.abs(ms) - quarters * quarterMs) > maxDriftMs)
    return undefined;
  const hours = Math.floor(quarters / 4);
  const minutes = (quarters % 4) * 15;
  return [...(hours > 0 ? [`${hours} h`] : []), ...(minutes > 0 ? [`${minutes} min`] : [])].join(" ");
}

/** Whether the sorted `numbers` have no gap. */
export function isUnbroken(numbers: readonly number[]): boolean {
  return numbers.every((number, index) => number - index === numbers[0]);
}
