import { formatServerRanges } from "../text/format-lists.ts";

/** "S1,S2,S4" */
export function serverCell(sids: readonly number[]): string {
  return formatServerRanges(sids, "-").join(",");
}

/** "S1-S5 S7" */
export function serverLabel(sids: readonly number[]): string {
  return formatServerRanges(sids, "-").join(" ");
}

/** "S3 S1 S2" */
export function orderedLabel(sids: readonly number[]): string {
  return sids.map((sid) => `S${sid}`).join(" ");
}

/** "S1-S3", "S4 S5" */
export function formatPartitionSide(sids: readonly number[]): string {
  const sorted = [...sids].sort((a, b) => a - b);
  const isRun = sorted.length > 2 && sorted.every((sid, at) => sid === (sorted[0] ?? 0) + at);
  return isRun ? `S${sorted[0]}-S${sorted.at(-1)}` : serverLabel(sorted);
}
