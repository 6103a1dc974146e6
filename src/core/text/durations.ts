const timeUnits: readonly (readonly [unit: RegExp, ms: number])[] = [
  [/^(?:ms|milliseconds?|毫秒)$/i, 1],
  [/^(?:s|secs?|seconds?|秒)$/i, 1000],
  [/^(?:m|mins?|minutes?|分钟?)$/i, 60_000],
];

/**
 * Reads `500ms`, `1.5 s` or `2分钟` as milliseconds.
 * @param defaultUnitMs the unit of a bare number
 */
export function parseDuration(text: string, defaultUnitMs = 1): number | undefined {
  const [, number, unit] = /^(\d{1,15}(?:\.\d+)?|\.\d+)\s*(\p{L}*)$/u.exec(text.normalize("NFKC").trim()) ?? [];
  if (number === undefined) return undefined;
  if (!unit) return Number(number) * defaultUnitMs;
  const [, unitMs] = timeUnits.find(([pattern]) => pattern.test(unit)) ?? [];
  return unitMs && Math.round(Number(number) * unitMs);
}

/** Reads `10-50` or `1s-2s`. Each end has its own unit. */
export function parseDurationRange(text: string): [min: number, max: number] | undefined {
  const ends = text.normalize("NFKC").split("-");
  const [min, max] = ends.map((end) => parseDuration(end));
  return ends.length === 2 && min !== undefined && max !== undefined ? [min, max] : undefined;
}

/** Returns `1s-2s` for `1-2s`. Undefined if the range has only one reading, as `10-50ms` and `500-2s` do. */
export function repeatUnit(range: string): string | undefined {
  const [, min = "", max, unit] = /^([\d.]+)-([\d.]+)(\p{L}+)$/u.exec(range.normalize("NFKC").replace(/\s/g, "")) ?? [];
  const isAmbiguous = Number(min) <= Number(max) && parseDuration(min + unit) !== Number(min);
  return isAmbiguous ? `${min}${unit}-${max}${unit}` : undefined;
}
