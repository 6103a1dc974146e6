import { firstDifference, isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sort-server-ids.ts";
import type { Vote, VoteEvent } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/query/group-by.ts";
import type { ZooKeeperView } from "../../../trace/query/zookeeper-trace-type.ts";
import type { VoteRule } from "./item-types.ts";
import type { StatementList } from "./merge-similar-events.ts";

/**
 * The explanation lists at most this many vote changes in a row. Servers that make the same change count as one. If
 * there are more changes, all but the last are merged into one item.
 */
const maxGroups = 5;

/** Buffers vote changes for the "What happened" list, so that only each server's latest vote is listed. */
export class VoteChanges {
  readonly #view: ZooKeeperView;
  /**
   * The votes that the explanation has yet to mention. Maps each sid to the trace event index of that server's latest
   * vote.
   */
  readonly #pending = new Map<number, number>();
  /** Each server's vote as last shown in the "What happened" list, by sid. */
  readonly #lastListed = new Map<number, Vote>();
  /** The sids of the servers that have joined a newer election, if the explanation has not mentioned this yet. */
  readonly #joinedNewerElection = new Set<number>();

  constructor(view: ZooKeeperView) {
    this.#view = view;
  }

  add({ sid, by }: VoteEvent, index: number): void {
    this.#pending.set(sid, index);
    if (by === "electionEpoch") this.#joinedNewerElection.add(sid);
  }

  /**
   * Discards the buffered vote change of server `sid`, so that it is not printed.
   *
   * @param vote the server's current vote, if that vote is already in the output. Omit it if the server has no vote.
   */
  reset(sid: number, vote?: Vote): void {
    this.#pending.delete(sid);
    this.#joinedNewerElection.delete(sid);
    if (vote) this.#lastListed.set(sid, vote);
    else this.#lastListed.delete(sid);
  }

  flush(list: StatementList): void {
    if (this.#pending.size === 0) return;
    const indexes = [...this.#pending.values()].sort((a, b) => a - b);
    const changes = indexes.flatMap((index) => {
      const cast = this.#view.occurrence(index);
      const { sid, vote, electionEpoch } = cast.event as VoteEvent;
      const was = this.#lastListed.get(sid);
      const rule = was && findVoteRule(was, vote);
      const newerElection = this.#joinedNewerElection.has(sid) ? electionEpoch : undefined;
      this.reset(sid, vote);
      return was && !rule && newerElection === undefined ? [] : [{ cast, sid, vote, was, rule, newerElection }];
    });
    const groups = groupBy(changes, ({ vote, was, rule, newerElection }) =>
      [vote.leader, vote.zxid, vote.peerEpoch, was === undefined, rule, newerElection].join(" "),
    );
    const summarized = groups.length > maxGroups ? groups.splice(0, groups.length - 1).flat() : [];
    const linesOf = (some: typeof changes) => sortUnique(some.map(({ cast }) => cast.line));
    if (summarized[0])
      list.add({ kind: "votes-changed", sids: sidsOf(summarized) }, summarized[0].cast, linesOf(summarized));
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
