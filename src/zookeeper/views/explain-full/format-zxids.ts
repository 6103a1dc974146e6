import type { ZxidRange } from "../../../trace/format/events.ts";
import { epochOf } from "../../../zxid.ts";
import { formatRoundZxid } from "../common/notation.ts";
import type { ZxidListText } from "./zab.en.ts";

/** A zxid in epoch 0 is a plain number, unless `split` is true. */
export function formatZxidInContext(zxid: bigint, { split }: { readonly split: boolean }): string {
  return formatRoundZxid(zxid, { split: split || epochOf(zxid) > 0 });
}

export function describeZxidRanges(
  ranges: readonly ZxidRange[],
  notation: { readonly split: boolean },
): ZxidListText | undefined {
  const [first] = ranges;
  const last = ranges.at(-1);
  if (!first || !last) return undefined;
  const count = ranges.reduce((sum, [from, to]) => sum + Number(to - from) + 1, 0);
  const zxids = count === 1 ? [first[0]] : [first[0], last[1]];
  const split = notation.split || zxids.some((zxid) => epochOf(zxid) > 0);
  return { count, zxids: zxids.map((zxid) => formatRoundZxid(zxid, { split })) };
}

export function describeZxidRange(range: ZxidRange, notation: { readonly split: boolean }): ZxidListText {
  return describeZxidRanges([range], notation) ?? { count: 0, zxids: [] };
}
