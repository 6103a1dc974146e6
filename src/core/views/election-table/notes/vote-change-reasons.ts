import { groupBy, sidsOf } from "../../../lists.ts";
import type { BetterBy } from "../../../messages/election-table.en.ts";
import { firstDifference, isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { StepRows, VoteChange } from "../rows/row.ts";

export interface VoteChangeReason {
  readonly rule: BetterBy | "restart";
  readonly sids: readonly number[];
  /** The new candidate. Undefined if there are several, or too many changes to list. */
  readonly to: number | undefined;
  /** The new and the old vote. Undefined if no single comparison fits all of `sids`. */
  readonly votes: readonly [Vote, Vote] | undefined;
  /** Set if the new vote no longer has its candidate's values. `epoch` is the vote's, if the candidate has left it. */
  readonly old?: { readonly epoch: number | undefined };
  readonly areZxidsZero: boolean;
  /** True if votes changed in several elections, and always for the same reason. */
  readonly always?: true;
  readonly events: readonly number[];
}

/** If more notes would be needed, there is one summary for each rule. */
const maxNotes = 4;

export function findVoteChangeReasons(steps: readonly StepRows[]): VoteChangeReason[] {
  const rows = steps.flatMap((step) => step.rows).filter(({ changes }) => changes.length > 0);
  const changes = rows.flatMap((row) => row.changes);
  const rules = groupBy(changes, (change) => `${decidingRuleOf(change)} ${ageKey(change)}`);
  if (rules.length === 1 && new Set(rows.map(({ election }) => election)).size > 1) {
    return rules.map((same) => ({ ...reasonOf(same), always: true }));
  }
  const each = groupInOrder(changes).map(reasonOf);
  return each.length <= maxNotes ? each : rules.map((same) => ({ ...reasonOf(same), to: undefined }));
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

/** Groups vote changes by candidate and reason, while keeping each server's changes in order. */
function groupInOrder(changes: readonly VoteChange[]): [VoteChange, ...VoteChange[]][] {
  const groups: [VoteChange, ...VoteChange[]][] = [];
  const placeByKey = new Map<string, number>();
  const placeBySid = new Map<number, number>();
  for (const change of changes) {
    const key = `${decidingRuleOf(change)} ${change.vote.leader} ${comparedValuesKey(change)} ${ageKey(change)}`;
    const known = placeByKey.get(key);
    const place = known !== undefined && known >= (placeBySid.get(change.sid) ?? 0) ? known : groups.length;
    if (place === groups.length) groups.push([change]);
    else groups[place]?.push(change);
    placeByKey.set(key, place);
    placeBySid.set(change.sid, place);
  }
  return groups;
}

export function decidingRuleOf({ was, vote }: VoteChange): VoteChangeReason["rule"] {
  const field = firstDifference(vote, was);
  return field !== "equal" && isBetterVote(vote, was) ? field : "restart";
}

function ageKey({ outdated, vote }: VoteChange): string {
  return outdated === "peerEpoch" ? `epoch ${vote.peerEpoch}` : (outdated ?? "");
}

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
    ...(first.outdated && { old: { epoch: first.outdated === "peerEpoch" ? first.vote.peerEpoch : undefined } }),
    areZxidsZero: changes.every(({ vote }) => vote.zxid === 0n),
    events: changes.map(({ line }) => line),
  };
}
