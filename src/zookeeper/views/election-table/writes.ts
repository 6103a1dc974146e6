import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import type { ZxidRange } from "../../../trace/format/events.ts";
import type { WriteClaim, WriteStatement } from "../../explain/short/statements.ts";
import { countWrites } from "../../rounds/zxid-set.ts";
import { formatElectionTableZxid, type Wording } from "../notation.ts";
import type { Chapter } from "./build-rows.ts";

/**
 * Leaves out what the rows already show. Of the writes that leaders sent to their learners, the table has room only
 * for those of the last leader.
 */
export function selectWriteNotes(
  statements: readonly WriteStatement[],
  chapters: readonly Chapter[],
): WriteStatement[] {
  const isCatchUp = (one: WriteStatement) => one.kind === "caught-up" || one.kind === "all-caught-up";
  const lastSender = statements.findLast(isCatchUp)?.leader;
  const withZxidRow = chapters.filter(({ frames }) => frames.some(({ lastWrites }) => lastWrites));
  const stepsWithZxidRow = new Set(withZxidRow.map(({ segment }) => segment.number));
  return statements.filter((one) => {
    if (isCatchUp(one)) return one.leader === lastSender && !stepsWithZxidRow.has(one.step);
    return one.kind !== "kept";
  });
}

/** Returns no sentence if the notation hides what the statement is about. */
export function describeWrite(claim: WriteClaim, { messages, notation }: Wording): string[] {
  const format = (zxid: bigint) => formatElectionTableZxid(zxid, notation);
  switch (claim.kind) {
    case "cannot-start":
      return [messages.cannotStart(claim.sid, formatElectionTableZxid(claim.zxid, { ...notation, split: true }))];
    case "snapshot-zxid":
      return notation.split ? [messages.fromSnapshot(format(claim.zxid), claim.sids, claim.leader)] : [];
    case "kept":
      return [messages.kept];
    case "after-any-write":
      return [messages.afterAnyWrite(claim.epoch, claim.wins, claim.wins === claim.leader)];
    case "all-caught-up":
      return [messages.sendsAll(claim.leader, claim.sids, claim.most)];
    default:
      return [describeRanges(claim, messages, format)];
  }
}

export function describeRanges(
  claim: Extract<WriteClaim, { ranges: unknown }>,
  messages: ElectionTableMessages,
  format: (zxid: bigint) => string,
): string {
  const writes = listWrites(claim.ranges, messages, format);
  switch (claim.kind) {
    case "lost":
      return messages.lost(writes, claim.sids, claim.doubt, claim.left);
    case "diverged":
      return messages.diverged(writes, claim.sids);
    case "copy-deleted":
      return messages.copyDeleted(writes, claim.sids, claim.keptBy);
    case "deleted":
      return messages.deleted(writes, claim.sids);
    case "undone":
      return messages.undone(writes, claim.leader, claim.left, claim.byEpoch);
    case "survived":
      return messages.survived(writes, claim.leader, claim.sids);
    case "open":
      return messages.open(writes, claim.sids);
    case "committed-lost":
      return messages.committedLost(writes, claim.sids);
    case "stays-in-tree":
      return messages.staysInTree(writes, claim.sids);
    case "comes-back":
      return messages.comesBack(writes, claim.leader, claim.sids);
    case "caught-up":
      return messages.sends(claim.leader, claim.sids, writes, claim.isSnapshot);
  }
}

export function listWrites(
  ranges: readonly ZxidRange[],
  messages: ElectionTableMessages,
  format: (zxid: bigint) => string,
) {
  const texts = ranges.flatMap(([first, last]) => {
    if (first === last) return [format(first)];
    return last === first + 1n ? [format(first), format(last)] : [messages.range(format(first), format(last))];
  });
  return { text: messages.and(texts), count: countWrites(ranges) };
}
