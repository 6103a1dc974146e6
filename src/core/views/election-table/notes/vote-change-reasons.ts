/**
 * The facts for the notes on votes marked with `*`. Changes with the same reason share a note:
 *
 *   * S1 and S2 changed their votes to S3: same zxid, higher server id (3 > 2)
 *   * S4 changed its vote to S2: higher zxid (8 > 7)
 */
import { commonValueOf, groupBy, sidsOf } from "../../../lists.ts";
import type { BetterBy } from "../../../messages/election-table.en.ts";
import { firstDifference, isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { StepRows, VoteChange } from "../rows/row.ts";

export interface VoteChangeReason {
  /** The field in which the new vote is higher, or "restart" for a worse vote from a newer election. */
  readonly rule: BetterBy | "restart";
  readonly sids: readonly number[];
  /** The new candidate. Undefined if there are several, or too many changes to list. */
  readonly to: number | undefined;
  /** The new and the old vote. Undefined if no single comparison fits all of `sids`. */
  readonly votes: readonly [Vote, Vote] | undefined;
  /** Set if the candidate's data has changed since it cast the vote. `epoch`: the vote's epoch, if that has changed. */
  readonly old?: { readonly epoch: number | undefined };
  /** Whether all new votes have zxid 0. */
  readonly areZxidsZero: boolean;
  /** True if votes changed in several elections, and always for the same reason. */
  readonly always?: true;
  /** The trace lines of the new votes. */
  readonly events: readonly number[];
}

type ChangeGroup = [VoteChange, ...VoteChange[]];

/** If more notes would be needed, there is one summary for each rule. */
const maxNotes = 4;

export function findVoteChangeReasons(steps: readonly StepRows[]): VoteChangeReason[] {
  const rows = steps.flatMap((step) => step.rows).filter(({ changes }) => changes.length > 0);
  const changes = rows.flatMap((row) => row.changes);
  const byRule = groupBy(changes, ruleKey);
  const electionCount = new Set(rows.map(({ election }) => election)).size;
  if (byRule.length === 1 && electionCount > 1) return byRule.map((group) => ({ ...toReason(group), always: true }));
  const detailed = groupInOrder(changes).map(toReason);
  return detailed.length <= maxNotes ? detailed : byRule.map((group) => ({ ...toReason(group), to: undefined }));
}

const minRepeatedTieBreaks = 3;

/**
 * The steps in which the sid decided every change of a vote, if they are enough to share one note. The steps of a single
 * election keep their own notes, because they show how it went.
 */
export function findRepeatedTieBreaks(steps: readonly StepRows[]): number[] {
  const tieBreaks = steps.filter((step) => {
    const reasons = findVoteChangeReasons([step]);
    return step.segment.number > 0 && reasons.length > 0 && reasons.every(({ rule, old }) => rule === "sid" && !old);
  });
  const numbers = tieBreaks.map(({ segment }) => segment.number);
  const [first = 0] = numbers;
  const last = numbers.at(-1) ?? 0;
  const beforeLast = steps.filter(({ segment }) => segment.number >= first && segment.number < last);
  const areSeveralElections = beforeLast.some(({ rows }) => rows.some(({ cause }) => cause.kind === "elected"));
  return numbers.length >= minRepeatedTieBreaks && areSeveralElections ? numbers : [];
}

/** Groups the changes that have the same rule, candidate and numbers. Each server's changes stay in their order. */
function groupInOrder(changes: readonly VoteChange[]): ChangeGroup[] {
  const groups: ChangeGroup[] = [];
  const lastGroupOfKey = new Map<string, number>();
  const lastGroupOfSid = new Map<number, number>();
  for (const change of changes) {
    const key = `${ruleKey(change)} ${change.vote.leader} ${comparisonKey(change)}`;
    let index = lastGroupOfKey.get(key) ?? -1;
    const keepsServerOrder = index >= (lastGroupOfSid.get(change.sid) ?? 0);
    if (keepsServerOrder) groups[index]?.push(change);
    else index = groups.push([change]) - 1;
    lastGroupOfKey.set(key, index);
    lastGroupOfSid.set(change.sid, index);
  }
  return groups;
}

export function decidingRuleOf({ was, vote }: VoteChange): VoteChangeReason["rule"] {
  const field = firstDifference(vote, was);
  return field !== "equal" && isBetterVote(vote, was) ? field : "restart";
}

/** "S1 adopted an old vote from epoch 1" is another sentence, so an outdated vote has a key of its own. */
function ruleKey(change: VoteChange): string {
  const { outdated, vote } = change;
  return `${decidingRuleOf(change)} ${outdated} ${outdated === "peerEpoch" ? vote.peerEpoch : ""}`;
}

/** The numbers in "(8 > 7)". Different sids do not need separate notes. */
function comparisonKey(change: VoteChange): string {
  const { was, vote } = change;
  const rule = decidingRuleOf(change);
  if (rule === "peerEpoch") return `${vote.peerEpoch} ${was.peerEpoch}`;
  return rule === "zxid" ? `${vote.zxid} ${was.zxid}` : "";
}

function toReason(changes: ChangeGroup): VoteChangeReason {
  const [first] = changes;
  const rule = decidingRuleOf(first);
  const sidsKey = ({ was, vote }: VoteChange) => `${vote.leader} ${was.leader}`;
  const hasOneComparison = new Set(changes.map(rule === "sid" ? sidsKey : comparisonKey)).size === 1;
  return {
    rule,
    sids: sidsOf(changes),
    to: commonValueOf(changes.map(({ vote }) => vote.leader)) ?? undefined,
    votes: hasOneComparison ? [first.vote, first.was] : undefined,
    ...(first.outdated && { old: { epoch: first.outdated === "peerEpoch" ? first.vote.peerEpoch : undefined } }),
    areZxidsZero: changes.every(({ vote }) => vote.zxid === 0n),
    events: changes.map(({ line }) => line),
  };
}
