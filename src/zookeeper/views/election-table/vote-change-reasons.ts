import { firstDifference, isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import { sidsOf } from "../../../trace/cluster/sort-server-ids.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/query/group-by.ts";
import { isEpochStart } from "../../../zxid.ts";
import type { Chapter, VoteChange } from "./build-rows.ts";

/**
 * What the zxids in a group of votes stand for:
 * - "writes": real writes.
 * - "nothing": all are 0.
 * - "epoch": the start of an epoch, such as 2:0.
 */
export type ZxidKind = "writes" | "nothing" | "epoch";

function classifyZxids(zxids: readonly bigint[]): ZxidKind {
  if (zxids.every((zxid) => zxid === 0n)) return "nothing";
  return zxids.some(isEpochStart) ? "epoch" : "writes";
}

/** One note below the election table, about servers that changed their votes for the same reason. */
export interface VoteChangeReason {
  readonly rule: "peerEpoch" | "zxid" | "sid" | "restart";
  readonly sids: readonly number[];
  /**
   * The sid of the candidate that the servers switched their votes to. Undefined if they chose different candidates, or
   * if the output has too many vote changes to list individually.
   */
  readonly to: number | undefined;
  /**
   * The new vote and the old vote, in that order, for printing a comparison such as "8 > 7". Undefined if no single
   * comparison fits all of the servers in `sids`.
   */
  readonly votes: readonly [Vote, Vote] | undefined;
  readonly zxidKind: ZxidKind;
  /**
   * True if votes changed in several elections, and always for the same reason. The output then says, for example,
   * "Votes always changed to a server with a higher zxid".
   */
  readonly always?: true;
  /** The trace line numbers of the events in which the servers changed their votes. */
  readonly events: readonly number[];
}

/**
 * The maximum number of notes below the election table that explain individual vote changes. If more would be needed,
 * the output has one summary for each reason, such as a higher zxid.
 */
const maxNotes = 4;

/** Builds the notes below the election table that explain why servers changed their votes. */
export function findVoteChangeReasons(chapters: readonly Chapter[]): VoteChangeReason[] {
  const frames = chapters.flatMap((chapter) => chapter.frames).filter(({ changes }) => changes.length > 0);
  const changes = frames.flatMap((frame) => frame.changes);
  const rules = groupBy(changes, decidingRuleOf);
  if (rules.length === 1 && new Set(frames.map(({ election }) => election)).size > 1) {
    return rules.map((same) => ({ ...reasonOf(same), always: true }));
  }
  const each = groupInOrder(changes).map(reasonOf);
  return each.length <= maxNotes ? each : rules.map((same) => ({ ...reasonOf(same), to: undefined }));
}

/** Groups vote changes by candidate and reason, while keeping each server's changes in order. */
function groupInOrder(changes: readonly VoteChange[]): [VoteChange, ...VoteChange[]][] {
  const groups: [VoteChange, ...VoteChange[]][] = [];
  const placeByKey = new Map<string, number>();
  const placeBySid = new Map<number, number>();
  for (const change of changes) {
    const key = `${decidingRuleOf(change)} ${change.vote.leader} ${comparedValuesKey(change)}`;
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
 * Returns the field that made a server change its vote, such as "zxid", or "restart" if a new election reset the vote.
 */
export function decidingRuleOf({ was, vote }: VoteChange): VoteChangeReason["rule"] {
  const field = firstDifference(vote, was);
  return field !== "equal" && isBetterVote(vote, was) ? field : "restart";
}

/**
 * Returns a key for grouping similar vote changes. If zxid 8 beat zxid 7, the key is "8 7". Epochs give the same form
 * of key, and all other reasons give "".
 */
function comparedValuesKey(change: VoteChange): string {
  const { was, vote } = change;
  const rule = decidingRuleOf(change);
  if (rule === "peerEpoch") return `${vote.peerEpoch} ${was.peerEpoch}`;
  return rule === "zxid" ? `${vote.zxid} ${was.zxid}` : "";
}

function reasonOf(changes: readonly [VoteChange, ...VoteChange[]]): VoteChangeReason {
  const [first] = changes;
  const rule = decidingRuleOf(first);
  const same = (key: (change: VoteChange) => unknown) => new Set(changes.map(key)).size === 1;
  const isOne = rule === "sid" ? same(({ was, vote }) => `${vote.leader} ${was.leader}`) : same(comparedValuesKey);
  return {
    rule,
    sids: sidsOf(changes),
    to: same(({ vote }) => vote.leader) ? (first.vote.leader ?? undefined) : undefined,
    votes: isOne ? [first.vote, first.was] : undefined,
    zxidKind: classifyZxids(changes.map(({ vote }) => vote.zxid)),
    events: changes.map(({ line }) => line),
  };
}
