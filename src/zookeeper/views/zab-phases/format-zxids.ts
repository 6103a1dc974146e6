import type { ZxidRange } from "../../../trace/format/events.ts";
import { compareZxids } from "../../../zxid.ts";
import { formatRoundZxid } from "../common/notation.ts";
import type { SectionContext } from "../rounds/vote-table.ts";

const maxRanges = 3;

export function countTransactions(ranges: readonly ZxidRange[]): number {
  return ranges.reduce((sum, [first, last]) => sum + Number(last - first) + 1, 0);
}

export function formatZxidRange([first, last]: ZxidRange, { notation, signs }: SectionContext): string {
  const begin = formatRoundZxid(first, notation);
  return first === last ? begin : `${begin}${signs.to}${formatRoundZxid(last, notation)}`;
}

export function mergeRanges(ranges: readonly ZxidRange[]): ZxidRange[] {
  const found: [bigint, bigint][] = [];
  for (const [first, last] of [...ranges].sort(([a], [b]) => compareZxids(a, b))) {
    const before = found.at(-1);
    if (before && first <= before[1] + 1n) before[1] = last > before[1] ? last : before[1];
    else found.push([first, last]);
  }
  return found;
}

export function formatZxidRanges(ranges: readonly ZxidRange[], context: SectionContext): string {
  const all = mergeRanges(ranges);
  const shown = all.slice(0, maxRanges).map((range) => formatZxidRange(range, context));
  return context.zab.zxids(shown, all.length - shown.length);
}

export function formatRangeLines(ranges: readonly ZxidRange[], context: SectionContext): string[] {
  const all = mergeRanges(ranges);
  const shown = all.slice(0, maxRanges).flatMap((range) => rangeLine(range, context));
  return all.length > maxRanges ? [...shown, "…"] : shown;
}

/** Uses two lines if one is too long for a narrow column. */
function rangeLine(range: ZxidRange, context: SectionContext): string[] {
  const text = formatZxidRange(range, context);
  const { to } = context.signs;
  return text.length <= maxLine || range[0] === range[1]
    ? [text]
    : text.split(to).map((part, at) => (at ? part : part + to));
}

const maxLine = 17;
