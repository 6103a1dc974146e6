import { sidsOf, sortUnique } from "../../trace/cluster/sids.ts";
import { firstDifference, isBetterVote } from "../../trace/cluster/vote-order.ts";
import type { Vote, VoteEvent } from "../../trace/format/events.ts";
import { groupBy } from "../../trace/view/group-by.ts";
import type { ZooKeeperView } from "../../trace/view/zookeeper-view.ts";
import type { StatementList } from "./statement-list.ts";
import type { VoteRule } from "./step-statement.ts";

/** If votes change in more ways than this at once, only the last way is given. */
const maxGroups = 5;

/**
 * Collects vote changes until another kind of statement is due, and then states each server's last vote. Earlier votes
 * are left out, so the order of a server's votes is never changed.
 */
export class VoteChanges {
  readonly #view: ZooKeeperView;
  /** By sid: the index of its last vote that has not been stated. */
  readonly #pending = new Map<number, number>();
  /** By sid: the vote that was stated last. */
  readonly #stated = new Map<number, Vote>();
  /** Servers with a pending vote that moved to a newer election. */
  readonly #moved = new Set<number>();

  constructor(view: ZooKeeperView) {
    this.#view = view;
  }

  add({ sid, by }: VoteEvent, index: number): void {
    this.#pending.set(sid, index);
    if (by === "electionEpoch") this.#moved.add(sid);
  }

  /** Records a vote that another statement gives, or that the server no longer has one. */
  reset(sid: number, vote?: Vote): void {
    this.#pending.delete(sid);
    this.#moved.delete(sid);
    if (vote) this.#stated.set(sid, vote);
    else this.#stated.delete(sid);
  }

  flush(list: StatementList): void {
    if (this.#pending.size === 0) return;
    const indexes = [...this.#pending.values()].sort((a, b) => a - b);
    const changes = indexes.flatMap((index) => {
      const cast = this.#view.occurrence(index);
      const { sid, vote, electionEpoch } = cast.event as VoteEvent;
      const was = this.#stated.get(sid);
      const rule = was && findVoteRule(was, vote);
      const newerElection = this.#moved.has(sid) ? electionEpoch : undefined;
      this.reset(sid, vote);
      return was && !rule && newerElection === undefined ? [] : [{ cast, sid, vote, was, rule, newerElection }];
    });
    const groups = groupBy(changes, ({ vote, was, rule, newerElection }) =>
      [vote.leader, vote.zxid, vote.peerEpoch, was === undefined, rule, newerElection].join(" "),
    );
    const summed = groups.length > maxGroups ? groups.splice(0, groups.length - 1).flat() : [];
    const linesOf = (some: typeof changes) => sortUnique(some.map(({ cast }) => cast.line));
    if (summed[0]) list.add({ kind: "votes-changed", sids: sidsOf(summed) }, summed[0].cast, linesOf(summed));
    for (const group of groups) {
      const [{ cast, vote, rule, newerElection }] = group;
      const was = [...group].sort((a, b) => a.sid - b.sid).flatMap((change) => change.was ?? []);
      list.add({ kind: "vote-changed", sids: sidsOf(group), vote, was, rule, newerElection }, cast, linesOf(group));
    }
  }
}

/** Returns why `vote` replaced `was`, or undefined if they are the same. */
function findVoteRule(was: Vote, vote: Vote): VoteRule | undefined {
  const field = firstDifference(vote, was);
  if (field === "equal") return undefined;
  return isBetterVote(vote, was) ? field : "restart";
}
