import { sidsOf } from "../../../trace/cluster/sids.ts";
import { firstDifference, isBetterVote } from "../../../trace/cluster/vote-order.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { isEpochStart } from "../../../zxid.ts";
import type { Chapter, VoteChange } from "./build-rows.ts";

/**
 * What the zxids in a set of votes represent: real writes, no data at all (zxid 0), or the start of an epoch (counter
 * 0).
 */
export type ZxidKind = "writes" | "nothing" | "epoch";

function classifyZxids(zxids: readonly bigint[]): ZxidKind {
  if (zxids.every((zxid) => zxid === 0n)) return "nothing";
  return zxids.some(isEpochStart) ? "epoch" : "writes";
}

/**
 * One note below the election table: a group of servers that changed their votes because of the same comparison rule.
 */
export interface VoteChangeReason {
  readonly rule: "peerEpoch" | "zxid" | "sid" | "restart";
  readonly sids: readonly number[];
  /**
   * The candidate that the servers switched to. Undefined if there are several, or if this note summarizes many
   * changes.
   */
  readonly to: number | undefined;
  /**
   * The new and the old vote, for showing a comparison such as "8 > 7". Undefined if the numbers differ between the
   * servers.
   */
  readonly votes: readonly [Vote, Vote] | undefined;
  readonly held: ZxidKind;
  /** True if one comparison rule caused all vote changes, and the table shows several elections. */
  readonly always?: true;
  /** The trace lines of the new votes. */
  readonly events: readonly number[];
}

/** Maximum number of notes that explain vote changes. If there would be more, one note per comparison rule is shown. */
const most = 4;

/**
 * Builds the notes that explain why servers changed their votes. If one rule explains the changes in several elections,
 * there is only one note.
 */
export function findVoteChangeReasons(chapters: readonly Chapter[]): VoteChangeReason[] {
  const frames = chapters.flatMap((chapter) => chapter.frames).filter(({ changes }) => changes.length > 0);
  const changes = frames.flatMap((frame) => frame.changes);
  const rules = groupBy(changes, decidingRuleOf);
  if (rules.length === 1 && new Set(frames.map(({ election }) => election)).size > 1) {
    return rules.map((same) => ({ ...reasonOf(same), always: true }));
  }
  const each = groupInOrder(changes).map(reasonOf);
  return each.length <= most ? each : rules.map((same) => ({ ...reasonOf(same), to: undefined }));
}

/**
 * Groups vote changes that have the same rule, candidate and compared values. A group is split if that is needed to
 * keep each server's changes in time order.
 */
function groupInOrder(changes: readonly VoteChange[]): [VoteChange, ...VoteChange[]][] {
  const groups: [VoteChange, ...VoteChange[]][] = [];
  const placeByKey = new Map<string, number>();
  const placeBySid = new Map<number, number>();
  for (const change of changes) {
    const key = `${decidingRuleOf(change)} ${change.vote.leader} ${numberOf(change)}`;
    const known = placeByKey.get(key);
    const place = known !== undefined && known >= (placeBySid.get(change.sid) ?? 0) ? known : groups.length;
    if (place === groups.length) groups.push([change]);
    else groups[place]?.push(change);
    placeByKey.set(key, place);
    placeBySid.set(change.sid, place);
  }
  return groups;
}

/**
 * Returns the field in which a server's new vote beats its old vote. Returns "restart" if the new vote is not better,
 * which happens when a newer election begins.
 */
export function decidingRuleOf({ was, vote }: VoteChange): VoteChangeReason["rule"] {
  const field = firstDifference(vote, was);
  return field !== "equal" && isBetterVote(vote, was) ? field : "restart";
}

/** Returns the two epochs or zxids that decided a vote change, as a string for grouping. Empty if the sid decided. */
function numberOf(change: VoteChange): string {
  const { was, vote } = change;
  const rule = decidingRuleOf(change);
  if (rule === "peerEpoch") return `${vote.peerEpoch} ${was.peerEpoch}`;
  return rule === "zxid" ? `${vote.zxid} ${was.zxid}` : "";
}

function reasonOf(changes: readonly [VoteChange, ...VoteChange[]]): VoteChangeReason {
  const [first] = changes;
  const rule = decidingRuleOf(first);
  const same = (key: (change: VoteChange) => unknown) => new Set(changes.map(key)).size === 1;
  const isOne = rule === "sid" ? same(({ was, vote }) => `${vote.leader} ${was.leader}`) : same(numberOf);
  return {
    rule,
    sids: sidsOf(changes),
    to: same(({ vote }) => vote.leader) ? (first.vote.leader ?? undefined) : undefined,
    votes: isOne ? [first.vote, first.was] : undefined,
    held: classifyZxids(changes.map(({ vote }) => vote.zxid)),
    events: changes.map(({ line }) => line),
  };
}
