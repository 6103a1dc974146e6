import { groupBy, sidsOf } from "../../lists.ts";
import { firstDifference, isBetterVote } from "../../trace/cluster/compare-votes.ts";
import type { Vote, VoteEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import type { StepClaim, VoteRule } from "./statements.ts";

/** With more different vote changes in a row, all but the last are merged into one item. */
const maxGroups = 5;

interface VoteChange {
  readonly cast: Occurrence;
  readonly sid: number;
  readonly vote: Vote;
  /** The server's vote as last listed. Undefined if this is the first that is listed. */
  readonly was: Vote | undefined;
  readonly rule: VoteRule | undefined;
  readonly isHearsay: boolean;
}

/** One item of the list, with its `vote` events in the order of the trace. */
export interface VoteChangeGroup {
  readonly claim: StepClaim;
  readonly casts: readonly Occurrence[];
}

/** Buffers vote changes, so that only each server's latest vote is listed. */
export class VoteChanges {
  readonly #view: ZooKeeperView;
  /** By sid, the event index of the latest vote that is not listed yet. */
  readonly #pending = new Map<number, number>();
  readonly #lastListed = new Map<number, Vote | undefined>();

  constructor(view: ZooKeeperView) {
    this.#view = view;
  }

  add({ sid }: VoteEvent, index: number): void {
    this.#pending.set(sid, index);
  }

  /** Discards a server's buffered change. `vote` is its current vote, if that is already listed. */
  reset(sid: number, vote?: Vote): void {
    this.#pending.delete(sid);
    this.#lastListed.set(sid, vote);
  }

  /** Empties the buffer. Servers that changed to the same vote for the same reason share a group. */
  takeGroups(): VoteChangeGroup[] {
    const groups = groupBy(this.#takeChanges(), ({ vote, rule, isHearsay }) =>
      [vote.leader, vote.zxid, vote.peerEpoch, rule, isHearsay].join(" "),
    );
    if (groups.length <= maxGroups) return groups.map(describeGroup);
    const summarized = groups.slice(0, -1).flat();
    const summary: VoteChangeGroup = {
      claim: { kind: "votes-changed", sids: sidsOf(summarized), isHearsay: summarized.some((one) => one.isHearsay) },
      casts: castsOf(summarized),
    };
    return [summary, ...groups.slice(-1).map(describeGroup)];
  }

  /** Leaves out a server that ends with the vote that is already listed. */
  #takeChanges(): VoteChange[] {
    const changes: VoteChange[] = [];
    for (const index of [...this.#pending.values()].sort((a, b) => a - b)) {
      const cast = this.#view.occurrence(index);
      const { sid, vote, inferred = false } = cast.event as VoteEvent;
      const was = this.#lastListed.get(sid);
      const rule = was && findVoteRule(was, vote);
      if (!was || rule) changes.push({ cast, sid, vote, was, rule, isHearsay: inferred });
      this.reset(sid, vote);
    }
    return changes;
  }
}

function describeGroup(changes: readonly [VoteChange, ...VoteChange[]]): VoteChangeGroup {
  const [{ vote, rule, isHearsay }] = changes;
  const was = changes.toSorted((a, b) => a.sid - b.sid).flatMap((change) => change.was ?? []);
  return {
    claim: { kind: "vote-changed", sids: sidsOf(changes), vote, was, rule, isHearsay },
    casts: castsOf(changes),
  };
}

function castsOf(changes: readonly VoteChange[]): Occurrence[] {
  return changes.map(({ cast }) => cast).sort((a, b) => a.index - b.index);
}

function findVoteRule(was: Vote, vote: Vote): VoteRule | undefined {
  const field = firstDifference(vote, was);
  if (field === "equal") return undefined;
  return isBetterVote(vote, was) ? field : "restart";
}
