import type { ZxidRange } from "../../../trace/format/events.ts";
import { epochOf } from "../../../zxid.ts";
import type { ZxidListText } from "../../locales/en/explain-phases.ts";
import { formatRoundZxid } from "../common/notation.ts";

/** Whether a zxid is written epoch:counter beside these votes: where one of them, or it, has an epoch in its upper half. */
export function formatZxidInContext(zxid: bigint, { split }: { readonly split: boolean }): string {
  return formatRoundZxid(zxid, { split: split || epochOf(zxid) > 0 });
}

/** Ranges as a sentence names them; undefined for none. */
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

/** Of one range. */
export function describeZxidRange(range: ZxidRange, notation: { readonly split: boolean }): ZxidListText {
  return describeZxidRanges([range], notation) ?? { count: 0, zxids: [] };
}
